package results_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/testkit/officetest"
)

func TestAnEntryReplacesItsOwnPaperAndTakesOnlyThatFee(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	first, second := w.copyOf("Học bạ"), w.copyOf("Hộ chiếu")
	first.Fee, second.Fee = 1000, 3000
	wrong := w.certify(first, second)
	for _, e := range wrong {
		must(t, w.books().Strike(ctx, w.clerk, e.Ref, "sai tên"))
	}
	must(t, w.books().EnterFor(ctx, w.clerk, wrong[0].Chain, []certentry.Entry{w.copyOf("hộ chiếu")}, ""),
		w.books().EnterFor(ctx, w.clerk, wrong[0].Chain, []certentry.Entry{w.copyOf("Học bạ lớp 9")}, ""))
	again := officetest.MustOf(w.books().CaseOf(wrong[0].Chain)).Entries[2:]
	for i, want := range []certentry.Entry{wrong[1], wrong[0]} {
		if got := again[i]; got.Replaces != want.Ref || got.Fee != want.Fee {
			t.Errorf("%s replaces %s with %d đồng, want %s with %d", got.Paper, got.Replaces, got.Fee, want.Ref, want.Fee)
		}
	}
}

func TestAFeeThatWasPaidBackBuysNoEntry(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	wrong := w.certify(w.copyOf("Học bạ"))[0]
	_, s, _ := w.Ledger.ChainHere(wrong.Chain)
	must(t, w.books().Strike(ctx, w.clerk, wrong.Ref, "bản chính tẩy xóa"),
		w.Acts.Refund(ctx, w.clerk, wrong.Chain, s.Bill.Payments[0].ID, "không chứng thực", ""))
	w.refuses(w.books().EnterFor(ctx, w.clerk, wrong.Chain, []certentry.Entry{w.copyOf("Học bạ")}, ""),
		certification.RuleEntry, "paid back")
}

func TestAClosedOfficeGivesNoNumber(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	wrong := w.certify(w.copyOf("Học bạ"))[0]
	must(t, w.books().Strike(ctx, w.clerk, wrong.Ref, "sai tên"))
	w.Province.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: officetest.Successor})
	if err := w.books().EnterFor(ctx, w.clerk, wrong.Chain, []certentry.Entry{w.copyOf("Học bạ")}, ""); err == nil {
		t.Error("it has certified after its last day")
	}
}

func TestWhoStandsInAtTheDeskEntersAndEndsADossier(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0)
	v := w.visit(w.copyOf("Học bạ"))
	v.Done = false
	s := officetest.MustOf(w.try(v))
	tam := officetest.OnlyIn(w.staff("tam", directory.Specialist), directory.Specialist, "construction")
	today := directory.Period{From: w.Today(), To: w.Today()}
	tam.Acting = []directory.Delegation{{
		ID: "1", From: w.clerk.ID, To: tam.ID, Decision: "12/QĐ-UBND",
		Grant: directory.Grant{Office: commune, Role: directory.DeskOfficer, Valid: today},
	}}
	must(t, w.books().EnterFor(t.Context(), tam, s.Chain, v.Certifies, ""))
	if _, s, err := w.Ledger.ChainHere(s.Chain); !s.Served {
		t.Errorf("the dossier has not ended: %v", err)
	}
}
