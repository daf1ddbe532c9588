package main

import (
	"context"
	"fmt"
	"os"

	"motcua/cmd/bench"
)

func benchBridgeCommand() *command {
	c := newCommand("bench bridge", "", "measure how province and nation come to agree after a dark day",
		"motcua bench bridge --short\nmotcua bench bridge --json > figures.jsonl")
	asJSON := c.flags.Bool("json", false, "print one JSON object a line: name, unit, value, and any goal, met")
	short := c.flags.Bool("short", false, "a quick look with 200 dossiers")
	dossiers := c.flags.Int("dossiers", 10_000, "`number` of dossiers in the dark day")
	seed := c.flags.Uint64("seed", 1, "`number` from which the faults are drawn")
	dir := c.flags.String("dir", "", "`folder` on whose disk the nodes keep their data (default: a temporary one)")
	c.run = func(ctx context.Context, std stdio, _ []string) error {
		if *dossiers < 1 || *dossiers > 100_000 {
			return usagef("bench bridge: --dossiers %d: want 1 to 100000", *dossiers)
		}
		if *short {
			*dossiers = min(*dossiers, 200)
		}
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench bridge: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Progress: bench.Progress(std.err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			if err := bench.Bridge(ctx, config, *dossiers, *seed, emit); err != nil {
				return fmt.Errorf("bench bridge: %w", err)
			}
			return nil
		})
	}
	return c
}
