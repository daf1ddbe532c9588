package counter

import (
	"fmt"
	"slices"
	"strconv"

	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/ui"
)

// AskPad asks for the number of the first receipt. Those who pay get it and the next ones, in their order.
// A provider's receipt covers all dossiers of one person, and its number may be left for later.
func (g *Form) AskPad(offer payment.Offer, visits []counter.Visit, amounts []uint64) {
	atProvider := offer.Provider == receipt.Typed
	series, first := g.askFirstReceipt(offer, visits)
	if atProvider && first == "" {
		return
	}

	next, err := strconv.ParseUint(first, 10, 63)
	given := map[dossier.Applicant]string{}
	for i, v := range visits {
		if amounts[i] == 0 {
			continue
		}
		if err != nil {
			g.Need(true, "number", "copies.no_first")
			return
		}

		if !atProvider || given[v.Applicant] == "" {
			given[v.Applicant] = fmt.Sprintf("%0*d", len(first), next)
			g.Note(ui.Tag{Label: given[v.Applicant] + ": " + v.Applicant.Name, Tone: i18n.Quiet})
			next++
		}
		visits[i].Fee.Series = series
		visits[i].Fee.Number = given[v.Applicant]
	}
}

func (g *Form) askFirstReceipt(offer payment.Offer, visits []counter.Visit) (series, number string) {
	if !g.Values.Has("number") {
		g.Values.Set("series", offer.Series)
	}

	title, label := "copies.pad", "copies.first"
	if offer.Electronic {
		title = "bl.title"
	}
	if offer.Provider == receipt.Typed {
		title = "bl.title"
		if !slices.ContainsFunc(visits, func(v counter.Visit) bool { return v.Applicant != visits[0].Applicant }) {
			label = "fee.number"
		}
	}

	g.Begin(g.Lang.T(title))
	series = input.Plain(g.Line("series", "fee.series"))
	number = input.Plain(g.Line("number", label))
	paymentpages.OfferNumber(g.Lang, offer, ui.Named(g.Part().Fields, "number"))
	return series, number
}
