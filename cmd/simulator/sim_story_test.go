package simulator_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
)

// A script is the steps of a story. It is drawn before the run, and each step has its own dice, so any step can be
// left out. As text it has a line for each step: "certify 4711 # what came of it". An ordinary story begins with
// the step [ordinaryDays], which must stay.
type script []step

type step struct {
	move string
	dice uint32

	passed bool // it found nothing to do, or was refused
	note   string
}

// Of a hundred steps, so many are upheavals and nights. The rest are actions.
const upheavalShare, nightShare = 9, 3

// drawScript makes a story of upheavals. Each seed switches off a part of the moves, so that the others meet often.
// This is swarm testing: Groce and others, ISSTA 2012.
func drawScript(seed uint64, steps int) (s script) {
	dice := rand.New(rand.NewPCG(seed, 0))
	actions, upheavals := allMoves()
	actions, upheavals = switchedOn(dice, actions), switchedOn(dice, upheavals)
	for i := range steps {
		var name string
		switch n := dice.IntN(100); {
		case n >= upheavalShare+nightShare || i < steps/10: // an upheaval needs work to shake
			name = drawMove(dice, actions)
		case n < upheavalShare:
			name = drawMove(dice, upheavals)
		default:
			name = nextDay
		}
		s = append(s, step{move: name, dice: dice.Uint32()})
	}
	return s
}

func allMoves() (actions, upheavals []move) {
	for _, th := range themes() {
		actions = append(actions, th.actions...)
		upheavals = append(upheavals, th.upheavals...)
	}
	return actions, upheavals
}

// everyMove lists the moves of both kinds of story.
func everyMove() []move { return append(slices.Concat(allMoves()), ordinaryMoves()...) }

func moveNamed(name string) (move, bool) {
	for _, m := range everyMove() {
		if m.name == name {
			return m, true
		}
	}
	return move{}, false
}

// switchedOn keeps between a third and all of the moves.
func switchedOn(dice *rand.Rand, moves []move) []move {
	share := (1 + 2*dice.Float64()) / 3
	return slices.DeleteFunc(moves, func(m move) bool { return dice.Float64() > share && !m.basic })
}

func drawMove(dice *rand.Rand, moves []move) string {
	var lots []string
	for _, m := range moves {
		lots = append(lots, slices.Repeat([]string{m.name}, m.weight)...)
	}
	return lots[dice.IntN(len(lots))]
}

func (s script) String() string {
	var b strings.Builder
	for _, st := range s {
		fmt.Fprintf(&b, "%-22s %10d  # %s\n", st.move, st.dice, st.note)
	}
	return b.String()
}

func readScript(file string) (s script, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		var st step
		if _, err := fmt.Sscan(line, &st.move, &st.dice); err != nil {
			return nil, fmt.Errorf("%s: %q is not a move and its dice: %w", file, line, err)
		}
		if _, ok := moveNamed(st.move); !ok {
			return nil, fmt.Errorf("%s: there is no move %q", file, st.move)
		}
		s = append(s, st)
	}
	return s, nil
}
