package desk

import (
	"strings"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/web/site"
)

const proceedPath = "/desk/proceed/"

// rowsToProceed are rows with a link to their next action. A submission is accepted on its own page, and needs none.
// A row with news has none either: the news is read on the dossier's page first.
func rowsToProceed(c *site.Request, lines []query.Line) []Case {
	rows := caseRows(c, lines)
	for i, l := range lines {
		readFirst := l.Row.Kind == store.RowSubmission || rows[i].News != ""
		if isOpen(l) && !readFirst {
			rows[i].Proceed = c.Base() + proceedPath + l.Chain.String()
		}
	}
	return rows
}

// proceed leads to the form behind a dossier's main button, or to the dossier if the reader has no such button.
func (h *DossierPages) proceed(c *site.Request, a directory.Account) error {
	v, err := h.Load(c, a)
	if err != nil {
		return err
	}
	page, err := h.Page(c, a, v)
	if err != nil {
		return err
	}

	next := page.MainAct()
	switch {
	case next == nil:
		return c.Redirect(DossierPath(v))
	case next.URL == c.Base()+ActPath(v, action.Returned):
		return c.Redirect("/desk/return?dossier=" + v.Chain.String())
	}
	return c.Redirect(strings.TrimPrefix(next.URL, c.Base()))
}
