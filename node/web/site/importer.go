package site

import (
	"cmp"
	"io"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
	"motcua/node/base/officematch"
	"motcua/node/integration/mapping"
	"motcua/node/web/ui"
)

// Importer takes one kind of table, and asks what its unknown columns and words mean. The answers are posted to the
// address of the upload. They are remembered, and the same file is read again.
type Importer struct {
	Kind     string // under which the answers are stored
	Path     string // to which a file is posted
	MaxBytes int64
	// Choices are the answers for a word in a column, or for a heading if the column is "".
	Choices func(l i18n.Lang, column string) []ui.Option
	// Label words a question of the importer's own. It may be nil, and returns "" for the usual words.
	Label func(l i18n.Lang, q catalogue.Question) string

	files Previews[Imported]
}

// Imported is an uploaded file, with the other fields of its form.
type Imported struct {
	Name  string
	Body  []byte // empty if none was chosen, or it is held no more
	Typed url.Values

	asked []catalogue.Question
}

// File returns the file of a post. Of a post with answers, it stores these and returns the file that they are about.
func (im *Importer) File(c *Request, a directory.Account) (Imported, error) {
	defer c.Drain()
	v, upload, err := c.Upload()
	if err != nil {
		return Imported{}, err
	}
	if upload != nil {
		body, err := io.ReadAll(io.LimitReader(upload.Body, im.MaxBytes+1))
		return Imported{Name: upload.Name, Body: body, Typed: v}, err
	}

	c.R.SetPathValue("id", v.Get("upload"))
	file, held := im.files.Get(c, a)
	if !held {
		return Imported{Typed: v}, nil
	}

	given := map[string]string{}
	for _, q := range file.asked {
		answer := v.Get(q.Key())
		offered := slices.ContainsFunc(im.field(c.Lang, q).Options, func(o ui.Option) bool { return o.Value == answer })
		if answer != q.Answer && (offered || answer == "") {
			given[q.Key()] = answer
		}
	}
	return file, mapping.Save(c.R.Context(), c.Lookup.store, im.Kind, given)
}

// Read has a file read with the office's answers. It holds the file if there are questions about it.
func (im *Importer) Read(c *Request, a directory.Account, file Imported, read func(*catalogue.Meanings) error) error {
	m, err := mapping.Load(c.Lookup.store, im.Kind)
	if err != nil {
		return err
	}

	err = InPool(c, func() error { return read(m) })
	if len(m.Asked) > 0 {
		file.asked = m.Asked
		c.R.SetPathValue("id", im.files.Keep(c, a, file.Body, file))
	}
	return err
}

// Forget drops the files that are held.
func (im *Importer) Forget() { im.files.Clear() }

// Questions returns those about the file that was just read, or whose preview is shown. It is nil for none.
func (im *Importer) Questions(c *Request, a directory.Account) *ui.Meanings {
	file, held := im.files.Get(c, a)
	if !held {
		return nil
	}

	out := &ui.Meanings{Action: c.Base() + im.Path + "?answers", Once: NewOnce(), Upload: c.R.PathValue("id")}
	for _, q := range file.asked {
		f := im.field(c.Lang, q)
		if slices.ContainsFunc(out.Fields, func(other ui.Field) bool { return other.Name == f.Name }) {
			continue // another spelling
		}
		out.Fields = append(out.Fields, f)
		if q.Answer == "" {
			out.Open++
		}
	}
	return out
}

func (im *Importer) field(l i18n.Lang, q catalogue.Question) ui.Field {
	f := ui.Field{Name: q.Key(), Kind: ui.SelectField, Label: l.T("import.word", q.Text), Unchosen: l.T("import.unsaid")}
	if q.Column == officematch.Column {
		f.Label = l.T("import.office", q.Text)
	}
	if q.Column == "" {
		f.Label = l.T("import.column", q.Text)
		f.Options = []ui.Option{{Value: catalogue.Ignored, Label: l.T("import.ignore")}}
	}
	if im.Label != nil {
		f.Label = cmp.Or(im.Label(l, q), f.Label)
	}

	f.Options = ui.Choose(append(f.Options, im.Choices(l, q.Column)...), q.Answer)
	return f
}

// Choices words some answers by the keys that begin with a prefix.
func Choices[T ~string](l i18n.Lang, prefix string, answers ...T) (out []ui.Option) {
	for _, answer := range answers {
		out = append(out, ui.Option{Value: string(answer), Label: l.T(prefix + string(answer))})
	}
	return out
}
