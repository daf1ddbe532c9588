package intake_test

import (
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store"
	"motcua/node/store/countersign"
	ot "motcua/node/testkit/officetest"
)

func (d bankDesk) paidBy(means dossier.Means) dossier.State {
	s := d.receive()
	ot.Must(d.t, d.Acts.Pay(d.t.Context(), d.officer, s.Chain, dossier.Paid{Amount: 8000, Means: means}, ""))
	return s
}

// names compares the kinds of the open matters with a text, and their number with that of the nightly audit.
func (d bankDesk) names(want string) {
	d.t.Helper()
	service := d.Money
	open, _, err := service.Open(d.t.Context())
	ot.Must(d.t, err)

	var kinds []string
	for _, m := range open {
		kinds = append(kinds, string(m.Kind))
	}
	if got := strings.Join(kinds, " "); got != want {
		d.t.Fatalf("matters = %q, want %q", got, want)
	}

	if n := ot.MustOf(d.SelfAudit().Changes(d.t.Context())).Open; n != len(kinds) {
		d.t.Errorf("matters of the audit = %d, want %d", n, len(kinds))
	}
	if n := len(ot.MustOf(service.Glance())); n != len(kinds) {
		d.t.Errorf("matters on the first page = %d, want %d", n, len(kinds))
	}
}

func (d bankDesk) countersign(by directory.Account) error {
	all := func(money.Matter) bool { return true }
	return d.Money.Countersign(d.t.Context(), by, all, "Đã kiểm tra")
}

func TestATransferIsNamedOnceTheBankHasReportedPastIt(t *testing.T) {
	d := newBankDesk(t)
	d.Accounts.RefreshStaff(t.Context()) // so a colleague confirms the refunds
	d.SetUpReceipts()
	d.Credits.Connect(nil)
	came, never := d.paidBy(dossier.Transfer), d.paidBy(dossier.Transfer)
	d.names("")
	d.wait(48 * time.Hour)
	d.names("")

	d.imports(1, d.line(8000, purpose(came), "1")) // posted two days late
	d.stands(came, 8000, "")
	d.refund(came, 1000)
	d.names("transfer_unreported")
	d.refund(never, 0)
	d.names("")

	d.paidBy(dossier.Transfer)
	d.names("")
	d.wait(11 * 24 * time.Hour) // without any statement
	d.names("transfer_unreported")
}

func TestKeptMoneyAndUnclosedCashAreNamedUntilTheirRemedy(t *testing.T) {
	d := newBankDesk(t)
	d.Accounts.RefreshStaff(t.Context()) // so a colleague confirms the refunds
	d.SetUpReceipts()
	day, head := d.Today(), d.Province.Admin(ot.Commune)
	refunded, kept := d.paidBy(dossier.Cash), d.paidBy(dossier.Cash)
	d.stop(refunded)
	d.stop(kept)
	d.names("fee_kept fee_kept")
	d.refund(refunded, 8000)
	d.wait(24 * time.Hour)
	d.names("cash_unclosed fee_kept")

	for _, a := range []directory.Account{
		d.officer, d.Province.Staff("thu", ot.Commune, directory.DeskOfficer), d.Province.Officer(ot.Island),
	} {
		if d.countersign(a) == nil {
			t.Errorf("%s has countersigned", a.Login)
		}
	}
	ot.Must(t, d.countersign(head))
	d.names("cash_unclosed")

	handing := payment.Handing{Day: day, Count: payment.Count{Amount: 8000}, To: "Hoa"}
	ot.MustOf(d.Cash.Close(t.Context(), d.officer, handing, "t"))
	d.names("")
}

func TestASuccessorInheritsOnlyTheMattersThatAreOpen(t *testing.T) {
	d := newBankDesk(t)
	p := d.Province
	d.credited(8000)
	d.stop(d.paidBy(dossier.Cash))
	ot.Must(t, d.countersign(p.Admin(ot.Commune)))
	handing := payment.Handing{Day: d.Today(), Count: payment.Count{Amount: 8000}, To: "Hoa"}
	ot.MustOf(d.Cash.Close(t.Context(), d.officer, handing, "t"))
	d.paidBy(dossier.Transfer)

	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	p.HandOver(ot.Commune, ot.Successor)
	p.FinishHandOvers()
	d.wait(11 * 24 * time.Hour)
	heir := bankDesk{p.Offices[ot.Successor], t, d.bank, p.Officer(ot.Successor)}
	d.names("")
	heir.names("transfer_unreported")

	ot.Must(t, heir.countersign(heir.officer))
	heir.names("")
}

func TestALeaderSettlesEndedTerms(t *testing.T) {
	d := newBankDesk(t)
	s := d.receive()
	found := countersign.Countersignature{Code: s.Code, What: directory.Text{VI: "Phí đã đổi."}, At: s.Begun}
	ot.Must(t, d.Store.Update(t.Context(), func(t *store.Tx) error {
		return countersign.Countersignatures.Put(t, "ended/"+s.Chain.String(), found)
	}))
	d.names("terms_ended")

	if d.countersign(d.Province.Staff("thu", ot.Commune, directory.DeskOfficer)) == nil {
		t.Error("a clerk has countersigned")
	}
	ot.Must(t, d.countersign(d.Province.Admin(ot.Commune)))
	d.names("")
}
