package stall

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/deadline"
)

const portal, commune, district = "H32.22736", "H32.22327", "H32.568"

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// world is what simulated dossiers share. Minutes has the end of each working minute, and is the tests' own way to
// count: two hours later is 120 places on.
type world struct {
	ladder     Ladder
	plan       dossier.Plan
	submission signed.Record
	minutes    []int64
}

func newWorld(t *testing.T) *world {
	sessions := []directory.Session{{From: 420, To: 690}, {From: 810, To: 1020}}
	w := &world{ladder: Ladder{Days: must(deadline.New(directory.Calendar{Version: 1, Sessions: sessions}))}}
	if json.Unmarshal(Builtin(), &w.ladder.Hours) != nil || Lint(Builtin(), catalogue.Tables{}) != nil {
		t.Fatal("the built-in hours cannot be read")
	}
	for day := directory.Date("2026-12-01"); day < "2027-07-01"; day = day.AddDays(1) {
		working := w.ladder.Days.Working(day)
		for _, s := range sessions {
			for m := s.From + 1; m <= s.To && working; m++ {
				w.minutes = append(w.minutes, day.Time().Add(time.Duration(m)*time.Minute).UnixMilli())
			}
		}
	}
	p := directory.Procedure{Code: "1.001776", Version: 1, Route: []directory.Step{
		{ID: "check", Kind: directory.StepCheck, Budget: 2},
		{ID: "appraise", Kind: directory.StepCheck, Level: "district", Budget: 5},
		{ID: "decide", Kind: directory.StepDecide}, {ID: "hand", Kind: directory.StepReturn},
	}}
	w.plan = must(dossier.NewPlan(p, commune, func(directory.LevelID) (string, error) { return district, nil }))
	w.submission = must(dossier.SignSubmission(must(signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize))),
		dossier.Submission{
			Version: 1, Code: dossier.SubmissionCode([8]byte{1}), Procedure: p.Code, ProcVersion: 1, Office: commune,
			Portal: portal, At: w.minutes[0], Lang: "vi", Answers: []byte(`{}`), Applicant: dossier.Applicant{Name: "Ánh"},
		}))
	return w
}

// life is one dossier. Its times are places in world.minutes.
type life struct {
	*world
	now, filed, due, partDue int
	root, child              dossier.State
	delivered                bool
}

func (l *life) by(office string) dossier.Act {
	all := []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory}
	return dossier.Act{At: l.minutes[l.now], Account: "o", Name: "Bình", Roles: all, Office: office}
}

// add folds an event without signing it.
func (l *life) add(e dossier.Event, err error) {
	s := &l.root
	if must(e, err).Office == district {
		s = &l.child
	}
	*s = must(dossier.Apply(*s, dossier.Signed{Event: e, Record: signed.Record{Body: must(cbor.Marshal(e))}}))
}

// point is where a dossier can fall silent: who is to act, in how many minutes, and what that office would do.
type point struct {
	office string
	kind   Kind
	within int // 0: until the dossier is due
	next   func(*life)
}

var points = []point{
	{commune, Unaccepted, 480, func(l *life) {
		l.due = l.now + 10*480
		in := dossier.Acceptance{Code: dossier.NewCode(commune, "2026-12-01", 1), Due: l.minutes[l.due] / 1000, Calendar: 1}
		l.add(dossier.Accept(l.root, l.submission, l.plan, l.by(commune), in))
	}},
	{commune, Unfinished, 240, func(l *life) {
		l.add(dossier.Record(action.StepDone, l.root, l.plan, l.by(commune),
			""))
	}},
	{commune, Unsent, 240, func(l *life) {
		l.partDue = l.now + 3*480
		l.add(dossier.Forward(l.root, l.plan, l.by(commune), "", l.minutes[l.partDue]/1000))
	}},
	{district, Unreceived, 240, func(l *life) { l.add(dossier.Receive(l.root, l.root.Children[0].ID, l.by(district))) }},
	{district, Unfinished, 600, func(l *life) {
		l.add(dossier.Record(action.StepDone, l.child, l.plan, l.by(district), ""))
	}},
	{district, Unsent, 240, func(l *life) {
		l.add(dossier.Record(action.Reported, l.child, l.plan, l.by(district), ""))
		l.add(dossier.Note(l.root, l.child, l.plan, dossier.Act{At: l.minutes[l.now], Office: commune}))
	}},
	{commune, Unfinished, 0, nil},
}

