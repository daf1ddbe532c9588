package main

import (
	"context"
	"fmt"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchBridgeCommand() *cli.Command {
	c := cli.New("bench bridge", "", "measure how the National Portal catches up after a day's outage",
		"motcua bench bridge --short\nmotcua bench bridge --json > measurements.jsonl")
	asJSON := c.Flags.Bool("json", false, "print one JSON object a line: name, unit, value, and any goal, met")
	short := c.Flags.Bool("short", false, "a quick run with 200 dossiers")
	dossiers := c.Flags.Int("dossiers", 10_000, "`number` of dossiers in the dark day")
	seed := c.Flags.Uint64("seed", 1, "`number` from which the faults are drawn")
	dir := c.Flags.String("dir", "", "`folder` on whose disk the nodes keep their data (default: a temporary one)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *dossiers < 1 || *dossiers > 100_000 {
			return cli.Usagef("bench bridge: --dossiers %d: want 1 to 100000", *dossiers)
		}
		if *short {
			*dossiers = min(*dossiers, 200)
		}
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench bridge: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			if err := bench.Bridge(ctx, config, *dossiers, *seed, emit); err != nil {
				return fmt.Errorf("bench bridge: %w", err)
			}
			return nil
		})
	}
	return c
}
