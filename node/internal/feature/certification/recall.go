package certification

import (
	"net/url"

	"motcua/directory"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
)

// recall voids a false copy of a closed year.
func (p *pages) recall(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	form := func(in url.Values) ui.Ask {
		return ui.Ask{
			Heading: p.titled(c, c.Lang.T("certify.recall_of", p.books.Wording(e.Day()).Number(e))),
			Action:  p.link(c, site.PathOf(c)), Text: e.Names() + ": " + e.Paper,
			Warning: c.Lang.T("certify.recall_warning"), Button: c.Lang.T("certify.recall"), Danger: true,
			Fields: []ui.Field{{
				Name: "why", Label: c.Lang.T("label.reason"), Kind: ui.TextField, Value: site.Typed(in, "why"), Focus: true,
			}},
		}
	}
	back := withOffice(entriesPath+"/"+e.Ref.String(), e.From)
	return submit(c, back, "why", form, func(in url.Values) ([]ui.Problem, error) {
		return nil, p.books.Recall(c.R.Context(), a, e.Ref, site.Typed(in, "why"))
	})
}
