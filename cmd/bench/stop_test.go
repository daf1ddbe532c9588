package bench

import (
	"context"
	"errors"
	"os"
	"testing"
	"testing/fstest"

	"motcua/directory/directorytest/populate"
)

func TestNoStepBeginsAfterAStop(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	steps := 0
	step := func(context.Context) error {
		steps++
		stop()
		return nil
	}

	if err := inOrder(ctx, step, step); !errors.Is(err, context.Canceled) {
		t.Errorf("error = %v, want that of the context", err)
	}
	if steps != 1 {
		t.Errorf("steps = %d, want 1", steps)
	}
}

func TestLongWorkHeedsAStop(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	f := &fleet{servers: []*machine{{}}}
	f.servers[0].Dir = t.TempDir()

	for work, err := range map[string]error{
		"filling a directory": f.plant(ctx, populate.Size{Accounts: 1}),
		"copying a folder":    os.CopyFS(t.TempDir(), stoppableFS{ctx, fstest.MapFS{"table": {}}}),
		"emitting a figure":   untilStopped(ctx, func(Measure) error { return nil })(Measure{}),
	} {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%s: error = %v, want that of the context", work, err)
		}
	}
}
