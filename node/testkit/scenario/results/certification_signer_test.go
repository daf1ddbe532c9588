package results_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/land"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/testkit/officetest"
)

func (w ward) signedBy(a directory.Account, e certentry.Entry) error {
	e.Signer.Account = a.ID
	_, err := w.try(w.visit(e))
	return err
}

func TestWhoSignsIsAPersonWhoMay(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0).open(certentry.Signatures, 0), t.Context()
	paper := w.copyOf("Học bạ")
	w.refuses(w.signedBy(w.clerk, paper), certification.RuleSigner, "who may sign")
	w.clerk = w.staff("lan", directory.DeskOfficer, directory.Signatory)
	w.refuses(w.signedBy(w.clerk, paper), certification.RuleSigner, "who may sign") // for another may
	hoa := w.staff("hoa", directory.Specialist)
	authorised := certification.Signer{Account: hoa.ID, Title: "Công chức tư pháp",
		Books: []certentry.Book{certentry.Copies}}
	w.refuses(w.books().SetSigner(ctx, w.chair, authorised), certification.RuleSigner, "decision")
	authorised.Basis = "12/QĐ-UBND"
	if err := w.books().SetSigner(ctx, hoa, authorised); !errors.Is(err, certification.ErrDenied) {
		t.Errorf("a specialist authorises herself: %v", err)
	}
	must(t, w.books().SetSigner(ctx, w.chair, authorised), w.signedBy(hoa, paper))
	if pile := officetest.MustOf(w.books().Pile(hoa)); len(pile) != 1 || pile[0].Signer.Title != authorised.Title {
		t.Errorf("her pile: %+v", pile)
	}
	paper.Kind = certentry.Signature
	w.refuses(w.signedBy(hoa, paper), certification.RuleSigner, "who may sign")
	w.chair.Identity, w.chair.Version = sau.Identity, w.chair.Version+1
	must(t, w.Store.Update(ctx, func(t *store.Tx) error { return t.Accounts().Put(w.chair) }))
	w.refuses(w.signedBy(w.chair, paper), certification.RuleSigner, "takes part")
}

func TestWhoeverHoldsAPaperConfirmsIt(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	deputy := w.staff("minh", directory.Signatory)
	var refs []certentry.Ref
	for _, e := range w.certify(w.copyOf("Học bạ"), w.copyOf("Hộ chiếu"), w.copyOf("Giấy khai sinh")) {
		refs = append(refs, e.Ref)
	}
	must(t, w.books().Reassign(ctx, w.clerk, refs[0], deputy.ID),
		w.books().Strike(ctx, w.chair, refs[1], "bản chính tẩy xóa"))
	if n := officetest.MustOf(w.books().Confirm(ctx, w.staff("tin", directory.Admin), refs)); n != 0 {
		t.Errorf("an admin confirms %d, want 0", n)
	}
	if n := officetest.MustOf(w.books().Confirm(ctx, deputy, refs[:1])); n != 1 {
		t.Errorf("its signer confirms %d, want 1", n)
	}
	for _, want := range []int{1, 0} {
		waited := len(officetest.MustOf(w.books().Pile(w.clerk)))
		if n := officetest.MustOf(w.books().Confirm(ctx, w.clerk, refs)); n != want || waited != want {
			t.Errorf("the clerk confirms %d of %d, want %d", n, waited, want)
		}
	}

	for i, want := range map[int][2]string{0: {deputy.Name, ""}, 2: {w.chair.Name, w.clerk.Name}} {
		e := officetest.MustOf(w.books().Entry(ctx, w.chair, refs[i]))
		if got := [2]string{e.Signer.Name, e.ConfirmedBy}; got != want {
			t.Errorf("entry %d is signed and confirmed by %q, want %q", i, got, want)
		}
	}
	w.refuses(w.books().Reassign(ctx, w.clerk, refs[2], deputy.ID), certification.RuleSigner, "just been signed")
}

func TestATranslatorComesFromTheList(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Translations, 0), t.Context()
	tu := certification.Translator{Name: "Võ Tư", Identity: "056080000003", Languages: []string{"Nga"}, Basis: "5/QĐ-STP"}
	e := w.copyOf("Hộ chiếu")
	e.Kind = certentry.Translation
	e.Translation = &certentry.Language{
		From: "Anh", To: "Việt", Translator: certentry.Person{Name: tu.Name, Identity: tu.Identity},
	}
	w.refuses(w.signedBy(w.chair, e), certification.RuleEntry, "office's list")
	must(t, w.books().SetTranslator(ctx, w.chair, tu))
	w.refuses(w.signedBy(w.chair, e), certification.RuleEntry, "not listed for this language")
	e.Translation.From = "tiếng nga"
	must(t, w.signedBy(w.chair, e), w.books().RemoveTranslator(ctx, w.chair, tu.Identity))
	w.refuses(w.signedBy(w.chair, e), certification.RuleEntry, "office's list")
}

