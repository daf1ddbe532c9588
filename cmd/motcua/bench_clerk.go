package main

import (
	"context"
	"fmt"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchClerkCommand() *cli.Command {
	c := cli.New("bench clerk", "", "measure ten jobs of a clerk on a good, a bad and a silent connection",
		"motcua bench clerk\nmotcua bench clerk --before /usr/bin/motcua\nmotcua bench clerk --json > measurements.jsonl")
	asJSON := c.Flags.Bool("json", false, "print one JSON object a line: name, unit, value, peer, ratio, goal, met")
	short := c.Flags.Bool("short", false,
		"a quick run: one round, three results, and a bad connection ten times as quick")
	rounds := c.Flags.Int("rounds", 10, "`number` of times that each job is done on each connection")
	dir := c.Flags.String("dir", "", "`folder` on whose disk the node keeps its data (default: a temporary one)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *rounds < 1 || *rounds > 100 {
			return cli.Usagef("bench clerk: --rounds %d: give a number from 1 to 100", *rounds)
		}
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench clerk: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			return bench.Clerk(ctx, config, *rounds, emit)
		})
	}
	return withBefore(c, asJSON)
}
