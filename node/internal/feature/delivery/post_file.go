package delivery

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/node/internal/casework/mailroom"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

func carrierImporter() *site.Importer {
	choices := func(l text.Lang, column string) []ui.Option {
		return site.Choices(l, "import.is.", mailroom.Answers(column)...)
	}
	return &site.Importer{Kind: "carrier", Path: carrierPath, MaxBytes: int64(sheet.Upload().File), Choices: choices}
}

// carrierFile records what a carrier's file says, and names the rows that it leaves out.
func (h *mailPages) carrierFile(c *site.Request, a directory.Account) error {
	if err := h.require(a); err != nil {
		c.Drain()
		return err
	}
	file, err := h.importer.File(c, a)
	if err != nil {
		return err
	}
	if len(file.Body) == 0 {
		return h.showProblems(c, a, nil, ui.Problem{Field: "file", Text: c.Lang.T("post.file_choose")})
	}

	var lines []mailroom.Line
	var left catalogue.Omissions
	err = h.importer.Read(c, a, file, func(m *catalogue.Meanings) (err error) {
		lines, left, err = mailroom.ReadFile(file.Body, m)
		return err
	})

	page := Mailroom{Meanings: h.importer.Questions(c, a)}
	if refusal, unreadable := errors.AsType[*sheet.Refusal](err); unreadable {
		page.Problems = []ui.Problem{{Field: "file", Text: c.In(refusal.Why)}}
	} else if errors.Is(err, mailroom.ErrNoTable) {
		page.Problems = []ui.Problem{{Field: "file", Text: c.Lang.T("post.no_table")}}
	} else if err != nil {
		return err
	} else if err := h.takeLines(c, a, lines, digest.Of(file.Body).String(), &page); err != nil {
		return err
	}

	for _, omitted := range left {
		if omitted.Why != catalogue.TitleRow && omitted.Why != catalogue.HeadingRow {
			page.Notes = append(page.Notes, c.In(omitted.Words()))
		}
	}
	return h.showPost(c, a, page, nil)
}

// takeLines records the lines of a file in their order. The same file has no second effect.
func (h *mailPages) takeLines(
	c *site.Request, a directory.Account, lines []mailroom.Line, token string, page *Mailroom,
) error {
	items, err := h.followed(a)
	if err != nil {
		return err
	}

	index, recorded := mailroom.IndexOf(items), map[digest.Digest]bool{}
	var unknown, strange []int // rows, from 0
	var faults []ui.Problem
	for _, line := range lines {
		named := index.Named(line)
		if line.Unknown != "" {
			unknown = append(unknown, line.Row)
			continue
		}
		if len(named) == 0 {
			strange = append(strange, line.Row)
		}

		for _, i := range named {
			changed, err := h.mailroom.Take(c.R.Context(), a, i, line.News, token)
			if changed && err == nil {
				recorded[i.Row.Chain] = true
			}
			if faults, err = noteRefusal(c, faults, i.Row.Code, err); err != nil {
				return err
			}
		}
	}

	page.Done = c.Lang.T("post.file_done", c.Lang.Number(int64(len(recorded))))
	for _, fault := range faults {
		page.Notes = append(page.Notes, fault.Text)
	}
	if len(unknown) > 0 {
		page.Notes = append(page.Notes, c.Lang.T("post.rows_unknown", catalogue.RowList(unknown)))
	}
	if len(strange) > 0 {
		page.Notes = append(page.Notes, c.Lang.T("post.rows_strange", catalogue.RowList(strange)))
	}
	return nil
}
