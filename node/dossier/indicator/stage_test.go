package indicator

import (
	"testing"
	"time"

	"motcua/directory"
)

func TestStagesAddUpToTheLegs(t *testing.T) {
	l := accepted(t, at("2026-12-01", 8), directory.Limit{Amount: 5, Unit: directory.WorkingDay}, 1)
	for i, what := range []string{"step", "forward", "answer", "ask", "reply"} {
		l.now = at("2026-12-01", 24*[]int{1, 2, 3, 6, 8}[i]+8)
		l.do(what)
	}
	l.now = at("2026-12-11", 8)
	const day = 8 * time.Hour
	want := [Stages]time.Duration{
		StageCheck: day, StageBetween: day, StageOthers: day, StageDecide: 3 * day, StageApplicant: 2 * day,
	}
	if got := Spend(l.legs(), l.plan.Procedure).Times; got != want {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestAQuickerStageIsMeasuredByItsOwnProcedure(t *testing.T) {
	took := func(procedure string, hours, behind time.Duration) Spending {
		x := Spending{Procedure: procedure, Late: behind > 0, Behind: behind * time.Hour}
		x.Times[StageDecide], x.Times[StageCheck] = hours*time.Hour, time.Hour
		return x
	}
	all := []Spending{
		took("birth", 1, 0), took("birth", 2, 0), took("birth", 2, 0), took("birth", 10, 3), took("birth", 5, 4),
		took("land", 100, 0), // slow, but as all of its kind
	}
	if saved, inTime := Quicker(all, StageDecide); saved != 11*time.Hour || inTime != 1 {
		t.Errorf("saves %v and %d dossiers, want 11h and 1", saved, inTime)
	}
	if saved, inTime := Quicker(all, StageCheck); saved != 0 || inTime != 0 {
		t.Errorf("a stage that takes all equally long saves %v and %d dossiers", saved, inTime)
	}
}
