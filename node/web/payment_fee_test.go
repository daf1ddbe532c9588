package web

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/feature/payment"
	"motcua/node/internal/records/money"
	"motcua/node/internal/site"
	"motcua/node/text"
	"motcua/node/till"
	"motcua/node/view"
)

// TestCashiersOfOneNameCloseTheDayApart.
func TestCashiersOfOneNameCloseTheDayApart(t *testing.T) {
	c := &site.Request{Lang: text.VI}
	lan := func(account directory.AccountID, sum int64) till.Taking {
		return till.Taking{Means: dossier.Cash, Sum: sum, By: "Nguyễn Thị Lan", Cashier: account}
	}
	var got []string
	for _, r := range payment.SumRows(c.Lang, []till.Taking{lan("1", 10_000), lan("2", 20_000), lan("1", 5000)})[3:] {
		got = append(got, r.Value)
	}
	if len(got) != 2 || got[0] != text.VI.Money(15_000) || got[1] != text.VI.Money(20_000) {
		t.Errorf("cash of two people: %v", got)
	}
}

func TestAMatterOfAFormerOfficeAsksOnlyForWhatItsKeeperCanDo(t *testing.T) {
	for kind, word := range map[money.Kind]string{money.TransferUnreported: "Upload", money.CashUnclosed: "closes"} {
		m := money.Matter{Kind: kind}
		if got := m.Remedy().EN; !strings.Contains(got, word) {
			t.Errorf("remedy of %s in the own books = %q", kind, got)
		}

		m.Books = "H32.1"
		if got := m.Remedy().EN; !strings.HasPrefix(got, "A leader") {
			t.Errorf("remedy of %s in inherited books = %q", kind, got)
		}
	}
}

func TestNoFeeIsAnnouncedAfterADossiersEnd(t *testing.T) {
	c := &site.Request{Lang: text.VI}
	for status, want := range map[dossier.Status]string{
		dossier.StatusProcessing: c.Lang.T("fee.unsaid_text"),
		dossier.StatusReturned:   "",
		dossier.StatusRefused:    "",
	} {
		var v view.Dossier
		v.Status = status
		v.Bill = &dossier.Bill{}

		if got := payment.BillOf(c, nil, v).Note; got != want {
			t.Errorf("%s: note = %q, want %q", status, got, want)
		}
	}
}
