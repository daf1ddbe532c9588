package dashboard

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/history"
	"motcua/cmd/internal/demo/tour"
	"motcua/directory"
)

// The packages tour and history have their tests here, because each program that contains an office is slow to link.

func TestADeputySignsForTheHead(t *testing.T) {
	for part, want := range map[tour.Part]string{tour.Signatory: "KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH", tour.Head: "CHỦ TỊCH"} {
		if got := tour.TitleOf(tour.Playing(part).Name); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestTheSameSeedMakesUpTheSameMatter(t *testing.T) {
	const day = "2026-05-13"
	again, other := history.Samples(1, day), history.Samples(2, day)
	for i, first := range history.Samples(1, day) {
		if !reflect.DeepEqual(first, again[i]) {
			t.Errorf("%s: want the same for one seed", first.Procedure)
		}
		if first.Born == other[i].Born {
			t.Errorf("%s: want another person for another seed", first.Procedure)
		}
	}
}

func TestABusyDirectoryIsAskedAgain(t *testing.T) {
	busy := directory.Errorf("add factor", directory.NoLeader, "no answer in time")
	denied := directory.Errorf("add factor", directory.Denied, "wrong password")
	for name, answers := range map[string][]error{
		"answers at once": {nil},
		"busy once":       {busy, nil},
		"late once":       {context.DeadlineExceeded, nil},
		"stays busy":      slices.Repeat([]error{busy}, demo.RetryAttempts),
		"refuses":         {denied},
	} {
		synctest.Test(t, func(t *testing.T) {
			asked := 0
			err := demo.Retry(t.Context(), func() error {
				if asked == len(answers) {
					t.Fatalf("%s: more than %d requests", name, asked)
				}
				asked++
				return answers[asked-1]
			})

			if asked != len(answers) {
				t.Errorf("%s: requests = %d, want %d", name, asked, len(answers))
			}
			if want := answers[len(answers)-1]; !errors.Is(err, want) {
				t.Errorf("%s: error = %v, want %v", name, err, want)
			}
		})
	}
}

func TestAnInterruptedStartAsksNoMore(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()

	asked := 0
	demo.Retry(ctx, func() error {
		asked++
		return ctx.Err()
	})
	if asked != 1 {
		t.Errorf("requests = %d, want 1", asked)
	}
}