// waits are those that an office sees.
func (l *life) waits(office string) []Stall {
	delivered := func(digest.Digest) bool { return l.delivered }
	switch asked, open := l.root.Open(); {
	case l.root.Length == 0 && office != district:
		return []Stall{l.ladder.OfSubmission(l.submission.ID(), commune, l.minutes[l.filed])}
	case office == commune:
		return l.ladder.OfChain(l.root, l.plan, delivered)
	case office == portal || !open:
		return nil
	case l.child.Length == 0:
		return []Stall{l.ladder.OfRequest(asked.ID, district, asked.At)}
	}
	return l.ladder.OfChain(l.child, l.plan, delivered)
}

// sweeps climbs the waits of some offices one second after each of some minutes, and returns the cases.
func (l *life) sweeps(offices []string, minutes ...int) (all []Case) {
	for _, office := range offices {
		for _, s := range l.waits(office) {
			c := Case{Stall: s, By: office, Above: "H32"}
			for _, m := range minutes {
				c = c.Climb(l.minutes[m] + 1000)
			}
			if c.Level() != Nobody {
				all = append(all, c)
			}
		}
	}
	return all
}

// TestEverySilenceIsRaisedInTimeAndOnce lets dossiers go in time up to some point, where the office falls silent.
// Where another office waits for it, half of the silent ones have no working node either.
func TestEverySilenceIsRaisedInTimeAndOnce(t *testing.T) {
	n := 2100
	if testenv.Long() {
		n = 100_000
	}
	w, r := newWorld(t), rand.New(rand.NewPCG(1, 7))
	for i := range n {
		l := &life{world: w, filed: r.IntN(100 * 480), delivered: true}
		offices, silent := []string{portal, commune, district}, points[i%len(points)]
		l.now = l.filed
		for _, p := range points[:i%len(points)] {
			l.now += 1 + r.IntN(p.within-1)
			if early := l.sweeps(offices, l.now); early != nil {
				t.Fatalf("dossier %d is in time, and was raised: %+v", i, early)
			}
			p.next(l)
		}
		due, kind := l.now+silent.within, silent.kind
		if silent.within == 0 {
			due = l.due
		}
		if (silent.office == district || kind == Unaccepted) && r.IntN(2) == 0 {
			offices = slices.DeleteFunc(offices, func(o string) bool { return o == silent.office })
			if l.delivered = kind != Unreceived; l.delivered && kind != Unaccepted {
				due, kind = l.partDue, Unanswered
			}
		}
		got := Merge(l.sweeps(offices, due-1, due, due+1, due+239, due+240, due+719, due+720, due+721, due+5000))
		want := Moments{w.minutes[due] + 1000, w.minutes[due+240] + 1000, w.minutes[due+720] + 1000}
		if len(got) != 1 || got[0].Raised != want || got[0].Stall.Kind != kind || got[0].Stall.Office != silent.office {
			t.Fatalf("dossier %d: %+v, want %s of %s at %v", i, got, kind, silent.office, want)
		}
	}
}

func TestAPauseMovesAWaitAndKeepsItsIdentity(t *testing.T) {
	l := &life{world: newWorld(t)}
	points[0].next(l)
	before := l.waits(commune)[0]
	l.root.Pause.Ask = l.root.Head
	if got := l.waits(commune); got != nil {
		t.Errorf("the applicant has it: %+v", got)
	}
	l.root.Pause, l.root.Stood = dossier.Pause{}, []dossier.Stretch{{From: l.minutes[100], To: l.minutes[1100]}}
	if after := l.waits(commune)[0]; after.ID() != before.ID() || after.Due[Officer] != l.minutes[1240] {
		t.Errorf("%+v, before %+v", after, before)
	}
}

func TestAPostingIsNotRaisedWhileItLasts(t *testing.T) {
	l := &life{world: newWorld(t)}
	l.plan.Procedure.Route[0].Name.VI = "Niêm yết 15 ngày"
	points[0].next(l)
	got := time.UnixMilli(l.waits(commune)[0].Due[Officer])
	if want := directory.Date("2026-12-17").Time().Add(11 * time.Hour); !got.Equal(want) {
		t.Errorf("due at %v, want %v", got, want)
	}
}
