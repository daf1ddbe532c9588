package portal

import (
	"motcua/node/casework/query"
	"motcua/node/dossier/localterms"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// fillListed shows, in the draft of a listed procedure, what its office has entered or that it will tell.
func (f *Feature) fillListed(pages *catalogue.ProcedurePages) {
	isListed := func(d *query.Draft) bool { return d.Procedure.Version == localterms.Unentered && d.Ask.ID.IsZero() }
	termsOf := func(c *site.Request, d *query.Draft) (rows []ui.Row, source string) {
		if p, source := pages.Entered(c, d.Office.Code, d.Procedure.Code); p != nil {
			return present.EnteredRows(c, p), source
		}
		return nil, ""
	}

	f.Slots.Papers.Add(func(c *site.Request, s DraftSlot[Papers]) error {
		if isListed(&s.Draft) {
			s.Page.Terms, s.Page.Source = termsOf(c, &s.Draft)
			s.Page.Slots[0].Count = c.Lang.T("unentered.missing")
		}
		return nil
	})

	f.Slots.Check.Add(func(c *site.Request, s DraftSlot[Check]) error {
		if !isListed(&s.Draft) {
			return nil
		}

		s.Page.Price = nil
		s.Page.OpenCase.Label = c.Lang.T("unentered.check")
		if rows, source := termsOf(c, &s.Draft); rows != nil {
			s.Page.Groups = append(s.Page.Groups, ui.Group{Title: c.Lang.T("unentered.terms"), Rows: rows})
			s.Page.OpenCase.Label = source
		}
		return nil
	})
}
