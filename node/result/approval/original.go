package approval

import (
	"context"
	"errors"

	"motcua/node/base/workpool"
	"motcua/node/catalogue/formfile"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/dossier/form"
)

// original is the ministry's file of a template, with fields in its blanks. No other wording stands in for it.
func (ts *Templates) original(
	ctx context.Context, t *resulttemplate.Template, entries []resulttemplate.Entry,
) (word []byte, err error) {
	err = ts.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error {
		file, err := formfile.Of(ts.Store).ScreenedBy(ts.Blobs).Read(t.Original.File)
		if err == nil {
			word, err = t.Word(file, entries)
		}
		return err
	})
	switch {
	case errors.Is(err, formfile.ErrNotHere):
		return nil, form.Wrong("file", "template.not_here")
	case errors.Is(err, docx.ErrNoBlank):
		return nil, form.Wrong("file", "template.no_blank")
	}
	return word, refusalOf(err)
}

// LeftOut are the labels of the blanks that keep their dots in the ministry's file of the case's document.
func (c *Case) LeftOut() []string {
	if c.document.Template == nil {
		return nil
	}
	return c.document.Template.LeftOut
}

// dotsLeft says that a draft in a ministry's file has blanks which were left out of the template, or missed.
const dotsLeft Doubt = "dots"

// proofreadBlanks looks for dots in a draft as the filler leaves it. The filler may be nil.
func (ds *Drafts) proofreadBlanks(ctx context.Context, c *Case, draft []byte, f *filler) (found []Doubt, err error) {
	if c.document.Template == nil || isPDF(draft) {
		return nil, nil
	}
	err = withFilled(ctx, ds.Templates, draft, f, nil, func(file *docx.File, _ []string) error {
		dotted, err := file.HasDots()
		if dotted {
			found = []Doubt{dotsLeft}
		}
		return err
	})
	return found, err
}

// need notes an entry, and for a cell the entry that counts the rows of its table.
func (f *filler) need(e *resulttemplate.Entry) {
	f.needed[e] = !e.Spare
	if e.Table != "" {
		f.needed[f.slots[docx.Key(resulttemplate.Prefix+e.Table)].entry] = true
		f.rows[e.Table] = max(f.rows[e.Table], e.Row)
	}
}

// lacksRows tells that a table has more rows than the template. An office's own template does not grow.
func (f *filler) lacksRows(e resulttemplate.Entry) bool {
	return f.whole && f.rows[e.ID] > 0 && e.RowCount() > f.rows[e.ID]
}

// losesText tells that the specialist's text has no place in the ministry's file.
func (f *filler) losesText(c *Case, in Content) bool {
	return f.whole && c.document.Template != nil && in.Text != "" && !f.saidText
}
