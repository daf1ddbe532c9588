package democmd

import (
	"context"
	"fmt"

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
	b := addBenchFlags(c, peersHelp, "a quick run: one round, 1,000 dossiers, and each page three times", nodeDirHelp)
	only := c.Flags.String("only", "", "measure one `part`: acceptances, pages, or readings (report, backup, export…)")
	dossiers := c.Flags.Int("dossiers", 500_000, "`number` of dossiers for pages and readings; 500,000 need 15 GB")
	data := c.Flags.String("data", "", "`folder` in which those dossiers stay for the next run (default: none)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if b.Short {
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
		return b.run(std, func(emit emitter) error {
			if wants("acceptances") {
				if err := bench.Acceptances(ctx, b.Config, emit); err != nil || *only != "" {
					return err
				}
			}
			return years.Measure(ctx, b.Config, emit)
		})
	}
	return withBefore(c, &b.asJSON)
}
