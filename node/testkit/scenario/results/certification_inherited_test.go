package results_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/testkit/officetest"
)

// online is a ward with an open book of copies and a connection.
func online(t *testing.T) ward {
	w := newWard(t).open(certentry.Copies, 0)
	w.Province.Cut[commune] = false
	return w
}

// successor has one officer for all work, and an open book.
func (w ward) successor(code directory.OfficeCode) ward {
	officer := w.Province.Officer(code)
	next := ward{Node: w.Province.Offices[code], t: w.t, clerk: officer, chair: officer}
	must(w.t, next.Store.Update(w.t.Context(), func(t *store.Tx) error { return t.Accounts().Put(officer) }))
	return next.open(certentry.Copies, 0)
}

func (w ward) enters(chain digest.Digest) error {
	return w.books().EnterFor(w.t.Context(), w.clerk, chain, []certentry.Entry{w.copyOf("Học bạ")}, "")
}

// accepts leaves a dossier open, with a prepared entry.
func (w ward) accepts() digest.Digest {
	v := w.visit(w.copyOf("Học bạ"))
	v.Done = false
	return officetest.MustOf(w.try(v)).Chain
}

// numbersOpen returns a dossier that has a number, of which its chain says nothing.
func (w ward) numbersOpen() digest.Digest {
	chain := w.accepts()
	w.clerk = w.staff("tam", directory.Specialist)
	must(w.t, w.enters(chain))
	return chain
}

func TestASuccessorNumbersOnlyWhatHadNoNumber(t *testing.T) {
	for _, keeper := range []directory.OfficeCode{officetest.Successor, officetest.District} {
		w := online(t)
		p := w.Province
		ended, open, unnumbered := w.certify(w.copyOf("Học bạ"))[0].Chain, w.numbersOpen(), w.accepts()
		p.CloseOffices(nil)
		p.Closed[commune] = slices.Compact([]directory.OfficeCode{keeper, officetest.Successor})
		p.HandOver(commune, officetest.Successor)
		p.FinishHandOvers()
		next := w.successor(officetest.Successor)
		if c := officetest.MustOf(next.books().CaseOf(unnumbered)); len(c.Prepared) != 1 {
			t.Errorf("prepared entries = %d, want 1", len(c.Prepared))
		}

		shown := officetest.MustOf(next.Desk.Dossier(t.Context(), next.clerk, ended)).Certification()
		if hasBooks := keeper == officetest.Successor; (shown == "unknown") == hasBooks {
			t.Errorf("keeper %s: the successor shows the certification as %q", keeper, shown)
		}

		must(t, next.enters(unnumbered))
		refusesBoth := func() {
			next.refuses(next.enters(open), certification.RuleEntry, "no second number")
			if next.enters(ended) == nil {
				t.Error("an ended dossier has got a second number")
			}
			if c := officetest.MustOf(next.books().CaseOf(ended)); len(c.Entries)+len(c.Elsewhere) != 1 {
				t.Errorf("keeper %s: the dossier does not show its one number: %+v", keeper, c)
			}
		}
		refusesBoth()
		p.UndoMerger(commune)
		refusesBoth()
		must(t, next.books().Serve(t.Context(), next.clerk, open, "", ""))
		next.reads(2026, 12, "1")
	}
}

func TestADossierThatComesBeforeItsBooksWaits(t *testing.T) {
	w := online(t)
	p, numbered, unnumbered := w.Province, w.numbersOpen(), w.accepts()
	must(t, w.LifeCycles.Declare("certify", nil)) // as release 0.3, which sends only the dossiers
	p.Merge(commune, officetest.Successor)
	next := w.successor(officetest.Successor)
	var arrived custody.Copy
	must(t, next.Store.Update(t.Context(), func(tx *store.Tx) (err error) {
		arrived, _, err = custody.Copies.Get(tx, string(commune))
		return errors.Join(err, custody.Copies.Delete(tx, string(commune)))
	}))
	next.refuses(next.enters(numbered), certification.RuleEntry, "may have numbered")
	next.refuses(next.books().Serve(t.Context(), next.clerk, numbered, "", ""), certification.RuleEntry,
		"may have numbered")

	must(t, next.Store.Update(t.Context(), func(tx *store.Tx) error {
		return custody.Copies.Put(tx, string(commune), arrived)
	}))
	must(t, w.LifeCycles.Declare("certify", w.books().Module().Tables))
	p.FinishHandOvers()
	next.refuses(next.enters(numbered), certification.RuleEntry, "no second number")
	must(t, next.enters(unnumbered))
}

