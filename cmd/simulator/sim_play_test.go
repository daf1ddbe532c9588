package simulator_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
)

// A failure is a broken law, or a move that went wrong.
type failure struct {
	of   string // the name of the law or move
	what string
}

func (f *failure) Error() string { return f.of + ": " + f.what }

// An outcome is what came of a story.
type outcome struct {
	played  script // up to the failure
	failure *failure
	dump    string // of the offices, at a failure
}

// play founds a province, plays a story in it, mends everything, and checks all laws.
func play(t *testing.T, story script, r *reach) (o outcome) {
	watch := time.AfterFunc(2*realTime, func() { hang(fmt.Sprintf("%s does not end:\n%s", t.Name(), story)) })
	defer watch.Stop()
	inWorld(t, firstDay, func(w *world) {
		s := newSimulation(w)
		defer func() {
			if o.failure != nil {
				o.dump = s.dump()
			}
		}()
		defer catch(&o.failure)
		s.reach = r
		if story.isOrdinary() {
			s.newTurn("founding", story[0].dice).must((*turn).planOrdinaryDays)
		}
		s.must("founding", (*turn).foundProvince)
		for _, st := range story {
			o.played = append(o.played, step{move: st.move, dice: st.dice})
			s.playStep(&o.played[len(o.played)-1])
		}
		s.mendAll()
		s.checkLaws()
		r.noteStory(s)
	})
	return o
}

// catch recovers a panic of one type. Moves end by panics, so that they read as the steps of a person.
func catch[T any](into *T) {
	switch v := recover().(type) {
	case nil:
	case T:
		*into = v
	default:
		panic(v)
	}
}

func (s *simulation) playStep(st *step) {
	m, _ := moveNamed(st.move)
	t := s.newTurn(st.move, st.dice)
	day := time.Now().In(directory.Zone).Format("2006-01-02 15:04")
	defer func() { st.note = fmt.Sprintf("%s %s", day, strings.Join(t.notes, "; ")) }()
	st.passed = !t.try(func() { m.do(t) })
	s.reach.steps++
	if st.passed {
		s.reach.passed++
	} else {
		s.reach.noteMove(t, s.made)
		s.made = append(s.made, t)
	}
	if isUpheaval(st.move) {
		s.must("after "+st.move, (*turn).checkDerived)
	}
	for _, th := range themes() {
		s.newTurn("after a step", st.dice+1).must(th.afterStep)
	}
	time.Sleep(time.Duration(t.IntN(400)) * time.Millisecond) // so the next step may meet a transfer under way
}

func (s *simulation) must(name string, do func(*turn)) { s.newTurn(name, 0).must(do) }

// must does something that may not pass.
func (t *turn) must(do func(*turn)) {
	if do != nil && !t.try(func() { do(t) }) {
		t.fail("%s", t.notes[len(t.notes)-1])
	}
}

func (s *simulation) mendAll() {
	for _, th := range themes() {
		s.must("mending", th.mend)
	}
	s.runJobs()
	s.mended = true
}

func (s *simulation) checkLaws() {
	for _, code := range s.running() {
		s.fatal(s.reach.noteTables(s.node(code)))
		s.fatal(s.reach.noteActions(s.node(code)))
	}
	for _, th := range slices.Backward(themes()) {
		for _, l := range th.laws {
			if s.mended || !l.atRest {
				s.must(l.name, l.check)
			}
		}
	}
}
