package main

import (
	"context"
	"fmt"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchInterfaceCommand() *cli.Command {
	c := cli.New("bench interface", "", "measure the API of one office that is offline",
		"motcua bench interface --short\nmotcua bench interface --json > measurements.jsonl")
	asJSON := c.Flags.Bool("json", false, "print one JSON object a line: name, unit, value, and any goal, met")
	short := c.Flags.Bool("short", false, "a quick run of some seconds instead of some minutes")
	dir := c.Flags.String("dir", "", "`folder` on whose disk the node keeps its data (default: a temporary one)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench interface: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			return bench.Interface(ctx, config, emit)
		})
	}
	return c
}
