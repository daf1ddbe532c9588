package catalogue

import (
	"encoding/json"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The forms of civil status ask for copies, but the catalogue has their fee under another procedure. So they are
// charged as same-day work of that procedure.

// ExtractCopies is the procedure for copies of a civil-status extract or a birth certificate.
const ExtractCopies = "2.000635"

// CopiesWanted is how many copies the form of a dossier asks for beside its result.
func CopiesWanted(answers []byte) int {
	var asked struct {
		Wanted bool `json:"copies_wanted"`
		Copies int  `json:"copies"`
	}
	if json.Unmarshal(answers, &asked) != nil || !asked.Wanted {
		return 0
	}
	return asked.Copies
}

// copiesOffer prices those copies as the counter does. It has no lines if there is nothing to charge.
func (h *GuidePages) copiesOffer(c *site.Request, at directory.OfficeCode, on directory.Date, n int) tariff.Proposal {
	p, listed := h.procedures.Current(ExtractCopies, on)
	if !listed || n <= 0 {
		return tariff.Proposal{}
	}

	demands := termsAt(c, c.Routes.Terms(p, terms.Situation{Day: on, Channel: dossier.InPerson}), at)
	pricing := demands.Pricing
	pricing.Copies = uint64(n)
	return demands.FeesFor(pricing)
}

func copyRows(c *site.Request, offer tariff.Proposal) []ui.Row {
	if len(offer.Lines) == 0 {
		return nil
	}
	return proposedRows(c, offer)
}
