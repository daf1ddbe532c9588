package results_test

import (
	"context"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/casework/counter"
	"motcua/node/casework/dualcontrol"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/office/services"
	"motcua/node/payment"
	"motcua/node/payment/reconcile"
	"motcua/node/records/selfaudit/money"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/countersign"
	ot "motcua/node/testkit/officetest"
)

// strictWard is a ward with its dual control.
type strictWard struct {
	ward
	desk *dualcontrol.Service
}

func newStrictWard(t *testing.T) strictWard {
	w := newWard(t).open(certentry.Copies, 0)
	return strictWard{w, services.Declare(w.Office, nil).Behalf}
}

// confirms has a step refused, and then confirmed by the second officer and by none of the others.
func (w strictWard) confirms(step func() error, second directory.Account, others ...directory.Account) {
	w.t.Helper()
	for range 2 {
		w.refuses(step(), countersign.RuleSecondOfficer, second.Name)
	}
	waiting := w.desk.Waiting(second)
	if len(waiting) != 1 {
		w.t.Fatalf("requests = %d, want 1", len(waiting))
	}

	for _, a := range append(others, waiting[0].Officer) {
		if ot.MustOf(w.desk.Confirm(context.Background(), a, waiting[0].ID)) {
			w.t.Errorf("%s has confirmed", a.Name)
		}
	}
	ot.MustOf(w.desk.Confirm(context.Background(), second, waiting[0].ID))
}

// takesTwo also repeats the step, and finds its record.
func (w strictWard) takesTwo(step func() error, second directory.Account, others ...directory.Account) {
	w.t.Helper()
	records := func() (n int) {
		must(w.t, w.Store.View(func(t *store.Tx) error {
			n = len(ot.MustOf(countersign.Countersignatures.List(t, string(w.Today()), 100)))
			return nil
		}))
		return n
	}

	before := records()
	w.confirms(step, second, others...)
	must(w.t, step())
	if added := records() - before; added != 1 {
		w.t.Errorf("countersignatures = %d, want 1", added)
	}
}

func (w strictWard) signed() (certentry.Entry, dossier.Refunded) {
	e := w.certify(w.copyOf("Học bạ"))[0]
	ot.MustOf(w.books().Confirm(w.t.Context(), w.chair, []certentry.Ref{e.Ref}))
	bill := ot.MustOf(w.Ledger.Load("test", e.Chain)).State.Bill
	return e, dossier.Refunded{Payment: bill.Payments[0].ID, Reason: "Nhầm"}
}

func (w strictWard) refundBy(a directory.Account) func() error {
	e, paid := w.signed()
	return func() error { return w.Acts.Refund(w.t.Context(), a, e.Chain, paid.Payment, paid.Reason, "") }
}

func (w strictWard) hasMatters(want string) {
	w.t.Helper()
	open, _, err := w.Money.Open(w.t.Context())
	must(w.t, err)

	var kinds []string
	for _, m := range open {
		kinds = append(kinds, string(m.Kind))
	}
	if got := strings.Join(kinds, " "); got != want {
		w.t.Errorf("matters = %q, want %q", got, want)
	}
}

func TestTwoOfficersRefund(t *testing.T) {
	w := newStrictWard(t)
	admin, clerk := w.staff("quan", directory.Admin), w.staff("thu", directory.DeskOfficer)
	w.takesTwo(w.refundBy(w.clerk), w.chair, admin, clerk)

	program := apikey.Key{ID: "k", Office: commune,
		Name:  "Kế toán",
		Roles: []directory.Role{directory.DeskOfficer}}
	key := w.Keys.Actor(program)
	key.Disabled = false
	w.takesTwo(w.refundBy(key), w.chair, admin, clerk)

	replace := func(means dossier.Means) func() error {
		e, paid := w.signed()
		in := payment.Tender{Amount: e.Fee, Means: means}
		return func() error { return w.Acts.ReplaceReceipt(t.Context(), w.clerk, e.Chain, paid, in, "") }
	}
	must(t, replace(dossier.Cash)())
	w.takesTwo(replace(dossier.Transfer), w.chair)
	w.hasMatters("")
}

