package results_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/records/destruction"
	. "motcua/node/testkit/officetest"
)

func TestDestructionWaitsUntilHoldsAreBack(t *testing.T) {
	s := newStory(t)
	all := s.closed(2)
	freed, held := all[0], all[1]
	s.on("2029-01-02")
	number := s.propose(dossiers)
	rollBack := s.n.DiskImage()
	s.must(s.n.Disposal.Hold(t.Context(), s.head, destruction.Order{Reference: "1", Codes: []string{freed.Code}}, "a"))
	s.must(s.n.Disposal.Lift(t.Context(), s.head, MustOf(s.n.Disposal.Orders(s.head))[0].ID, "Đã xong"))
	s.must(s.n.Disposal.Hold(t.Context(), s.head, destruction.Order{Reference: "2", Codes: []string{held.Code}}, "b"))
	s.Report()
	rollBack()
	s.after(destruction.Wait, s.approve(number))
	if s.buried(freed) || s.buried(held) {
		t.Fatal("destroyed before the holds are back")
	}
	s.Report()
	s.after(0, number)
	if !s.buried(freed) {
		t.Error("a lifted hold is in force again")
	}
	if s.buried(held) {
		t.Error("a held dossier is destroyed")
	}
}

func TestAnInheritedHoldComesBack(t *testing.T) {
	s := newStory(t)
	s.closed(2)
	s.must(s.n.Disposal.Hold(t.Context(), s.head, destruction.Order{Reference: "58/TTr", Year: 2026}, "a"))
	s.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{Commune: Successor})
	heir := s.Offices[Successor]
	rollBack := heir.DiskImage()
	s.HandOver(Commune, Successor)
	for s.Carry() > 0 {
	}
	s.Report()
	rollBack()
	if got := MustOf(heir.Disposal.Orders(s.Officer(Successor))); len(got) != 0 {
		t.Fatalf("the old disk has %+v", got)
	}
	s.Report()
	got := MustOf(heir.Disposal.Orders(s.Officer(Successor)))
	slices.SortFunc(got, func(a, b destruction.Order) int { return a.Year - b.Year })
	if len(got) != 2 || len(got[0].Codes) != 2 || got[1].Scope() != Commune {
		t.Errorf("orders = %+v, want one with two dossiers, and one for the commune's books", got)
	}
}

func TestAYearsHoldReachesEverySuccessorAndStaysLifted(t *testing.T) {
	s := newStory(t)
	s.holdAt(Commune, 2026)
	s.Merge(Commune, Successor, Island)
	s.liftAt(Island)
	s.holdAt(Commune, 2025)
	s.FinishHandOvers()
	got := MustOf(s.Offices[Island].Disposal.Orders(s.Officer(Island)))
	if len(got) != 2 || got[0].Year != 2025 || got[1].Holds() {
		t.Errorf("orders = %+v, want 2025 in force and 2026 lifted", got)
	}
}

func TestAReopenedOfficeHoldsWhatItHandedOver(t *testing.T) {
	s := newStory(t)
	all := s.closed(2)
	s.merge()
	s.Reopen(Commune, s.Now)
	s.holdAt(Commune, 0, all[0].Code)
	s.on("2029-01-02")
	s.after(destruction.Wait, s.approve(s.propose(dossiers)))
	for i, m := range all {
		if s.buried(m) != (i == 1) {
			t.Errorf("dossier %d: destroyed = %t", i, s.buried(m))
		}
	}
}
