package console

import (
	"encoding/json"
	"reflect"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/normalize"
)

// CouncilRate is what the provincial council has set for a fee that its procedure leaves to a rule.
type CouncilRate struct {
	Procedure string         `json:"procedure"`
	Fee       string         `json:"fee"`    // its Vietnamese name
	Amount    uint64         `json:"amount"` // đồng, at the desk and by post
	Online    uint64         `json:"online"` // đồng
	Per       tariff.Unit    `json:"per,omitempty"`
	From      directory.Date `json:"from"`
	Basis     string         `json:"basis"`
}

// FeesByRule are the fees of a procedure that it leaves to a rule, each name once.
func FeesByRule(p directory.Procedure) (out []directory.Fee) {
	for _, f := range p.Fees {
		same := func(g directory.Fee) bool { return normalize.Key(g.Name.VI) == normalize.Key(f.Name.VI) }
		if f.ByRule && !slices.ContainsFunc(out, same) {
			out = append(out, f)
		}
	}
	return out
}

// rates name their channels, so that they go before every rate that began earlier.
func (r CouncilRate) rates() []tariff.Rate {
	rate := func(amount uint64, channels ...tariff.Channel) tariff.Rate {
		scope := tariff.Scope{Fee: r.Fee, Channels: channels, Valid: directory.Period{From: r.From}, Basis: r.Basis}
		return tariff.Rate{Scope: scope, Amount: amount, Per: r.Per}
	}
	if r.Online == r.Amount {
		return []tariff.Rate{rate(r.Amount, tariff.Direct, tariff.Online, tariff.Postal)}
	}
	return []tariff.Rate{rate(r.Amount, tariff.Direct, tariff.Postal), rate(r.Online, tariff.Online)}
}

// withRates adds rates to the body of the annex of tariffs. Each replaces those of its fee that begin on the same day.
// The entered procedures with the same rate share one entry, which keeps the annex small. They join no published
// entry, for another proposal may do the same.
func withRates(body []byte, entered []CouncilRate) ([]byte, error) {
	book, err := tariff.Parse(body)
	if err != nil {
		return nil, err
	}
	published := len(book.Rates)
	for _, r := range entered {
		fee := directory.Fee{Name: directory.Text{VI: r.Fee}}
		for i, old := range book.Rates {
			if old.Valid.From == r.From && old.Covers(fee) {
				book.Rates[i].Procedures = slices.DeleteFunc(old.Procedures, func(s string) bool { return s == r.Procedure })
			}
		}
		for _, next := range r.rates() {
			i := slices.IndexFunc(book.Rates[published:], func(old tariff.Rate) bool {
				old.Procedures = nil
				return reflect.DeepEqual(old, next)
			})
			if i < 0 {
				i = len(book.Rates) - published
				book.Rates = append(book.Rates, next)
			}
			i += published
			book.Rates[i].Procedures = append(book.Rates[i].Procedures, r.Procedure)
		}
	}
	book.Rates = slices.DeleteFunc(book.Rates, func(r tariff.Rate) bool { return len(r.Procedures) == 0 })
	return json.Marshal(book)
}
