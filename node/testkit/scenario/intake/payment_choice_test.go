package intake_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/payment"
)

func TestNoFeeOrReliefIsDroppedInSilence(t *testing.T) {
	scope := func(fee string) tariff.Scope { return tariff.Scope{Procedures: []string{"1"}, Fee: fee} }
	book := tariff.Book{
		Rates: []tariff.Rate{{Scope: scope("Lệ phí"), Amount: 8000, Per: tariff.PerCopy}},
		Reliefs: []tariff.Relief{
			{Scope: scope(""), ID: "half", Percent: 50}, {Scope: scope("Lệ phí"), ID: "one", Percent: 100},
		},
	}
	p := book.Propose(directory.Procedure{Code: "1", Fees: []directory.Fee{
		{Name: directory.Text{VI: "Lệ phí"}, ByRule: true}, {Name: directory.Text{VI: "Phí thẩm định"}, ByRule: true},
	}}, tariff.Case{Copies: 2})
	const later, refused = 1, 2
	type amounts = map[int]uint64
	for name, c := range map[string]struct {
		payment.Choice
		want uint64
	}{
		"one of two has a rate": {payment.Choice{}, later},
		"and cash is taken":     {payment.Choice{Means: dossier.Cash}, refused},
		"a reduction":           {payment.Choice{Relief: "half"}, refused},
		"exempt from one":       {payment.Choice{Relief: "one"}, refused},
		"the other is typed":    {payment.Choice{Amounts: amounts{1: 4000}, Relief: "half"}, 10_000},
		"the other is not owed": {payment.Choice{Amounts: amounts{1: 0}}, 16_000},
		"a zero too many":       {payment.Choice{Amounts: amounts{0: 160_000, 1: 0}}, refused},
	} {
		owed, said, err := c.Charged(p)
		got := dossier.Bill{Charged: owed}.Total()
		if err != nil {
			got = refused
		} else if !said {
			got = later
		}
		if again, ok := payment.ChoiceOf(owed, p); said && c.Relief != "" && (!ok || again.Amounts[1] != c.Amounts[1]) {
			t.Errorf("%s: is offered again as %+v", name, again)
		}
		if got != c.want {
			t.Errorf("%s: %d, %v; want %d", name, got, err, c.want)
		}
	}
}
