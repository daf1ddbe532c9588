package web

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/tariff"
	"motcua/node/page"
)

// putTariffs lets the page of a procedure show the rates of today instead of the procedure's own, and the exemptions.
func putTariffs(c *call, out *page.Procedure, p directory.Procedure, book tariff.Book) {
	channels := []tariff.Channel{tariff.Direct, tariff.Online, tariff.Postal}
	keys := []string{"till.direct", "till.online", "till.postal"}
	var fees []page.Fee
	ways, listed, each := map[page.Fee][]string{}, false, ""
	for i, channel := range channels {
		proposal := book.Propose(p, tariff.Case{On: c.date(), Channel: channel})
		for _, l := range proposal.Lines {
			f := feeOfLine(c, l)
			if ways[f] == nil {
				fees = append(fees, f)
			}
			ways[f], listed = append(ways[f], c.l.T(keys[i])), listed || l.Listed
			each = unitWords(c.l, tariff.Rate{Per: l.Rate.Per})
		}
		for _, r := range proposal.Reliefs {
			name := reliefName(c, r)
			if len(r.Channels) > 0 {
				name += " (" + c.l.T(keys[i]) + ")"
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

func feeOfLine(c *call, l tariff.Line) page.Fee {
	f := page.Fee{Name: c.in(l.Fee.Name), Note: c.in(l.Fee.Note), Amount: l.Rate.Amount, ByRule: l.Fee.ByRule}
	if !l.Listed {
		return f
	}
	f.ByRule, f.Note = false, strings.TrimPrefix(unitWords(c.l, l.Rate)+"; "+basisWords(c, l), "; ")
	if last := l.Rate.Valid.To; last != "" {
		f.Note += "; " + c.l.T("till.until", c.l.Day(last))
	}
	return f
}
