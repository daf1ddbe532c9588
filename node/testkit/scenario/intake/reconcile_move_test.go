package intake_test

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/payment/reconcile"
	"motcua/node/store"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
)

func (d bankDesk) wait(time time.Duration) { d.Province.Now = d.Province.Now.Add(time) }

// credited returns a dossier that the bank's only credit has paid, and that credit.
func (d bankDesk) credited(amount uint64) (dossier.State, reconcile.Credit) {
	d.SetUpReceipts()
	s := d.receive()
	d.bank.Transfer(bankAccount, int64(amount), purpose(s))
	ot.Must(d.t, d.Credits.Turn(d.t.Context()))
	return s, ot.MustOf(d.Credits.OfDay(d.officer, d.Today()))[0]
}

// refund gives an amount of the last payment back to the payer. For 0 it takes the payment back as wrongly recorded.
func (d bankDesk) refund(s dossier.State, amount uint64) {
	d.t.Helper()
	d.wait(time.Minute)
	defer d.wait(time.Minute)

	_, s, _ = d.Ledger.ChainHere(s.Chain)
	of := dossier.Refunded{Payment: s.Bill.Payments[len(s.Bill.Payments)-1].ID, Reason: "Nhầm"}
	if amount == 0 {
		ot.Must(d.t, d.Acts.Refund(d.t.Context(), d.officer, s.Chain, of.Payment, of.Reason, ""))
		return
	}
	part := dossier.Paid{Amount: amount}
	ot.Must(d.t, office.Batches{Acts: &d.Acts}.RefundPart(d.t.Context(), d.officer, s.Chain, of, part, ""))
}

func (d bankDesk) stop(s dossier.State) {
	ot.Must(d.t, d.Acts.Stop(d.t.Context(), d.officer, s.Chain, dossier.Withdrawn, "Xin rút", ""))
}

func TestACreditIsOpenAgainWhenItsPaymentIsTakenBack(t *testing.T) {
	d := newBankDesk(t)
	s, booked := d.credited(8000)
	d.refund(s, 0)
	name := d.stands(s, 0, "taken back")

	// An earlier release leaves it booked.
	stale := func(tx *store.Tx) error { return store.Book[reconcile.Credit]("credit/all").Put(tx, name, booked) }
	ot.Must(t, d.Store.Update(t.Context(), stale), d.Credits.ReopenAll(t.Context()))
	ot.Must(t, d.Credits.Assign(t.Context(), d.officer, d.stands(s, 0, "taken back"), s.Code))

	d.stands(s, 8000, "")
}

func TestWhatWentBackToThePayerIsNeverBookedAgain(t *testing.T) {
	d := newBankDesk(t)
	s, c := d.credited(10_000)
	ot.Must(t, d.Credits.Settle(t.Context(), d.officer, c.Notice.Name(), "Đã trả tiền thừa"))
	d.refund(s, 3000)
	d.stands(s, 5000, "")

	d.refund(s, 0)
	right := d.receive()
	ot.Must(t, d.Credits.Assign(t.Context(), d.officer, c.Notice.Name(), right.Code))
	d.stands(right, 5000, "")

	d.stop(right)
	d.refund(right, 0)
	d.stands(right, 0, "")
}

func TestACreditMovesOnlyToADossierThatCanTakeIt(t *testing.T) {
	d := newBankDesk(t)
	wrong, c := d.credited(8000)
	paid, right := d.paidBy(dossier.Cash), d.receive()
	move := func(to string) error {
		return d.Credits.Move(t.Context(), d.officer, &d.Acts, c.Notice.Name(), wrong.Code, to)
	}

	for _, to := range []string{"", wrong.Code, paid.Code} {
		if move(to) == nil {
			t.Errorf("it was moved to %q", to)
		}
	}
	d.stands(wrong, 8000, "")

	d.stop(wrong)
	ot.Must(t, move(right.Code))
	d.stands(wrong, 0, "")
	d.stands(right, 8000, "")
}

func TestTheRefundOfAPartPaymentOpensNoCredit(t *testing.T) {
	d := newBankDesk(t)
	s, _ := d.credited(3000)
	d.refund(s, 1000)
	d.stands(s, 2000, "")
}

func TestTheKeeperMovesAndSettlesInheritedCredits(t *testing.T) {
	d, ctx := newBankDesk(t), t.Context()
	wrong, c := d.credited(8000)
	right, p := d.receive(), d.Province
	d.bank.Transfer(bankAccount, 500, "không rõ")
	unknown := d.stands(wrong, 8000, "không rõ")

	p.Merge(ot.Commune, ot.Successor)
	heir := bankDesk{p.Offices[ot.Successor], t, d.bank, p.Officer(ot.Successor)}
	heir.SetUpReceipts()
	ot.Must(t, heir.Credits.Move(ctx, heir.officer, &heir.Acts, c.Notice.Name(), wrong.Code, right.Code))
	heir.stands(wrong, 0, "")
	heir.stands(right, 8000, "")

	if heir.Credits.Assign(ctx, heir.officer, unknown, wrong.Code) == nil {
		t.Error("booked while the closed office can still give it back")
	}
	p.Book.Revoke(replication.Name(ot.Commune), p.Now)
	ot.Must(t, heir.Credits.Assign(ctx, heir.officer, unknown, wrong.Code))
	heir.stands(wrong, 500, "")
	if open := ot.MustOf(heir.Credits.UnbookedIn(heir.Till.Books(ot.Commune), heir.officer)); len(open) > 0 {
		t.Errorf("still open: %+v", open)
	}
}

// upgrade does what the first start after release 0.3 does.
func (d bankDesk) upgrade() {
	forget := func(tx *store.Tx) error { return store.Book[directory.Date]("till/progress").Delete(tx, "rebuilt") }
	ot.Must(d.t, d.Store.Update(d.t.Context(), forget), d.Credits.RebuildTakings(d.t.Context()))
}
