package democmd

import (
	"context"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchClerkCommand() *cli.Command {
	c := cli.New("bench clerk", "", "measure ten jobs of a clerk on a good, a bad and a silent connection",
		"motcua bench clerk\nmotcua bench clerk --before /usr/bin/motcua\nmotcua bench clerk --json > measurements.jsonl")
	b := addBenchFlags(c, peersHelp, "a quick run: one round, three results, and a bad connection ten times as quick",
		nodeDirHelp)
	rounds := c.Flags.Int("rounds", 10, "`number` of times that each job is done on each connection")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *rounds < 1 || *rounds > 100 {
			return cli.Usagef("bench clerk: --rounds %d: give a number from 1 to 100", *rounds)
		}
		return b.run(std, func(emit emitter) error {
			return bench.Clerk(ctx, b.Config, *rounds, emit)
		})
	}
	return withBefore(c, &b.asJSON)
}
