// Command motcua is the whole system in one program: the node of an office, the servers of the provincial directory,
// the tools of province IT, and a small demonstration province.
//
// The exit code is 0 for success, 1 for a failure, and 2 for a wrong command line. Verify and doctor exit with 3 when
// nothing is wrong for certain, but something is in doubt. A server that no restart can help ends with 78. Errors read
// "what failed: why; what to do".
//
// SIGTERM and Ctrl-C end a command after three seconds at most, and a server after five minutes.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/directory"
)

func main() {
	grace := cli.CommandGrace
	if lasts(os.Args[1:]) {
		grace = cli.ServerGrace
		slacken()
	}
	os.Exit(system.Run(func(ctx context.Context) int {
		ctx = cli.EnforceStop(ctx, grace, os.Stderr, os.Exit)
		return run(ctx, cli.Stdio{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}, os.Args[1:])
	}))
}

// lasts tells whether a command serves others, or measures servers, and so is not over in a moment.
func lasts(args []string) bool {
	return len(args) > 0 && (args[0] == "demo" || args[0] == "bench") || len(args) > 1 && args[1] == "serve"
}

// run executes one command line and returns its exit code.
func run(ctx context.Context, std cli.Stdio, args []string) int {
	out := &output{w: std.Out}
	if !lasts(args) { // a service may have no standard output at all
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
