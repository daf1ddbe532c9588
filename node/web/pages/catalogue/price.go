package catalogue

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/terms"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Prices is what the tariffs add to the price of a procedure.
type Prices struct {
	Online, AtDesk string // set only if both are known, and differ
	Own            bool   // this office has set the rate; another may ask more or less
	FreeWithin     int    // days after a death within which nothing is charged; 0 for no such rule
	Taxes          string // what the tax office sets besides
}

func channelPrices(c *site.Request, online, atDesk tariff.Proposal) (out Prices) {
	out.Own = slices.ContainsFunc(slices.Concat(online.Lines, atDesk.Lines), func(l tariff.Line) bool { return l.Own })
	out.FreeWithin = freeWithin(online)

	bothKnown := isFixed(online) && isFixed(atDesk)
	if bothKnown && online.Total() != atDesk.Total() {
		out.Online, out.AtDesk = c.Lang.Money(online.Total()), c.Lang.Money(atDesk.Total())
	}
	return out
}

// isFixed tells whether a total is known, and depends on no count.
func isFixed(offer tariff.Proposal) bool {
	counted := func(l tariff.Line) bool { return l.Rate.Per != tariff.Once && l.Amount > 0 }
	return !offer.Open() && !slices.ContainsFunc(offer.Lines, counted)
}

// freeWithin gives [Prices.FreeWithin].
func freeWithin(offer tariff.Proposal) (days int) {
	for _, r := range offer.Reliefs {
		if r.Percent >= 100 && r.Fee == "" && len(r.Channels) == 0 {
			days = max(days, r.Days())
		}
	}
	return days
}

func taxWords(c *site.Request, k summary.Summary) string {
	var names []string
	for _, tax := range k.Taxes {
		names = append(names, c.In(tax))
	}
	return strings.Join(names, "; ")
}

func (h *GuidePages) taxRows(c *site.Request, p directory.Procedure) (out []ui.Row) {
	for _, tax := range h.catalogue.At(c.Date()).Cards.Of(p).Taxes {
		out = append(out, ui.Row{Label: c.In(tax), Value: c.Lang.T("price.tax_office")})
	}
	return out
}

// termsAt returns terms with the rates of an office. This node knows no other office's own rates.
func termsAt(c *site.Request, t terms.Terms, at directory.OfficeCode) terms.Terms {
	if at != c.Here {
		return t.AtAnotherOffice()
	}
	return t
}

// proposal is the price of some terms at an office, after the exemptions that the answers earn.
func proposal(c *site.Request, t terms.Terms, at directory.OfficeCode) tariff.Proposal {
	fees := termsAt(c, t, at).Fees
	return fees.Grant(fees.Earned)
}

// FeeRows word the fees of some terms at an office.
func (h *GuidePages) FeeRows(c *site.Request, t terms.Terms, at directory.OfficeCode) []ui.Row {
	return proposedRows(c, proposal(c, t, at))
}

// HasFee tells whether something may have to be paid for a submission.
func (h *GuidePages) HasFee(c *site.Request, v query.Dossier) bool {
	if v.ProcVersion == localterms.Unentered {
		return false // nobody knows yet
	}

	offer := proposal(c, v.Terms, v.Office.Code)
	return offer.Open() || offer.Total() > 0
}

// Price is all that a draft costs if it is sent today: fees, exemptions, copies and taxes.
func (h *GuidePages) Price(c *site.Request, d query.Draft) []ui.Row {
	offer := proposal(c, d.Terms, d.Office.Code)
	rows := proposedRows(c, offer)
	var byProof []string
	for _, r := range offer.Reliefs {
		if r.Days() == 0 {
			byProof = append(byProof, i18n.Upper(c.In(r.Name)))
		}
	}
	if len(byProof) > 0 && (offer.Open() || offer.Total() > 0) {
		rows = append(rows, ui.Rows(c.Lang, "guide.relief_proof", strings.Join(byProof, "\n"))...)
	}
	return append(rows, h.taxRows(c, d.Procedure)...)
}

// Price says in a few words what the procedure costs. It gives no sum where the fees are alternatives or unknown.
func (p Procedure) Price(l i18n.Lang) string {
	switch {
	case len(p.Fees) == 0:
		return l.T("fee.free")
	case p.Summary.Prices.Online != "":
		return l.T("price.online", p.Summary.Prices.Online)
	case p.Total > 0:
		return strings.TrimSpace(l.Money(p.Total) + " " + p.Each)
	case !slices.ContainsFunc(p.Fees, func(f ui.Fee) bool { return f.ByRule || f.Amount > 0 }):
		return l.Money(0)
	case !slices.ContainsFunc(p.Fees, func(f ui.Fee) bool { return !f.ByRule }):
		return l.T("price.unknown")
	}
	return l.T("price.by_case")
}
