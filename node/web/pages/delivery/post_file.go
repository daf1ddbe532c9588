package delivery

import (
	"errors"
	"net/url"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func carrierImporter() *site.Importer {
	choices := func(l i18n.Lang, column string) (out []ui.Option) {
		if mailroom.Rivals(column) == nil {
			return site.Choices(l, "import.is.", mailroom.Answers(column)...)
		}
		for _, letter := range mailroom.Rivals(column) {
			out = append(out, ui.Option{Value: letter, Label: l.T("post.column", letter)})
		}
		return out
	}
	label := func(l i18n.Lang, q catalogue.Question) string {
		if mailroom.Rivals(q.Column) == nil {
			return ""
		}
		return l.T("post.twice", q.Text)
	}
	return &site.Importer{
		Kind: "carrier", Path: carrierPath, MaxBytes: int64(spreadsheet.Upload().File), Choices: choices, Label: label,
	}
}

// carrierReport is a carrier's file that waits for its confirmation.
type carrierReport struct {
	mailroom.Report
	name string
}

// carrierFile reads a carrier's file, and leads to its preview.
func (h *mailPages) carrierFile(c *site.Request, a directory.Account) error {
	file, err := h.importer.File(c, a)
	if err != nil {
		return err
	}
	if len(file.Body) == 0 {
		return h.refuseFile(c, a, c.Lang.T("post.file_choose"))
	}

	report := carrierReport{name: file.Name}
	err = h.importer.Read(c, a, file, func(m *catalogue.Meanings) (err error) {
		report.Report, err = mailroom.ReadFile(file.Body, m)
		return err
	})

	switch refusal, unreadable := errors.AsType[*spreadsheet.Refusal](err); {
	case unreadable:
		return h.refuseFile(c, a, c.In(refusal.Why))
	case errors.Is(err, mailroom.ErrNoTable):
		return h.refuseFile(c, a, c.Lang.T("post.no_table"))
	case err != nil:
		return err
	}
	return c.Redirect(carrierPath + "/" + h.previews.Keep(c, a, file.Body, report))
}

func (h *mailPages) refuseFile(c *site.Request, a directory.Account, why string) error {
	page := Mailroom{Meanings: h.importer.Questions(c, a),
		Problems: []ui.Problem{{Field: "file", Text: why}}}
	return h.showPost(c, a, page, nil)
}

func (h *mailPages) compare(
	c *site.Request, a directory.Account, report carrierReport,
) (changes []mailroom.Change, strange []mailroom.Line, err error) {
	err = site.InPool(c, func() error {
		items, err := h.mailroom.Followed(a)
		changes, strange = mailroom.Compare(items, report.Lines)
		return err
	})
	return changes, strange, err
}

// preview shows what a file would change. A post records it.
func (h *mailPages) preview(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	report, held := h.previews.Get(c, a)
	if !held {
		return c.RedirectDone(postPath, "preview_gone")
	}
	if v != nil {
		return h.record(c, a, report, v, c.Token(a, v))
	}

	changes, strange, err := h.compare(c, a, report)
	if err != nil {
		return err
	}
	page := previewPage(c.Lang, c.Base(), report, changes, strange)
	page.Meanings = h.importer.Questions(c, a)
	return site.ShowTill(c, page, nil)
}

// record takes the changes of a file, and names what it leaves out. The answers are nil where there was no preview.
func (h *mailPages) record(
	c *site.Request, a directory.Account, report carrierReport, answers url.Values, token string,
) error {
	changes, strange, err := h.compare(c, a, report)
	if err != nil {
		return err
	}

	var left []ui.Problem
	recorded := 0
	for _, change := range changes {
		code := change.Item.Row.Code
		if !decide(&change, answers) {
			why := c.Lang.T("post.no_news") + ". " + doubtWords(c.Lang, &change)
			left = append(left, ui.Problem{Text: code + ": " + why})
			continue
		}

		changed, err := h.mailroom.Take(c.R.Context(), a, &change, token)
		if left, err = noteRefusal(c, left, code, err); err != nil {
			return err
		}
		if changed {
			recorded++
		}
	}

	page := Mailroom{Done: c.Lang.T("post.file_done", c.Lang.Number(int64(recorded)))}
	page.Notes = unreadWords(c.Lang, report.Report, strange)
	for _, why := range left {
		page.Notes = append(page.Notes, why.Text)
	}
	page.Meanings = h.importer.Questions(c, a)
	return h.showPost(c, a, page, nil)
}

// decide tells whether a change is to be recorded, and gives it the state that the officer has chosen.
func decide(change *mailroom.Change, answers url.Values) bool {
	control := outcomePrefix + change.Item.Row.Chain.String()
	switch answer := mailroom.State(answers.Get(control)); {
	case answers == nil:
		return change.Holds
	case !answers.Has(control):
		return isProposed(change)
	case answer == mailroom.CameBack && change.Doubt == mailroom.WayBack:
		change.To = answer
		return true
	default:
		return answer == change.To
	}
}
