package present

import (
	"strings"

	"motcua/directory"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// EnteredTerms words the time limit, the fee and the documents of a procedure that an office has entered.
func EnteredTerms(c *site.Request, p *directory.Procedure) (limit, fee string, documents []string) {
	switch {
	case p.Free():
		fee = c.Lang.T("fee.free")
	case len(p.Fees) > 1 || p.Fees[0].ByRule:
		fee = c.Lang.T("fee.by_rule")
	default:
		fee = c.Lang.Money(p.Fees[0].Amount)
	}

	for _, r := range p.Requirements {
		line := c.In(r.Name) + " (" + CopiesWords(c.Lang, r) + ")"
		if r.Optional {
			line += " " + c.Lang.T("optional")
		}
		documents = append(documents, line)
	}
	return c.Lang.Limit(p.Limit), fee, documents
}

// EnteredRows is [EnteredTerms] as rows.
func EnteredRows(c *site.Request, p *directory.Procedure) []ui.Row {
	limit, fee, documents := EnteredTerms(c, p)
	return ui.Rows(c.Lang,
		"procedure.papers", strings.Join(documents, "\n"),
		"procedure.limit", limit,
		"procedure.fee", fee,
	)
}
