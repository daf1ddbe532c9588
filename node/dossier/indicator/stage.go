package indicator

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
)

// Stage is a kind of leg that procedures have in common, so that their times can be added up.
type Stage uint8

// The stages, in the order of a dossier's way. Their names stand in addresses and in keys of words.
const (
	StageEarlier Stage = iota
	StageBetween       // here, to be taken in hand or passed on
	StageCheck
	StagePosting
	StageOthers // other offices, and outside bodies
	StageDecide
	StageApplicant
	StageHalted // a system was down, or the dossier was closed until it was reopened
	Stages      // how many there are
)

var stageNames = [Stages]string{"earlier", "between", "check", "posting", "others", "decide", "applicant", "halted"}

// String is the name of a stage.
func (s Stage) String() string { return stageNames[s] }

// ParseStage is the stage of a name, false for none.
func ParseStage(name string) (Stage, bool) {
	i := slices.Index(stageNames[:], name)
	return Stage(max(i, 0)), i >= 0
}

// Own tells whether the office itself sets the pace of a stage.
func (s Stage) Own() bool { return s == StageBetween || s == StageCheck || s == StageDecide }

// StageOf is the stage of a leg on the route of a procedure.
func StageOf(l Leg, p directory.Procedure) Stage {
	switch l.Party {
	case Earlier:
		return StageEarlier
	case Another, Outside:
		return StageOthers
	case Posting:
		return StagePosting
	case Applicant:
		return StageApplicant
	case System, Closed:
		return StageHalted
	}
	switch i := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == l.Step }); {
	case i < 0:
		return StageBetween
	case p.Route[i].Kind == directory.StepDecide:
		return StageDecide
	}
	return StageCheck
}

// Spending is the working time of one dossier, by stage.
type Spending struct {
	Procedure string
	Times     [Stages]time.Duration
	Late      bool
	Behind    time.Duration // by how much it was late
}

// Spend adds the legs of a dossier up by their stages, each to the minute.
func Spend(legs []Leg, p directory.Procedure) Spending {
	out := Spending{Procedure: p.Code}
	for _, l := range legs {
		out.Times[StageOf(l, p)] += l.Time
	}
	for s, d := range out.Times {
		out.Times[s] = d.Round(time.Minute)
	}
	return out
}

// Quicker replays some dossiers with a quicker stage: none stays there longer than half of those of its procedure did.
// All other stages take as long as they did. It returns the time that is saved, and how many late dossiers would have
// been in time.
func Quicker(all []Spending, s Stage) (saved time.Duration, inTime int) {
	times := map[string][]time.Duration{}
	for _, x := range all {
		times[x.Procedure] = append(times[x.Procedure], x.Times[s])
	}
	for _, of := range times {
		sorting.Sort(of)
	}
	for _, x := range all {
		of := times[x.Procedure]
		less := max(0, x.Times[s]-of[len(of)/2])
		if saved += less; x.Late && less > x.Behind {
			inTime++
		}
	}
	return saved, inTime
}
