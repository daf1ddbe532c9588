package simulator_test

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"motcua/directory"
)

// A turn is one step or check while it runs.
type turn struct {
	*simulation
	*rand.Rand
	name    string
	dice    uint32
	notes   []string
	touched map[directory.OfficeCode]bool
}

func (s *simulation) newTurn(name string, dice uint32) *turn {
	return &turn{
		simulation: s, Rand: rand.New(rand.NewPCG(uint64(dice), 1)), name: name, dice: dice,
		touched: map[directory.OfficeCode]bool{},
	}
}

// say adds to the step's line in the story.
func (t *turn) say(format string, args ...any) {
	t.notes = append(t.notes, fmt.Sprintf(format, args...))
}

// hits notes an office that an upheaval hits. One that names none hits all.
func (t *turn) hits(code directory.OfficeCode) {
	t.touched[code] = true
	t.say("at %s", code)
}

// fail ends the story.
func (t *turn) fail(format string, args ...any) {
	panic(&failure{of: t.name, what: fmt.Sprintf(format, args...)})
}

type passing struct{ why string }

// pass ends a move that cannot be made, or the innermost [turn.try]. A law that passes has failed.
func (t *turn) pass(format string, args ...any) { panic(&passing{fmt.Sprintf(format, args...)}) }

// try tells whether something is done without a pass.
func (t *turn) try(do func()) (done bool) {
	var p *passing
	func() {
		defer catch(&p)
		do()
	}()
	if p != nil {
		t.say("skipped: %s", p.why)
	}
	return p == nil
}

func (t *turn) oneIn(n int) bool { return t.IntN(n) == 0 }

// oneOf chooses among fixed things. It passes if there are none.
func oneOf[T any](t *turn, things ...T) T {
	if len(things) == 0 {
		t.pass("nothing to choose")
	}
	return things[t.IntN(len(things))]
}

// pick chooses among the things of the record that fit, and passes if none does. It takes the one with the highest
// lot, so the choice stays when a shorter story lacks the others.
func pick[T interface{ origin() uint32 }](t *turn, things []T, fits func(T) bool) T {
	salt := t.Uint64()
	lot := func(thing T) int { return int(rand.NewPCG(salt, uint64(thing.origin())).Uint64() >> 33) }
	things = slices.DeleteFunc(slices.Clone(things), func(thing T) bool { return !fits(thing) })
	if len(things) == 0 {
		t.pass("nothing fits")
	}
	return slices.MaxFunc(things, func(a, b T) int { return lot(a) - lot(b) })
}
