package main

import (
	"context"
	"fmt"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchDeskCommand() *cli.Command {
	c := cli.New("bench desk", "", "measure acceptances beside PostgreSQL, and the pages with a million dossiers",
		"motcua bench desk --only acceptances\nmotcua bench desk --only pages --dossiers 20000\n"+
			"motcua bench desk --dir /var/tmp --json > figures.jsonl")
	asJSON := c.Flags.Bool("json", false, "print one JSON object a line: name, unit, value, peer, ratio, goal, met")
	short := c.Flags.Bool("short", false, "a quick look: one round, 1,000 dossiers, and each page three times")
	only := c.Flags.String("only", "", "measure one `part`: acceptances or pages")
	dossiers := c.Flags.Int("dossiers", 1_000_000, "`number` of dossiers for the pages; a million need 8 GB of disk")
	dir := c.Flags.String("dir", "", "`folder` on whose disk the node keeps its data (default: a temporary one)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *short {
			*dossiers = 1000
		}
		if *dossiers < 1000 || *dossiers > 2_000_000 {
			return fmt.Errorf("bench desk: --dossiers %d: give a number from 1000 to 2000000", *dossiers)
		}
		if *only != "" && *only != "acceptances" && *only != "pages" {
			return cli.Usagef("bench desk: --only %s: want acceptances or pages", *only)
		}
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench desk: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			if *only != "pages" {
				if err := bench.Acceptances(ctx, config, emit); err != nil || *only != "" {
					return err
				}
			}
			return bench.Desk(ctx, config, *dossiers, emit)
		})
	}
	return c
}