func TestTwoOfficersChangeToACheaperProcedure(t *testing.T) {
	w := newStrictWard(t)
	w.Province.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
	change := func(code string, fee uint64) func() error {
		v := counter.Visit{
			Procedure: "1.001776", Applicant: dossier.Applicant{Name: sau.Name, Identity: sau.Identity},
			Fee: payment.Choice{Means: dossier.Cash},
		}
		v.Replaces = ot.MustOf(w.try(v)).Chain
		v.Procedure = code

		right := ot.MustOf(w.Ledger.Load("test", v.Replaces)).Plan.Procedure
		right.Code = code
		right.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: fee}}
		w.Province.Procedures = append([]directory.Procedure{right}, w.Province.Procedures...)
		return func() error {
			w.signed() // takes the next code
			_, err := w.try(v)
			return err
		}
	}
	must(t, change("1.009998", 8000)())
	w.takesTwo(change("1.009999", 3000), w.chair)
}

func TestTwoOfficersStrikeAndRecall(t *testing.T) {
	w, ctx := newStrictWard(t), t.Context()
	must(t, w.books().Strike(ctx, w.clerk, w.certify(w.copyOf("Học bạ"))[0].Ref, "gõ nhầm"))

	e, _ := w.signed()
	w.takesTwo(func() error { return w.books().Strike(ctx, w.chair, e.Ref, "sai") }, w.clerk)
	refund := certification.Settlement{Difference: -int64(e.Fee)}
	w.takesTwo(func() error { return w.books().Settle(ctx, w.clerk, e.Chain, refund, "") }, w.chair)

	e, _ = w.signed()
	unsigned := w.certify(w.copyOf("Học bạ"))[0]
	w.goTo("2027-01-04")
	must(t, w.Accounts.ConfirmOffline(ctx, w.chair.ID), w.Accounts.ConfirmOffline(ctx, w.clerk.ID))
	w.takesTwo(func() error { return w.books().Strike(ctx, w.clerk, unsigned.Ref, "sai") }, w.chair)
	must(t, w.books().Close(ctx, w.chair, e.Ref.Series))
	w.takesTwo(func() error { return w.books().Recall(ctx, w.chair, e.Ref, "giả") }, w.clerk)
}

func TestTwoOfficersTakeTheSameStatement(t *testing.T) {
	w := newStrictWard(t)
	upload := func(words string) func() error {
		return func() error {
			n := reconcile.Notice{Amount: 8000, At: w.Now().UnixMilli(), Text: words}
			_, err := w.Credits.Import(t.Context(), w.clerk, []reconcile.Transfer{{Notice: n}})
			return err
		}
	}
	w.confirms(upload("one"), w.chair)
	w.takesTwo(upload("another"), w.chair)
	must(t, upload("another")())
	if n := len(ot.MustOf(w.Credits.Unbooked(w.clerk))); n != 1 {
		t.Errorf("credits = %d, want 1", n)
	}
}

func TestTwoOfficersAreNotDemandedOfAnOfficeOfOne(t *testing.T) {
	w := newStrictWard(t)
	first, second := w.refundBy(w.clerk), w.refundBy(w.clerk)
	for _, a := range ot.MustOf(w.Rights.Staff()) {
		a.Disabled = a.ID != w.clerk.ID
		a.Version++
		must(t, w.Store.Update(t.Context(), func(t *store.Tx) error { return t.Accounts().Put(a) }))
	}
	must(t, first())
	w.hasMatters("done_alone")

	head := w.staff("quan", directory.Admin, directory.Signatory)
	w.takesTwo(second, head)
	all := func(money.Matter) bool { return true }
	must(t, w.Money.Countersign(t.Context(), head, all, "Đã kiểm tra"))
	w.hasMatters("")
}