func TestStrikesOfBothOfficesSurviveAnUndo(t *testing.T) {
	w, ctx := online(t), t.Context()
	all := w.certify(w.copyOf("Một"), w.copyOf("Hai"), w.copyOf("Ba"))
	w.Province.Merge(commune, officetest.Successor)
	next := w.successor(officetest.Successor)
	kept := officetest.MustOf(next.books().Of(commune))
	must(t, kept.Strike(ctx, next.chair, all[0].Ref, "sai"), w.books().Strike(ctx, w.chair, all[1].Ref, "sai"))
	if kept.GoOn(ctx, next.chair, certification.GoOn{Series: all[0].Ref.Series, Last: 9}) == nil {
		t.Error("the keeper has moved an inherited series")
	}
	w.Province.FinishHandOvers()
	counts := func(b *certification.Books) {
		t.Helper()
		if sum := officetest.MustOf(b.Months(all[0].Ref.Series)).Sum(); sum.Entries != 1 || sum.Struck != 2 {
			t.Errorf("tally = %+v, want 1 entry and 2 struck", sum)
		}
	}
	counts(kept)
	w.Province.UndoMerger(commune)
	counts(w.books())
	w.reads(2026, 11, "1x 2x 3")
	if kept.Strike(ctx, next.chair, all[2].Ref, "sai") == nil {
		t.Error("the former keeper still strikes out")
	}
}

func TestAHandOverNamesUnsignedEntries(t *testing.T) {
	w := online(t)
	e := w.certify(w.copyOf("Học bạ"))[0]
	named := func() (is bool) {
		must(t, w.Store.View(func(tx *store.Tx) error {
			table, _ := w.LifeCycles.Find(store.BookPlace("certify/entries"))
			all, err := table.Merger.Unsettled(tx)
			is = strings.Contains(fmt.Sprintf("%#v", all), "2026, số "+certentry.Digits(e.Ref.Number))
			return err
		}))
		return is
	}
	before := named()
	officetest.MustOf(w.books().Confirm(t.Context(), w.chair, []certentry.Ref{e.Ref}))
	if after := named(); !before || after {
		t.Errorf("named before it is signed: %t; after: %t", before, after)
	}
}

func TestAStrikeComesBackAfterAnOldDisk(t *testing.T) {
	w := online(t)
	kept := w.certify(w.copyOf("Học bạ"))[0]
	w.Province.Report()
	rollBack := w.DiskImage()
	for _, e := range append(w.certify(w.copyOf("Mất")), kept) {
		must(t, w.books().Strike(t.Context(), w.chair, e.Ref, "giả"))
	}
	w.Province.Report()
	rollBack()
	w.Node = w.Province.Offices[commune]
	w.reads(2026, 11, "1")
	w.Province.Report()
	w.reads(2026, 11, "1x")
	if sum := officetest.MustOf(w.books().Months(kept.Ref.Series)).Sum(); sum.Entries != 0 || sum.Struck != 1 {
		t.Errorf("tally = %+v, want 1 struck", sum)
	}
	belowTheLost := certification.GoOn{Series: kept.Ref.Series, Last: 1}
	w.refuses(w.books().GoOn(t.Context(), w.clerk, belowTheLost), certification.RuleNumber, "number 2")
}

func TestARecallComesBackAfterAnOldDisk(t *testing.T) {
	w := online(t)
	e := w.certify(w.copyOf("Học bạ"))[0]
	w.refuses(w.books().Recall(t.Context(), w.chair, e.Ref, "giả"), certification.RuleEntry, "not closed")
	w.Province.Now = w.Province.Now.AddDate(0, 3, 0)
	must(t, w.books().Close(t.Context(), w.chair, e.Ref.Series))
	w.Province.Report()
	rollBack := w.DiskImage()
	if err := w.books().Recall(t.Context(), w.clerk, e.Ref, "giả"); !errors.Is(err, certification.ErrDenied) {
		t.Errorf("a clerk recalls: %v", err)
	}
	must(t, w.books().Recall(t.Context(), w.chair, e.Ref, "giả"))
	w.Province.Report()
	rollBack()
	w.Node = w.Province.Offices[commune]
	for _, want := range []bool{false, true} {
		got := officetest.MustOf(w.books().Entry(t.Context(), w.chair, e.Ref)).Void() != nil
		if got != want {
			t.Errorf("recalled = %v, want %v", got, want)
		}
		w.Province.Report()
	}
	w.reads(2026, 11, "1")
}

func TestAHandOverNamesUnclosedBooksAndDoesNotWaitForThem(t *testing.T) {
	w := online(t)
	e := w.certify(w.copyOf("Học bạ"))[0]
	officetest.MustOf(w.books().Confirm(t.Context(), w.chair, []certentry.Ref{e.Ref}))
	w.Province.Merge(commune, officetest.Successor)
	w.Province.Now = w.Province.Now.AddDate(0, 3, 0)
	inherited := officetest.MustOf(w.successor(officetest.Successor).books().Of(commune))
	if open := officetest.MustOf(inherited.Unclosed()); len(open) > 0 {
		t.Errorf("the keeper is asked to close %v", open)
	}
	before := officetest.MustOf(w.Giver.Remainder())
	must(t, w.books().Close(t.Context(), w.chair, e.Ref.Series))
	after := officetest.MustOf(w.Giver.Remainder())
	if len(before.Reminders) != 1 || len(after.Reminders) != 0 || len(before.Unsettled) != len(after.Unsettled) {
		t.Errorf("before closing the book: %+v; after: %+v", before, after)
	}
}
