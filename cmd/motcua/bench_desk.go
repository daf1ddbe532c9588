package main

import (
	"context"
	"fmt"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchDeskCommand() *cli.Command {
	c := cli.New("bench desk", "", "measure acceptances beside PostgreSQL, and an office with ten years of dossiers",
		"motcua bench desk --only acceptances\n"+
			"motcua bench desk --only pages --dossiers 20000\n"+
			"motcua bench desk --only readings --data /var/tmp/ten-years\n"+
			"motcua bench desk --only pages --data /var/tmp/ten-years --before /usr/bin/motcua\n"+
			"motcua bench desk --dir /var/tmp --json > measurements.jsonl")
	asJSON := c.Flags.Bool("json", false, "print one JSON object a line: name, unit, value, peer, ratio, goal, met")
	short := c.Flags.Bool("short", false, "a quick run: one round, 1,000 dossiers, and each page three times")
	only := c.Flags.String("only", "", "measure one `part`: acceptances, pages, or readings (report, backup, export…)")
	dossiers := c.Flags.Int("dossiers", 500_000, "`number` of dossiers for pages and readings; 500,000 need 15 GB")
	data := c.Flags.String("data", "", "`folder` in which those dossiers stay for the next run (default: none)")
	dir := c.Flags.String("dir", "", "`folder` on whose disk the node keeps its data (default: a temporary one)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *short {
			*dossiers = 1000
		}
		if *dossiers < 1000 || *dossiers > 2_000_000 {
			return fmt.Errorf("bench desk: --dossiers %d: give a number from 1000 to 2000000", *dossiers)
		}
		wants := func(part string) bool { return *only == "" || *only == part }
		years := bench.Years{Dossiers: *dossiers, Data: *data, Pages: wants("pages"), Readings: wants("readings")}
		if !wants("acceptances") && !years.Pages && !years.Readings {
			return cli.Usagef("bench desk: --only %s: want acceptances, pages or readings", *only)
		}
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench desk: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			if wants("acceptances") {
				if err := bench.Acceptances(ctx, config, emit); err != nil || *only != "" {
					return err
				}
			}
			return years.Measure(ctx, config, emit)
		})
	}
	return withBefore(c, asJSON)
}
