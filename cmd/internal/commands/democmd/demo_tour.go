package democmd

import (
	"context"
	"fmt"
	"runtime/debug"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/tour"
	"motcua/cmd/internal/demo/tour/dashboard"
	"motcua/cmd/internal/version"
	"motcua/directory/catalogue/khanhhoa"
)

func runTour(ctx context.Context, std cli.Stdio, o demo.Options, seed uint64) error {
	if o.State == khanhhoa.ThreeTiers {
		return cli.Usagef("demo: the tour shows the %s data set; leave --state out", khanhhoa.TwoTiers)
	}

	// Scripts wait for the words of the last line, or for its address. The first line must have neither.
	var page *dashboard.Dashboard
	invite := func() { fmt.Fprintf(std.Out, "The tour is starting. Follow it in your browser: %s\n", page.EarlyURL) }

	begun := time.Now()
	t, err := tour.Open(tour.Options{
		Dir: o.Dir, Port: o.Port, Phones: o.Phones, Seed: seed, Version: version.Line(), Progress: std.Out, Begun: invite,
	})
	if err != nil {
		return err
	}
	page, err = dashboard.Start(t)
	if err != nil {
		return err
	}

	if err := startWithinLimit(ctx, t); err != nil {
		page.ShowFailure(ctx)
		page.Close()
		return err
	}
	defer t.Close()
	defer page.Close()

	fmt.Fprintf(std.Out, "Khánh Hòa is ready (%.1f s). Stop it with Ctrl-C. Open in your browser:\n\n  %s\n",
		time.Since(begun).Seconds(), page.URL)
	err = t.Serve(ctx)
	fmt.Fprintln(std.Out, "\nstopping …")
	return err
}

// startingMemory limits Go's memory while the tour starts, in bytes. Less than half of it is live.
const startingMemory = 720 << 20

// startWithinLimit collects garbage only when memory nears a limit. That bounds the peak, and needs few collections.
func startWithinLimit(ctx context.Context, t *tour.Tour) error {
	before := debug.SetMemoryLimit(-1)
	debug.SetMemoryLimit(min(before, startingMemory))
	defer debug.SetMemoryLimit(before)
	defer debug.SetGCPercent(debug.SetGCPercent(-1))

	return t.Start(ctx)
}
