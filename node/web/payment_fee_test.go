package web

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/records/selfaudit/money"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/site"
)

// TestCashiersOfOneNameCloseTheDayApart.
func TestCashiersOfOneNameCloseTheDayApart(t *testing.T) {
	c := &site.Request{Lang: i18n.VI}
	lan := func(account directory.AccountID, sum int64) payment.Taking {
		return payment.Taking{Means: dossier.Cash, Sum: sum, By: "Nguyễn Thị Lan", Cashier: account}
	}
	var got []string
	for _, r := range paymentpages.SumRows(c.Lang,
		[]payment.Taking{lan("1", 10_000), lan("2", 20_000), lan("1", 5000)})[3:] {
		got = append(got, r.Value)
	}
	if len(got) != 2 || got[0] != i18n.VI.Money(15_000) || got[1] != i18n.VI.Money(20_000) {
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
	c := &site.Request{Lang: i18n.VI}
	for status, want := range map[dossier.Status]string{
		dossier.StatusProcessing: c.Lang.T("fee.unsaid_text"),
		dossier.StatusReturned:   "",
		dossier.StatusRefused:    "",
	} {
		var v query.Dossier
		v.Status = status
		v.Bill = &dossier.Bill{}

		if got := paymentpages.BillOf(c, nil, v).Note; got != want {
			t.Errorf("%s: note = %q, want %q", status, got, want)
		}
	}
}
