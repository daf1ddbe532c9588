package payment

import (
	"net/url"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/site"
	"motcua/node/text"
	"motcua/node/till"
)

func TestAmountsAreReadAsPeopleWriteThem(t *testing.T) {
	for typed, want := range map[string]uint64{
		"50000": 50_000, "50.000": 50_000, " 1,250,000 ₫": 1_250_000, "8 000 đồng": 8000, "8\u00a0000đ": 8000, "0": 0,
		"1.000.000.000.000": 1_000_000_000_000,
	} {
		if n, ok := site.TypedMoney(url.Values{"x": {typed}}, "x"); !ok || n != want {
			t.Errorf("%q is read as %d, %v", typed, n, ok)
		}
	}
	for _, typed := range []string{"", "-5", "5.00", "1.500,00", "1.500,000", "1,5 triệu", "50k", "1000.000",
		"2.000.000.000.000", "99999999999999999999"} {
		if n, ok := site.TypedMoney(url.Values{"x": {typed}}, "x"); ok {
			t.Errorf("%q is read as %d", typed, n)
		}
	}
}

// TestCashiersOfOneNameCloseTheDayApart.
func TestCashiersOfOneNameCloseTheDayApart(t *testing.T) {
	c := &site.Request{Lang: text.VI}
	lan := func(account directory.AccountID, sum int64) till.Taking {
		return till.Taking{Paid: dossier.Paid{Means: dossier.Cash}, Sum: sum, By: "Nguyễn Thị Lan", Cashier: account}
	}
	var got []string
	for _, r := range sumRows(c.Lang, []till.Taking{lan("1", 10_000), lan("2", 20_000), lan("1", 5000)})[3:] {
		got = append(got, r.Value)
	}
	if len(got) != 2 || got[0] != text.VI.Money(15_000) || got[1] != text.VI.Money(20_000) {
		t.Errorf("cash of two people: %v", got)
	}
}
