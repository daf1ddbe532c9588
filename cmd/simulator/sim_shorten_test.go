package simulator_test

import (
	"fmt"
	"slices"
	"testing"
)

// shorten looks for a shorter story that fails in the same way, in at most so many replays. It leaves out the steps
// that passed, then ever smaller pieces: delta debugging, Zeller and Hildebrandt, 2002.
func shorten(best outcome, replays int, replay func(script) outcome) outcome {
	stillFails := func(s script) bool {
		if replays == 0 || s.isOrdinary() != best.played.isOrdinary() {
			return false
		}
		replays--
		o := replay(s)
		if o.failure == nil || o.failure.of != best.failure.of {
			return false
		}
		best = o
		return true
	}
	stillFails(slices.DeleteFunc(slices.Clone(best.played), func(st step) bool { return st.passed }))
	for size := len(best.played) / 2; size > 0; size /= 2 {
		for from := 0; from < len(best.played); {
			to := min(from+size, len(best.played))
			if !stillFails(slices.Concat(best.played[:from], best.played[to:])) {
				from = to
			}
		}
	}
	return best
}

func TestAShortenedStoryStaysOrdinary(t *testing.T) {
	replay := func(s script) outcome { return outcome{played: s, failure: &failure{of: "a law"}} }
	got := shorten(replay(drawOrdinaryScript(1, 40)), 60, replay).played
	if len(got) != 1 || !got.isOrdinary() {
		t.Errorf("the story is\n%swant only its first line", got)
	}
}

func TestAStoryIsShortenedToItsCause(t *testing.T) {
	story := drawScript(1, 160)
	cause := script{story[20], story[90], story[141]}
	replays := 0
	replay := func(s script) outcome {
		replays++
		missing := slices.IndexFunc(cause, func(st step) bool { return !slices.Contains(s, st) })
		if missing == 0 {
			return outcome{played: s}
		}
		return outcome{played: s, failure: &failure{of: fmt.Sprint("law ", missing)}}
	}
	whole := replay(story)
	if got := shorten(whole, 60, replay); !slices.Equal(got.played, cause) {
		t.Errorf("after %d replays the story is\n%swant\n%s", replays, got.played, cause)
	}
	replays = 0
	if got := shorten(whole, 5, replay); replays != 5 || got.failure.of != whole.failure.of {
		t.Errorf("with 5 replays allowed, %d were made, and the failure is %v", replays, got.failure)
	}
}
