package commands

import (
	"context"
	"errors"
	"fmt"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/directory"
)

// Lasts tells whether a command serves others, or measures servers, and so is not over in a moment.
func Lasts(args []string) bool {
	return len(args) > 0 && (args[0] == "demo" || args[0] == "bench") || len(args) > 1 && args[1] == "serve"
}

// Run executes one command line and returns its exit code.
func Run(ctx context.Context, std cli.Stdio, args []string) int {
	out := &output{w: std.Out}
	if !Lasts(args) { // a service may have no standard output at all
		std.Out = out
	}
	err := dispatch(ctx, std, args)
	if err == nil || errors.Is(err, cli.ErrHelp) {
		err = out.Err()
	}
	if err == nil {
		return 0
	}
	fmt.Fprintf(std.Err, "motcua: %v\n", err)
	var usage *cli.UsageError
	var warning *cli.Warning
	switch {
	case errors.As(err, &usage):
		return 2
	case errors.As(err, &warning):
		return 3
	case errors.Is(err, directory.ErrFinal):
		return system.ExitFinal
	}
	return 1
}
