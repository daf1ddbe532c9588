package counter

import (
	"fmt"
	"slices"
	"strconv"

	"motcua/directory/input"
	"motcua/node/counter"
	"motcua/node/dossier"
	"motcua/node/ereceipt"
	"motcua/node/internal/feature/payment"
	"motcua/node/internal/ui"
	"motcua/node/text"
	"motcua/node/till"
)

// AskPad asks for the number of the first receipt. Those who pay get it and the next ones, in their order.
// A provider's receipt covers all dossiers of one person, and its number may be left for later.
func (g *Form) AskPad(offer till.Offer, visits []counter.Visit, amounts []uint64) {
	atProvider := offer.Provider == ereceipt.Typed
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
			g.Note(ui.Tag{Label: given[v.Applicant] + ": " + v.Applicant.Name, Tone: text.Quiet})
			next++
		}
		visits[i].Fee.Series = series
		visits[i].Fee.Number = given[v.Applicant]
	}
}

func (g *Form) askFirstReceipt(offer till.Offer, visits []counter.Visit) (series, number string) {
	if !g.Values.Has("number") {
		g.Values.Set("series", offer.Series)
	}

	title, label := "copies.pad", "copies.first"
	if offer.Electronic {
		title = "bl.title"
	}
	if offer.Provider == ereceipt.Typed {
		title = "bl.title"
		if !slices.ContainsFunc(visits, func(v counter.Visit) bool { return v.Applicant != visits[0].Applicant }) {
			label = "fee.number"
		}
	}

	g.Begin(g.Lang.T(title))
	series = input.Plain(g.Line("series", "fee.series"))
	number = input.Plain(g.Line("number", label))
	payment.OfferNumber(g.Lang, offer, ui.Named(g.Part().Fields, "number"))
	return series, number
}
