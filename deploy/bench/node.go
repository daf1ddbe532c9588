package main

import (
	"context"
	"flag"
	"os"
	"path/filepath"

	"motcua/cmd/bench"
)

// runNode takes a measurement that brings its own peers, with the program as a release would have it.
func runNode(
	ctx context.Context, args []string, measure func(context.Context, bench.Config, func(bench.Measure) error) error,
) error {
	flags := flag.NewFlagSet("bench "+args[0], flag.ContinueOnError)
	asJSON := flags.Bool("json", false, "print one JSON object a line")
	c := bench.Config{Progress: bench.Progress(os.Stderr)}
	flags.BoolVar(&c.Short, "short", false, "a quick look")
	flags.StringVar(&c.Dir, "dir", "", "`folder` for the data (default: that of temporary files)")
	if err := flags.Parse(args[1:]); err != nil || flags.NArg() > 0 {
		return errWords
	}
	bin, err := os.MkdirTemp("", "motcua-bench-bin-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(bin)
	c.Exe = filepath.Join(bin, "motcua")
	if err := runBuild(ctx, ".", "../build", c.Exe); err != nil {
		return err
	}
	return show(*asJSON, func(emit func(bench.Measure) error) error { return measure(ctx, c, emit) })
}
