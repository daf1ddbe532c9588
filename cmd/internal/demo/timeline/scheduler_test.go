package timeline

import (
	"errors"
	"strings"
	"testing"
	"time"

	"motcua/directory"
)

func TestThreadsShareATimeUnlessTheyNeedOneCounterOrToBeAlone(t *testing.T) {
	morning := time.Date(2026, 3, 2, 8, 0, 0, 0, directory.Zone)
	var clock time.Time
	sc := Scheduler{Present: morning.Add(3 * time.Hour), SkipTo: func(to time.Time) { clock = to }}
	threads := []struct {
		minute, want int // -1: never
		Wake
	}{
		{0, 0, Wake{Counter: "A"}}, {5, 5, Wake{Counter: "A"}}, {10, 0, Wake{Counter: "B"}}, {40, 0, Wake{}},
		{41, 5, Wake{}}, {60, 60, Wake{}}, {61, 61, Wake{Alone: true}}, {62, 62, Wake{}}, {181, -1, Wake{}},
	}
	got := make([]int, len(threads))
	for i, x := range threads {
		x.At, got[i] = morning.Add(time.Duration(x.minute)*time.Minute), -1
		sc.Spawn("", func(wait WaitFunc) error {
			err := wait(x.Wake)
			if err == nil {
				got[i] = int(clock.Sub(morning) / time.Minute)
			}
			return err
		})
	}
	if err := sc.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i, x := range threads {
		if got[i] != x.want {
			t.Errorf("the thread of minute %d ran at %d, want %d", x.minute, got[i], x.want)
		}
	}
}

func TestAThreadThatFailsEndsTheOthers(t *testing.T) {
	morning, broken := time.Date(2026, 3, 2, 8, 0, 0, 0, directory.Zone), errors.New("broken")
	sc := Scheduler{Present: morning.AddDate(0, 0, 2), SkipTo: func(time.Time) {}}
	var later error
	sc.Spawn("first", func(wait WaitFunc) error { return errors.Join(wait(Wake{At: morning}), broken) })
	sc.Spawn("later", func(wait WaitFunc) error { later = wait(Wake{At: morning.AddDate(0, 0, 1)}); return later })
	err := sc.Run(t.Context())
	if !errors.Is(err, broken) || !strings.HasPrefix(err.Error(), "first, on 2026-03-02") || later != ErrPresent {
		t.Errorf("run: %v; the later thread: %v", err, later)
	}
}
