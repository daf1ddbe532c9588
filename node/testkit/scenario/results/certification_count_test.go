package results_test

import (
	"fmt"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/testkit/officetest"
)

func TestACountEqualsTheLinesBehindIt(t *testing.T) {
	w := newWard(t).open(certentry.Copies, 0)
	for _, day := range []directory.Date{"2026-11-25", "2026-11-30", "2026-12-14", "2026-12-15", "2027-01-04"} {
		w.goTo(day)
		wrong := w.certify(w.copyOf("Học bạ"), w.copyOf("Học ba"))[1]
		must(t, w.books().Strike(t.Context(), w.clerk, wrong.Ref, "sai"))
	}
	for period, want := range map[directory.Period]string{
		{From: "2026-01-01", To: "2026-12-31"}: "1 3 5 7", {From: "2026-11-26", To: "2026-12-14"}: "3 5",
		{From: "2026-12-15", To: "2027-01-31"}: "7 1", {From: "2026-12-01", To: "2026-12-13"}: "",
	} {
		parts := officetest.MustOf(w.books().Count(certentry.Copies, period))
		var got []string
		for skip := range 6 {
			for _, e := range officetest.MustOf(w.books().Counted(w.clerk, certentry.Copies, parts, skip, 1)) {
				got = append(got, fmt.Sprint(e.Ref.Number))
			}
		}
		n, sum := uint32(len(got)), parts.Sum()
		if strings.Join(got, " ") != want || sum.Entries != n || sum.Struck != n || sum.Copies != 2*uint64(n) {
			t.Errorf("%v counts %+v and lists %q, want %q", period, sum, got, want)
		}
	}
}

func TestACountSaysWhenItsBookWasOnPaperOrLost(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 7430).open(certentry.Signatures, 0), t.Context()
	w.goTo("2026-12-01")
	series := w.certify(w.copyOf("Học bạ"))[0].Ref.Series
	seen := w.putBack(2)
	w.goTo("2026-12-03")
	must(t, w.books().Witness(ctx, w.clerk, seen),
		w.books().GoOn(ctx, w.clerk, certification.GoOn{Series: series, Last: 7433}),
		w.books().GoOn(ctx, w.clerk, certification.GoOn{Series: w.books().Current(certentry.Signatures)}))
	w.goTo("2026-12-10")
	for _, c := range []struct {
		book     certentry.Book
		from, to directory.Date
		want     string
	}{
		{certentry.Copies, "2026-01-01", "2026-12-31", "paper 2026-01-01 2026-11-25;lost 2026-12-01 2026-12-03;"},
		{certentry.Copies, "2026-01-01", "2026-06-30", "paper 2026-01-01 2026-06-30;"},
		{certentry.Copies, "2026-12-04", "2026-12-31", ""},
		{certentry.Signatures, "2025-12-15", "2026-12-14", "paper 2025-12-15 2025-12-31;"},
		{certentry.Translations, "2026-12-01", "2026-12-31", "paper 2026-12-01 2026-12-10;"},
	} {
		got := ""
		for _, g := range officetest.MustOf(w.books().Gaps(c.book, directory.Period{From: c.from, To: c.to})) {
			got += fmt.Sprintf("%s %s %s;", g.Run.Cause, g.From, g.To)
		}
		if got != c.want {
			t.Errorf("%v: got %q", c, got)
		}
	}
}

func TestServingACertificationEntersIt(t *testing.T) {
	w := newWard(t)
	received := func() dossier.State {
		v := w.visit(w.copyOf(""))
		v.Certifies, v.Done, v.Intake.Subject = nil, false, "Học bạ"
		return officetest.MustOf(w.try(v))
	}
	serve := func(s dossier.State, note string) error {
		return w.Acts.Record(t.Context(), w.clerk, action.Served, s.Chain, note, s.Code+note)
	}
	must(t, serve(received(), "")) // the book is on paper
	w.open(certentry.Copies, 10)
	s := received()
	w.refuses(serve(s, "số 20"), certification.RuleNumber, "next number is 11")
	must(t, serve(s, "chị Lan ký"), serve(s, "chị Lan ký"), serve(received(), "số 12"))
	w.reads(2026, 11, "1-10:paper 11 12")
	chain, s, _ := w.Ledger.ChainHere(s.Chain)
	e := officetest.MustOf(w.books().CaseOf(s.Chain)).Entries[0]
	note := dossier.FactsOf(chain[len(chain)-1].Event).Note
	if !s.Served || e.Paper != "Học bạ" || e.Fee != 4000 || !strings.HasPrefix(note, "Số chứng thực 11 ") ||
		!strings.HasSuffix(note, "; chị Lan ký") {
		t.Errorf("%q: %+v", note, e)
	}
	if sum := officetest.MustOf(w.books().Months(e.Ref.Series)).Sum(); sum.Uncounted != 2 {
		t.Errorf("nobody has said how many copies were made: %+v", sum)
	}

	s, specialist := received(), w.staff("hoa", directory.Specialist)
	must(t, w.books().EnterFor(t.Context(), specialist, s.Chain, []certentry.Entry{w.copyOf("Học bạ")}, ""), serve(s, ""))
	w.reads(2026, 11, "1-10:paper 11 12 13")
}

func TestADiskThatWasPutBackGivesNoCodeOrReceiptAgain(t *testing.T) {
	w, ctx := newWard(t).open(certentry.Copies, 0), t.Context()
	series := w.certify(w.copyOf("Học bạ"))[0].Ref.Series
	seen := w.putBack(1)
	must(t, w.books().Witness(ctx, w.clerk, seen),
		w.books().GoOn(ctx, w.clerk, certification.GoOn{Series: series, Last: 2}))
	if e := w.certify(w.copyOf("Học bạ"))[0]; strings.HasSuffix(e.Code, "-0002") || strings.HasSuffix(e.Receipt, "002") {
		t.Errorf("the lost visit had %s and %s", e.Code, e.Receipt)
	}
}
