package main

import (
	"context"
	"fmt"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchPortalCommand() *cli.Command {
	c := cli.New("bench portal", "", "measure one node: its start, its memory, its portal, and its desk under load",
		"motcua bench portal --short\nmotcua bench portal --json > measurements.jsonl")
	asJSON := c.Flags.Bool("json", false, "print one JSON object a line: name, unit, value, peer, ratio, goal, met")
	short := c.Flags.Bool("short", false, "a quick run of some seconds instead of some minutes")
	dir := c.Flags.String("dir", "", "`folder` on whose disk the node keeps its data (default: a temporary one)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench portal: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			return bench.Portal(ctx, config, emit)
		})
	}
	return c
}
