package payment

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/tariff"
	"motcua/node/internal/feature/search"
	"motcua/node/internal/present"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
)

// putTariffs lets the page of a procedure show the rates of today instead of the procedure's own, and the exemptions.
func putTariffs(c *site.Request, out *search.Procedure, p directory.Procedure, book tariff.Book) {
	channels := []tariff.Channel{tariff.Direct, tariff.Online, tariff.Postal}
	keys := []string{"till.direct", "till.online", "till.postal"}
	var fees []ui.Fee
	ways, listed, each := map[ui.Fee][]string{}, false, ""
	for i, channel := range channels {
		proposal := book.Propose(p, tariff.Case{On: c.Date(), Channel: channel})
		for _, l := range proposal.Lines {
			f := feeOfLine(c, l)
			if ways[f] == nil {
				fees = append(fees, f)
			}
			ways[f], listed = append(ways[f], c.Lang.T(keys[i])), listed || l.Listed
			each = unitWords(c.Lang, tariff.Rate{Per: l.Rate.Per})
		}
		for _, r := range proposal.Reliefs {
			name := reliefName(c, r)
			if len(r.Channels) > 0 {
				name += " (" + c.Lang.T(keys[i]) + ")"
			}
			if !slices.Contains(out.Reliefs, name) {
				out.Reliefs = append(out.Reliefs, name)
			}
		}
	}
	if !listed {
		return
	}
	for i, f := range fees {
		if len(ways[f]) < len(channels) {
			fees[i].Name += " (" + strings.Join(ways[f], ", ") + ")"
		}
	}
	if out.Fees, out.Total = fees, 0; len(fees) == 1 {
		out.Total, out.Each = fees[0].Amount, each
	}
}

func feeOfLine(c *site.Request, l tariff.Line) ui.Fee {
	f := ui.Fee{Name: c.In(l.Fee.Name), Note: c.In(l.Fee.Note), Amount: l.Rate.Amount, ByRule: l.Fee.ByRule}
	if !l.Listed {
		return f
	}
	f.ByRule, f.Note = false, strings.TrimPrefix(unitWords(c.Lang, l.Rate)+"; "+present.BasisWords(c, l), "; ")
	if last := l.Rate.Valid.To; last != "" {
		f.Note += "; " + c.Lang.T("till.until", c.Lang.Day(last))
	}
	return f
}
