package results_test

import (
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/records/destruction"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
	. "motcua/node/testkit/officetest"
)

func (s *disposalStory) holdAt(at directory.OfficeCode, year int, codes ...string) {
	s.Helper()
	o := destruction.Order{Reference: "58/TTr", Year: year, Codes: codes}
	s.must(s.Offices[at].Disposal.Hold(s.Context(), s.Officer(at), o, "a"))
}

func (s *disposalStory) liftAt(at directory.OfficeCode) {
	d := s.Offices[at].Disposal
	for _, o := range MustOf(d.Orders(s.Officer(at))) {
		s.must(d.Lift(s.Context(), s.Officer(at), o.ID, "Đã kết luận"))
	}
}

// merge hands the commune over, and goes on at its successor.
func (s *disposalStory) merge() {
	s.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{Commune: Successor})
	s.HandOver(Commune, Successor)
	for s.Carry() > 0 {
	}
	s.Offices[Successor].Disposal.Offices = s.n.Disposal.Offices
	s.n = s.Offices[Successor]
	s.head = s.Officer(Successor)
	s.admin = s.Admin(Successor)
}

func TestAYearsHoldCountsWhereItsOfficeHadAPart(t *testing.T) {
	for at, held := range map[directory.OfficeCode]bool{Commune: true, District: true, Island: false} {
		s := newStory(t)
		m := s.closed(1)[0]
		s.merge()
		s.Reopen(Commune, s.Now)
		s.on("2029-01-02")
		number := s.approve(s.propose(dossiers))
		s.holdAt(at, 2026)
		s.after(destruction.Wait, number)
		if s.buried(m) == held {
			t.Errorf("under a hold of %s: destroyed = %t", at, held)
		}
		if !held {
			continue
		}
		s.liftAt(at)
		s.after(25*time.Hour, number)
		if due := s.due()[dossiers]; due.Free != 1 {
			t.Errorf("after %s has lifted its hold: %+v", at, due)
		}
	}
}

func TestAnotherOfficesHoldCountsByCode(t *testing.T) {
	s := newStory(t)
	all := s.closed(2)
	s.holdAt(Commune, 0, all[0].Code)
	s.merge()
	s.Reopen(Commune, s.Now)
	s.liftAt(Successor)
	s.on("2029-01-02")
	s.after(destruction.Wait, s.approve(s.propose(dossiers)))
	for i, m := range all {
		if s.buried(m) != (i == 1) {
			t.Errorf("dossier %d: destroyed = %t", i, s.buried(m))
		}
	}
}

func TestRecordsWaitForASilentOfficeThatHadAPart(t *testing.T) {
	s := newStory(t)
	m := s.closed(1)[0]
	s.refusedRows(1)
	s.on("2029-01-02")
	number := s.propose(dossiers)
	s.after(0, number) // an answer from before the approval
	s.Now = s.Now.Add(time.Hour)
	s.approve(number)
	s.Cut[District] = true
	s.Cut[Island] = true
	l := s.after(destruction.Wait, number)
	if s.buried(m) || l.Parts[0].Destroyed != 1 {
		t.Fatalf("want only the refused submission destroyed: %+v", l)
	}
	if got := MustOf(s.n.Disposal.Awaited(l)); !slices.Equal(got, []directory.OfficeCode{District}) {
		t.Errorf("waits for %v, want the district", got)
	}
	s.Cut[District] = false
	if l := s.after(time.Hour, number); l.State() != destruction.Destroyed || !s.buried(m) {
		t.Errorf("after the answer: %+v", l)
	}
}

func TestAHeldCopyStaysUntilItsHoldIsLifted(t *testing.T) {
	s := newStory(t)
	m := s.closed(1)[0]
	s.on("2029-01-02")
	s.after(destruction.Wait, s.approve(s.propose(dossiers)))
	s.n.Erase()
	s.holdAt(District, 2026)
	s.n = s.Offices[District]
	for _, want := range []int{1, 0} {
		s.n.Erase()
		s.n.Erase()
		if _, kept, _ := s.n.Eraser.Deferred(0); kept != want {
			t.Errorf("copies shown as kept = %d, want %d", kept, want)
		}
		if s.buried(m) != (want == 0) {
			t.Errorf("with %d holds: destroyed = %t", want, s.buried(m))
		}
		s.liftAt(District)
	}
	s.gone(m.Mark)
}

const trialBook store.Book[int64] = "trial/times"

func (s *disposalStory) declare(kept lifecycle.Retention) {
	table := lifecycle.Cache(lifecycle.Book(trialBook))
	table.Kept = kept
	s.must(s.n.LifeCycles.Declare("trial", []lifecycle.Table{table}))
}

func TestAYearsHoldFollowsTheBooksOfItsOffice(t *testing.T) {
	s := newStory(t)
	s.holdAt(Commune, 2026)
	s.merge()
	age := func(_ *store.Tx, _ string, at int64) (store.Aged, error) { return store.Aged{At: at}, nil }
	s.declare(lifecycle.Scheduled(retention.Receipts, trialBook.Walk(age)))
	s.must(s.n.Store.Update(t.Context(), func(t *store.Tx) error {
		s.must(trialBook.Put(t, "a", s.Now.UnixMilli()), trialBook.Put(t, "b", s.Now.UnixMilli()))
		return trialBook.Put(t.Inherited(string(Commune)), "a", s.Now.UnixMilli())
	}))
	s.on("2029-01-02")
	if due := s.due()["book-receipts-2026"]; due.Held != 1 || due.Free != 2 {
		t.Errorf("want the inherited entry held, and the own two free: %+v", due)
	}
}

func TestATableHoldsADossier(t *testing.T) {
	s := newStory(t)
	all := s.closed(2)
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	s.declare(lifecycle.Permanent.Holding(lifecycle.CashOpen, func(*store.Tx) (lifecycle.Held, error) {
		return func(r store.Row) (bool, error) { return r.Chain == all[0].Chain, nil }, nil
	}))
	lines := MustOf(s.n.Disposal.Lines(s.head, s.after(destruction.Wait, number), 0))
	if lines[0].Kept != destruction.CashOpen || !lines[1].Destroyed {
		t.Errorf("want the first kept for its cash, and the second destroyed: %+v", lines)
	}
}

func TestAnOfficeTellsNoHoldsUntilTheyAreBack(t *testing.T) {
	s := newStory(t)
	m := s.closed(1)[0]
	s.on("2029-01-02")
	number := s.approve(s.propose(dossiers))
	rollBack := s.Offices[District].DiskImage()
	s.holdAt(District, 2026)
	s.Report()
	rollBack()
	s.after(destruction.Wait, number)
	if s.buried(m) {
		t.Fatal("destroyed on the word of an old disk")
	}
	s.Report()
	if line := MustOf(s.n.Disposal.Lines(s.head, s.after(time.Hour, number), 0))[0]; line.Kept != destruction.Ordered {
		t.Errorf("once the hold is back: %+v", line)
	}
}
