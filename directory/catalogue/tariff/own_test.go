package tariff

import (
	"testing"

	"motcua/directory"
)

func TestAnOfficesRateCountsOnlyWhereTheCatalogueHasNone(t *testing.T) {
	rate := func(amount uint64, from directory.Date) Rate {
		return Rate{Procedures: []string{"1.000001"}, Valid: directory.Period{From: from}, Amount: amount}
	}
	b := Book{Rates: []Rate{rate(7000, "2026-06-01")}, Own: []Rate{rate(9000, "2026-09-01"), rate(0, "2026-01-01")}}
	p := directory.Procedure{Code: "1.000001", Fees: []directory.Fee{{ByRule: true}}}
	for on, want := range map[directory.Date]Line{
		"2025-12-31": {Open: true}, "2026-05-31": {Own: true}, "2026-06-01": {Amount: 7000}, "2026-09-01": {Amount: 7000},
	} {
		if l := b.Propose(p, Case{On: on}).Lines[0]; l.Open != want.Open || l.Own != want.Own || l.Amount != want.Amount {
			t.Errorf("%s: %+v", on, l)
		}
	}
	p.Fees[0] = directory.Fee{Amount: 5000}
	if l := b.Propose(p, Case{On: "2026-05-31"}).Lines[0]; l.Amount != 5000 {
		t.Errorf("an office overrides the catalogue: %+v", l)
	}
}
