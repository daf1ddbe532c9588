package certification

import (
	"cmp"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/document/layout"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// postedIn is the estate that a dossier posts: as it was prepared or, later, entered. A posting step of the dossier's
// route has the last word on the days. A dossier that has ended without an entry posts nothing.
func postedIn(v query.Dossier, held certification.Case) (certentry.Entry, bool) {
	all := certentry.Holding(held.Entries)
	if !v.Status.Ended() {
		all = append(all, held.Prepared...)
	}
	i := slices.IndexFunc(all, func(e certentry.Entry) bool { return e.Deed != nil && e.Deed.Posting.From != "" })
	if i < 0 {
		return certentry.Entry{}, false
	}
	e, deed := all[i], *all[i].Deed
	deed.Posting = cmp.Or(v.Posted, deed.Posting)
	e.Code, e.Deed = v.Code, &deed
	return e, true
}

// postingPrints offer the notice of a dossier that has one.
func postingPrints(c *site.Request, v query.Dossier, held certification.Case) []ui.Print {
	if _, ok := postedIn(v, held); !ok {
		return nil
	}
	return []ui.Print{{Label: c.Lang.T("certify.print_posting"), A4: c.Base() + postingPath + "/" + v.Chain.String()}}
}

// printPosting sends the public notice of an estate.
func (p *pages) printPosting(c *site.Request, a directory.Account) error {
	chain, err := digest.Parse(c.R.PathValue("chain"))
	if err != nil {
		return site.ErrNotFound
	}
	v, err := p.desk.Dossier(c.R.Context(), a, chain)
	if err != nil {
		return err
	}
	held, err := p.books.CaseOf(chain)
	e, ok := postedIn(v, held)
	if err != nil || !ok {
		return cmp.Or[error](err, site.ErrNotFound)
	}
	day := e.Deed.Posting.From
	sheet := p.books.Wording(day).Posting(e, p.headAt("", day.Time()))
	sheet.At = c.Now().Unix()
	return site.SendSheet(c, v.Code+"-posting", sheet, layout.A4)
}
