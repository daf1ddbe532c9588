package main

import (
	"context"
	"fmt"
	"io"
	"os"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchCommands() []*cli.Command {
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

func benchDirectoryCommand() *cli.Command {
	c := cli.New("bench directory", "",
		"measure the directory: three servers, their clients and their disk on this machine",
		"motcua bench directory --short\nmotcua bench directory --json > measurements.jsonl")
	asJSON := c.Flags.Bool("json", false,
		"print one JSON object a line: name, unit, value, and where there is one goal, met")
	short := c.Flags.Bool("short", false, "a quick run of some seconds instead of some minutes")
	dir := c.Flags.String("dir", "",
		"`folder` on whose disk the servers keep their data meanwhile (default: that of temporary files)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench directory: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			return bench.Directory(ctx, config, emit)
		})
	}
	return c
}

// receiveWord makes bench parcels the receiving end, which it starts itself.
const receiveWord = "receive"

func benchParcelsCommand() *cli.Command {
	c := cli.New("bench parcels", "", "measure how many signed, durable transfers of 20 KiB one office sends another",
		"motcua bench parcels --short\nmotcua bench parcels --json > measurements.jsonl")
	c.Args = " " // it takes words: see receiveWord
	asJSON := c.Flags.Bool("json", false,
		"print one JSON object a line: name, unit, value, and where there is one goal, met")
	short := c.Flags.Bool("short", false, "a quick run of some seconds instead of half a minute")
	dir := c.Flags.String("dir", "",
		"`folder` on whose disk both offices keep their data meanwhile (default: that of temporary files)")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 2 && args[0] == receiveWord {
			return receiveParcels(ctx, std, args[1])
		}
		exe, err := os.Executable()
		if err != nil {
			return fmt.Errorf("bench parcels: %w", err)
		}
		config := bench.Config{Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(std.Err)}
		return measured(std, *asJSON, func(emit func(bench.Measure) error) error {
			return bench.Parcels(ctx, config, []string{"bench", "parcels", receiveWord}, emit)
		})
	}
	return c
}

// measured prints measures as they come in JSON, or all together for people.
func measured(std cli.Stdio, asJSON bool, take func(emit func(bench.Measure) error) error) error {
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