func (w ward) deed(kind certentry.Kind) certentry.Entry {
	e := w.copyOf("Văn bản")
	e.Kind, e.Deed = kind, &certentry.Deed{Sheets: 1, Deceased: "Lê Một", Plots: []land.Plot{{Serial: "CS 123456"}}}
	e.Persons[0].Side = "A"
	e.Persons = append(e.Persons, certentry.Person{Name: "Lê Ba", Identity: "056080000002", Side: "B"})
	return e
}

func TestADeedEndsAtTheCounterOnlyThroughItsBook(t *testing.T) {
	w := newWard(t).open(certentry.Transactions, 0)
	v := w.visit(w.deed(certentry.Transaction))
	v.Certifies = nil
	if _, err := w.try(v); !officetest.Forbidden(err, dossier.RuleNotAtOnce) {
		t.Errorf("a transaction ends without an entry: %v", err)
	}
	warnings := func() int {
		return len(officetest.MustOf(w.Plots.Check(t.Context(), w.clerk, []land.Plot{{Serial: "cs123456"}})).Found)
	}
	if w.certify(w.deed(certentry.Will)); warnings() != 0 {
		t.Error("other offices learn of a will")
	}
	sale := w.certify(w.deed(certentry.Transaction))[0]
	if warnings() != 1 || sale.Fee != 50_000 {
		t.Errorf("%d warnings of %+v", warnings(), sale)
	}
	if must(t, w.books().Strike(t.Context(), w.chair, sale.Ref, "sai")); warnings() != 0 {
		t.Error("a struck sale still warns")
	}
}

func TestAnEstateIsCertifiedAfterItsPosting(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Transactions, 0), t.Context()
	e := w.deed(certentry.Claim)
	e.Deed.Posting = directory.Period{From: "2026-11-01", To: "2026-11-16"} // as if it had been posted before
	if _, err := w.try(w.visit(e)); !officetest.Forbidden(err, dossier.RuleNotAtOnce) {
		t.Errorf("typed days pass over the route's posting: %v", err)
	}
	e.Deed.Posting = directory.Period{From: "2026-11-25", To: "2026-12-10"}
	v := w.visit(e)
	v.Done = false
	s, err := w.try(v)
	must(t, err)
	enter := func() error {
		return w.books().EnterFor(ctx, w.clerk, s.Chain, officetest.MustOf(w.books().CaseOf(s.Chain)).Prepared, "")
	}
	w.goTo("2026-12-14")
	w.refuses(enter(), certification.RuleEntry, "posting step")
	must(t, w.Acts.FinishStep(ctx, w.clerk, s.Chain, "", ""), enter())
	_, s, _ = w.Ledger.ChainHere(s.Chain)
	c := officetest.MustOf(w.books().CaseOf(s.Chain))
	if !s.Served || len(c.Prepared) > 0 || !slices.ContainsFunc(c.Entries, func(e certentry.Entry) bool {
		return e.Fee == 50_000
	}) {
		t.Errorf("served %v with %+v", s.Served, c)
	}
}

func TestWhatWasApprovedWithoutAnEntryIsEnteredAfterwards(t *testing.T) {
	w, ctx := newWard(t), t.Context()
	approved := func() dossier.State {
		v := w.visit(w.copyOf("Học bạ"))
		v.Done, v.Certifies, v.Intake.Channel = false, nil, dossier.Postal
		scan := &blob.Upload{Name: "kq.pdf", Body: strings.NewReader("%PDF-1.4")}
		s, err := w.try(v)
		must(t, err, w.Acts.FinishStep(ctx, w.clerk, s.Chain, "", ""),
			w.Acts.Decide(ctx, w.chair, s.Chain, dossier.Approved, "", scan, ""),
			w.Acts.Return(ctx, w.clerk, s.Chain, dossier.AtDesk, ""))
		w.Province.Now = w.Province.Now.Add(time.Minute)
		return s
	}
	enter := func(s dossier.State) error {
		return w.books().EnterFor(ctx, w.clerk, s.Chain, []certentry.Entry{w.copyOf("Học bạ")}, "")
	}
	onPaper := approved()
	w.open(certentry.Copies, 7)
	late := approved()
	w.refuses(enter(onPaper), certification.RuleEntry, "already")
	must(t, enter(late))
	w.refuses(enter(late), certification.RuleEntry, "already")
	w.reads(2026, 11, "1-7:paper 8")
}
