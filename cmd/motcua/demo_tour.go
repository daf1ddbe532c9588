package main

import (
	"context"
	"fmt"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/tour"
	"motcua/cmd/internal/tour/dashboard"
	"motcua/cmd/province"
	"motcua/directory/khanhhoa"
)

func runTour(ctx context.Context, std cli.Stdio, o province.Options, seed uint64) error {
	if o.State == khanhhoa.ThreeTiers {
		return cli.Usagef("demo: the tour shows the %s data set; leave --state out", khanhhoa.TwoTiers)
	}
	begun := time.Now()
	t, err := tour.Start(ctx, tour.Options{
		Dir: o.Dir, Port: o.Port, Phones: o.Phones, Seed: seed, Version: version(), Progress: std.Out,
	})
	if err != nil {
		return err
	}
	defer t.Close()
	page, err := dashboard.Start(t)
	if err != nil {
		return err
	}
	defer page.Close()
	fmt.Fprintf(std.Out, "Khánh Hòa is ready (%.1f s). Stop it with Ctrl-C. Open in your browser:\n\n  %s\n",
		time.Since(begun).Seconds(), page.URL)
	err = t.Serve(ctx)
	fmt.Fprintln(std.Out, "\nstopping …")
	return err
}
