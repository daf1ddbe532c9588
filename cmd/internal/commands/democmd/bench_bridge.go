package democmd

import (
	"context"
	"fmt"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchBridgeCommand() *cli.Command {
	c := cli.New("bench bridge", "", "measure how the National Portal catches up after a day's outage",
		"motcua bench bridge --short\nmotcua bench bridge --json > measurements.jsonl")
	b := addBenchFlags(c, anyGoalHelp, "a quick run with 200 dossiers",
		"`folder` on whose disk the nodes keep their data (default: a temporary one)")
	dossiers := c.Flags.Int("dossiers", 10_000, "`number` of dossiers in the dark day")
	seed := c.Flags.Uint64("seed", 1, "`number` from which the faults are drawn")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *dossiers < 1 || *dossiers > 100_000 {
			return cli.Usagef("bench bridge: --dossiers %d: want 1 to 100000", *dossiers)
		}
		if b.Short {
			*dossiers = min(*dossiers, 200)
		}
		return b.run(std, func(emit emitter) error {
			if err := bench.Bridge(ctx, b.Config, *dossiers, *seed, emit); err != nil {
				return fmt.Errorf("bench bridge: %w", err)
			}
			return nil
		})
	}
	return c
}
