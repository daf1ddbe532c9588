package payment

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/payment/reconcile"
	"motcua/node/payment/statement"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const statementPath = "/desk/statement"

// statementPages take a bank's statement: an officer uploads it, looks at what was read, and confirms.
type statementPages struct {
	credits  *reconcile.Service
	uploads  site.Previews[upload]
	importer *site.Importer
}

func statementImporter() *site.Importer {
	choices := func(l i18n.Lang, column string) []ui.Option {
		return site.Choices(l, "import.is.", statement.Answers(column)...)
	}
	return &site.Importer{Kind: "statement", Path: statementPath, MaxBytes: int64(spreadsheet.Upload().File),
		Choices: choices}
}

// upload is a statement that waits for its confirmation.
type upload struct {
	statement.Statement
	name string
}

func (h *statementPages) require(a directory.Account) error {
	if !h.credits.MaySee(a) {
		return directory.Errorf("statement", directory.Denied, "statements are for the desk and the signatories")
	}
	return nil
}

func (h *statementPages) form(c *site.Request, a directory.Account) error {
	if err := h.require(a); err != nil {
		return err
	}
	return h.showUpload(c, a, "")
}

func (h *statementPages) showUpload(c *site.Request, a directory.Account, problem string) error {
	out := uploadPage(c.Lang, c.Base())
	out.Meanings = h.importer.Questions(c, a)
	return site.ShowTill(c, out, site.FaultIf(problem != "", "file", problem))
}

func (h *statementPages) read(c *site.Request, a directory.Account) error {
	if err := h.require(a); err != nil {
		c.Drain()
		return err
	}
	file, err := h.importer.File(c, a)
	if err != nil {
		return err
	}
	if len(file.Body) == 0 {
		return h.showUpload(c, a, c.Lang.T("statement.choose"))
	}

	u := upload{name: file.Name}
	err = h.importer.Read(c, a, file, func(m *catalogue.Meanings) (err error) {
		u.Statement, err = statement.Read(file.Body, c.Now(), m)
		return err
	})
	if refusal, ok := errors.AsType[*spreadsheet.Refusal](err); ok {
		return h.showUpload(c, a, c.Lang.T("statement.unreadable", refusal.Why.In(string(c.Lang))))
	}
	if note, ok := errors.AsType[*statement.Note](err); ok {
		return h.showUpload(c, a, note.Words(c.Lang))
	}
	if err != nil {
		return err
	}
	return c.Redirect(statementPath + "/" + h.uploads.Keep(c, a, file.Body, u))
}

// kept returns the upload that the address names, with its lines as transfers to its account.
func (h *statementPages) kept(c *site.Request, a directory.Account) (u upload, lines []reconcile.Transfer, ok bool) {
	if u, ok = h.uploads.Get(c, a); !ok {
		return u, nil, false
	}
	ours, _ := h.credits.Accounts() // without them the account is in doubt
	if i := slices.IndexFunc(ours, func(s string) bool { return statement.SameAccount(s, u.Account) }); i >= 0 {
		u.Account = ours[i]
	} else if u.Account != "" {
		u.Doubts = append(slices.Clone(u.Doubts), statement.Note{Key: "statement.other_account", Args: []any{u.Account}})
	}
	for _, l := range u.Lines {
		lines = append(lines, reconcile.Transfer{
			Source: u.Account, Amount: l.Amount, At: l.At.UnixMilli(), Text: l.Text,
			Reference: l.Reference,
		})
	}
	return u, lines, true
}

// preview shows what was read. A post takes it, once the doubts are confirmed.
func (h *statementPages) preview(c *site.Request, a directory.Account) error {
	u, lines, ok := h.kept(c, a)
	if !ok {
		return c.RedirectDone(statementPath, "statement_gone")
	}
	var faults []ui.Problem
	if c.R.Method == http.MethodPost {
		v, err := c.Post()
		if err != nil {
			return err
		}
		unchecked := len(u.Doubts) > 0 && v.Get("checked") == ""
		faults = site.FaultIf(unchecked, "checked", c.Lang.T("statement.check_first"))
		if faults == nil {
			err = h.take(c, a, lines)
			faults = site.RefusedAt(c, err, "")
		}
		if faults == nil {
			return err
		}
	}
	forecasts, err := h.credits.Preview(a, lines)
	if err != nil {
		return err
	}

	page := previewPage(c.Lang, c.Base(), u, forecasts)
	page.Meanings = h.importer.Questions(c, a)
	return site.ShowTill(c, page, faults)
}

func (h *statementPages) take(c *site.Request, a directory.Account, lines []reconcile.Transfer) error {
	if _, err := h.credits.Import(c.R.Context(), a, lines); err != nil {
		return err
	}
	last := slices.MaxFunc(lines, func(a, b reconcile.Transfer) int { return cmp.Compare(a.At, b.At) })
	day := c.Lang.Date(time.UnixMilli(last.At))
	return c.RedirectDone("/desk/credits?day="+url.QueryEscape(day), "statement_taken")
}
