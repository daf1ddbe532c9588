package democmd

import (
	"context"
	"flag"
	"os"
	"strings"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

const usualTurns = 3

// withBefore lets a benchmark compare this build with another one.
func withBefore(c *cli.Command, asJSON *bool) *cli.Command {
	before := c.Flags.String("before", "", "`file` of another build of motcua, which runs in turns with this one")
	turns := c.Flags.Int("turns", usualTurns, "odd `number` of runs of each build, with --before")
	alone := c.Run
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if *turns < 1 || *turns > 99 || *turns%2 == 0 {
			return cli.Usagef("%s: --turns %d: give an odd number from 1 to 99, for the middle run counts", c.Name, *turns)
		}
		if *before == "" && *turns != usualTurns {
			return cli.Usagef("%s: --turns needs --before, which names the other build", c.Name)
		}
		if *before == "" {
			return alone(ctx, std, args)
		}
		exe, err := os.Executable()
		if err != nil {
			return err
		}
		both := bench.Comparison{Before: *before, After: exe, Args: argsOfATurn(c), Turns: *turns, Log: std.Err}
		return measured(std, *asJSON, func(emit emitter) error { return both.Measure(ctx, emit) })
	}
	return c
}

// argsOfATurn repeats the command line without the comparison.
func argsOfATurn(c *cli.Command) []string {
	args := strings.Fields(c.Name)
	c.Flags.Visit(func(f *flag.Flag) {
		if f.Name != "before" && f.Name != "turns" && f.Name != "json" {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	return append(args, "--json")
}
