package results_test

import (
	"bytes"
	"maps"
	"math"
	"reflect"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/casework/team"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/payment/reconcile"
	"motcua/node/records/destruction"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/numbering"
	. "motcua/node/testkit/officetest"
)

// destroyBooks lists all books that are due, and carries the list out.
func (s *disposalStory) destroyBooks() destruction.List {
	due := s.due()
	maps.DeleteFunc(due, func(_ string, d destruction.Due) bool { return d.Book == "" || d.Free == 0 })
	l := s.after(destruction.Wait, s.approve(s.propose(slices.Collect(maps.Keys(due))...)))
	for _, p := range l.Parts {
		if p.Destroyed != p.Listed {
			s.Errorf("%s: %d listed, %d destroyed", p.Name(), p.Listed, p.Destroyed)
		}
	}
	return l
}

func (s *disposalStory) gone(words ...string) {
	s.Helper()
	s.n.Erase()
	remains := bytes.ToLower(s.n.Remains())
	for _, w := range words {
		if bytes.Contains(remains, bytes.ToLower([]byte(w))) {
			s.Errorf("%q can still be read in the database's files", w)
		}
	}
}

func TestLogsEndByTheirYearButNotThoseOfAHeldDossier(t *testing.T) {
	s := newStory(t)
	all := s.closed(2)
	free, held := all[0], all[1]
	write := func(m Marked, looks int, name string) {
		s.must(s.n.Store.Update(t.Context(), func(tx *store.Tx) error {
			at := s.Now.UnixMilli()
			for i := range int64(looks) {
				s.must(tx.PutLook(overview.Look{Chain: m.Chain, At: at + i, Account: "a", Name: name}))
			}
			s.must(tx.Notices().Put(store.Notice{Chain: m.Chain, Channel: uint8(looks), At: at, State: store.NoticeLate}))
			return team.Write(tx, m.Chain, team.Entry{At: at, Text: name})
		}))
	}
	write(free, 1200, "Oldlooker") // more than one commit reads
	write(held, 1, "Heldlooker")
	s.must(s.n.Disposal.Hold(t.Context(), s.head, destruction.Order{Reference: "58/TTr", Codes: []string{held.Code}},
		"a"))
	s.on("2027-01-01")
	s.must(s.n.Store.Update(t.Context(), func(tx *store.Tx) error {
		return tx.PutLook(overview.Look{Chain: free.Chain, At: s.Now.UnixMilli(), Account: "a", Name: "Later"})
	}))
	s.on("2029-01-02")
	if l := s.destroyBooks(); len(l.Parts) != 3 {
		t.Errorf("looks, notices and journals are not all listed: %+v", l.Parts)
	}
	s.must(s.n.Store.View(func(tx *store.Tx) error {
		left, kept := MustOf(tx.Looks(free.Chain, math.MaxInt)), MustOf(tx.Looks(held.Chain, math.MaxInt))
		if len(left) != 1 || left[0].Name != "Later" || len(kept) == 0 || len(MustOf(tx.Notices().Of(free.Chain, 9))) != 0 {
			t.Errorf("%d looks are left, and %d of the held dossier", len(left), len(kept))
		}
		return nil
	}))
	if journal := MustOf(s.n.Team.Open(t.Context(), s.head, held.Chain)).Journal; len(journal) == 0 || s.buried(free) {
		t.Error("the held dossier's journal is gone, or the other dossier is")
	}
	s.gone("Oldlooker")
}

func TestClosedComplaintsEndAndTheirCountStays(t *testing.T) {
	s := newStory(t)
	code := s.complain(Commune, Commune, "")
	s.answer(Commune, code)
	MustOf(s.n.Complaints.Print(t.Context(), MustOf(s.n.Complaints.AtDesk(s.head, code)), 0))
	s.on("2029-01-02")
	before := MustOf(s.n.Complaints.Count("2026-01-01", "2026-12-31"))
	s.destroyBooks()
	after := MustOf(s.n.Complaints.Count("2026-01-01", "2026-12-31"))
	if before.Good != 1 || !reflect.DeepEqual(before, after) {
		t.Errorf("counted %+v, and then %+v", before, after)
	}
	if _, _, err := s.n.Complaints.Find(t.Context(), code); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("found: %v", err)
	}
	s.gone("Secretgrievance", "0901234567", code)

	s.complain(Commune, Commune, "")
	s.on("2040-01-02")
	if due := s.due()["book-complaints-2029"]; due.Free != 0 || due.Held != 1 {
		t.Errorf("an open complaint: %+v", due)
	}
}

func TestBooksEndAndTheirNumbersStay(t *testing.T) {
	s := newStory(t)
	ctx, books := t.Context(), s.Certifying().Certification
	s.n.ConnectSigner()
	entry := s.n.CertifiesCopies("Secretdiploma")
	MustOf(books.Confirm(ctx, s.head, []certentry.Ref{entry.Ref}))
	s.must(s.n.Reporter.Work(ctx), s.n.Reporter.ReportNow(ctx, s.head))
	day := directory.DateOf(s.Now)
	for _, r := range MustOf(s.n.Reporter.Reports(s.head, day)) {
		s.must(s.n.Reporter.Settle(ctx, s.head, r.Name(), "Nộp tay"))
	}
	receipts, _, err := s.n.Receipts.OfDay(s.head, day)
	s.must(err)
	register := s.n.Results.Outgoing
	number := MustOf(register.Number(ctx, outgoing.Document{Title: "Quyết định", Recipient: "Secretrecipient"}))
	s.must(s.n.Store.Update(ctx, number.Write))
	settled := reconcile.Notice{Source: "1", ID: "1", Text: "Secretpayer"}
	s.credit(settled)
	s.credit(reconcile.Notice{ID: "2", Text: "Nobody knows what for"})
	s.must(s.n.Credits.Settle(ctx, s.head, settled.Name(), "Đã hoàn"))
	months := MustOf(books.Months(entry.Ref.Series))

	s.on("2029-01-02")
	s.must(s.n.Till.Books("").Clear(ctx, s.head, day, "Sổ quỹ"))
	due := s.due()
	for _, name := range []string{"certification", "receipts", "outgoing", "credits"} {
		if due["book-"+name+"-2026"].Free == 0 {
			t.Errorf("%s is not due: %+v", name, due)
		}
	}
	s.destroyBooks()
	if _, err := s.n.Receipts.LookUp(receipts[0].Lookup); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("the receipt: %v", err)
	}
	if !reflect.DeepEqual(months, MustOf(books.Months(entry.Ref.Series))) {
		t.Error("the months' tallies have changed")
	}
	if open := MustOf(s.n.Credits.Unbooked(s.head)); len(open) != 1 || !open[0].Open() {
		t.Errorf("the open credit is gone: %+v", open)
	}
	lines := MustOf(register.Lines(s.head, numbering.SeriesOn(day, number.Kind)))
	if len(lines) != 1 || lines[0].Run != (numbering.Run{First: 1, Last: 1, Cause: numbering.Destroyed}) {
		t.Errorf("the register: %+v", lines)
	}
	for _, number.Typed = range []bool{false, true} {
		if s.n.Store.Update(ctx, number.Write) == nil {
			t.Errorf("the number was given again; typed %t", number.Typed)
		}
	}
	s.gone("Secretrecipient", "Secretpayer", receipts[0].Lookup)
	s.after(destruction.Wait, s.approve(s.propose(dossiers)))
	s.gone("Secretdiploma", "056150000123")
}
