package democmd

import (
	"context"
	"fmt"
	"io"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func BenchCommands() []*cli.Command {
	all := []*cli.Command{
		benchClerkCommand(), benchDeskCommand(), benchPortalCommand(), benchBridgeCommand(),
		benchDirectoryCommand(), benchInterfaceCommand(), benchParcelsCommand(),
		benchHostCommand(), benchProvinceCommand(), benchTransferCommand(),
	}
	for _, c := range all {
		reportStop(c)
	}
	return all
}

// reportStop has a benchmark say that it was stopped, in place of the errors of all that this has interrupted.
func reportStop(c *cli.Command) {
	run := c.Run
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		err := run(ctx, std, args)
		if err != nil && ctx.Err() != nil {
			return fmt.Errorf("%s: stopped before it had finished", c.Name)
		}
		return err
	}
}

// The help of the flags that several benchmarks have.
const (
	goalsHelp   = "print one JSON object a line: name, unit, value, and where there is one goal, met"
	anyGoalHelp = "print one JSON object a line: name, unit, value, and any goal, met"
	peersHelp   = "print one JSON object a line: name, unit, value, peer, ratio, goal, met"
	quickHelp   = "a quick run of some seconds instead of some minutes"
	nodeDirHelp = "`folder` on whose disk the node keeps its data (default: a temporary one)"
)

// benchmark is the flags of a command that measures this program.
type benchmark struct {
	bench.Config
	name   string
	asJSON bool
}

// emitter takes the measures of a benchmark.
type emitter = func(bench.Measure) error

// addBenchFlags adds --json, --short and --dir, each with its help.
func addBenchFlags(c *cli.Command, json, short, dir string) *benchmark {
	b := &benchmark{name: c.Name}
	c.Flags.BoolVar(&b.asJSON, "json", false, json)
	c.Flags.BoolVar(&b.Short, "short", false, short)
	c.Flags.StringVar(&b.Dir, "dir", "", dir)
	return b
}

// run completes the configuration, and prints what take measures.
func (b *benchmark) run(std cli.Stdio, take func(emitter) error) (err error) {
	if b.Exe, err = os.Executable(); err != nil {
		return fmt.Errorf("%s: %w", b.name, err)
	}
	b.Progress = bench.Progress(std.Err)
	return measured(std, b.asJSON, take)
}

// measures makes c the command of a benchmark that has no further flags.
func (b *benchmark) measures(c *cli.Command, take func(context.Context, bench.Config, emitter) error) *cli.Command {
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		return b.run(std, func(emit emitter) error { return take(ctx, b.Config, emit) })
	}
	return c
}

func benchDirectoryCommand() *cli.Command {
	c := cli.New("bench directory", "",
		"measure the directory: three servers, their clients and their disk on this machine",
		"motcua bench directory --short\nmotcua bench directory --json > measurements.jsonl")
	b := addBenchFlags(c, goalsHelp, quickHelp,
		"`folder` on whose disk the servers keep their data meanwhile (default: that of temporary files)")
	return b.measures(c, bench.Directory)
}

// receiveWord makes bench parcels the receiving end, which it starts itself.
const receiveWord = "receive"

func benchParcelsCommand() *cli.Command {
	c := cli.New("bench parcels", "", "measure how many signed, durable transfers of 20 KiB one office sends another",
		"motcua bench parcels --short\nmotcua bench parcels --json > measurements.jsonl")
	c.Args = " " // it takes words: see receiveWord
	b := addBenchFlags(c, goalsHelp, "a quick run of some seconds instead of half a minute",
		"`folder` on whose disk both offices keep their data meanwhile (default: that of temporary files)")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 2 && args[0] == receiveWord {
			return receiveParcels(ctx, std, args[1])
		}
		return b.run(std, func(emit emitter) error {
			return bench.Parcels(ctx, b.Config, []string{"bench", "parcels", receiveWord}, emit)
		})
	}
	return c
}

// measured prints measures as they come in JSON, or all together for people.
func measured(std cli.Stdio, asJSON bool, take func(emitter) error) error {
	if asJSON {
		return take(bench.JSON(std.Out))
	}
	var all []bench.Measure
	if err := take(func(m bench.Measure) error { all = append(all, m); return nil }); err != nil {
		return err
	}
	return bench.Table(std.Out, all)
}

// receiveParcels ends when the process that started it does.
func receiveParcels(ctx context.Context, std cli.Stdio, dir string) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go func() { io.Copy(io.Discard, std.In); stop() }()
	return bench.ReceiveParcels(ctx, dir, func() { fmt.Fprintln(std.Out, "ready") })
}
