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
	"os"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
	"motcua/cmd/internal/system"
)

func main() {
	grace := cli.CommandGrace
	if commands.Lasts(os.Args[1:]) {
		grace = cli.ServerGrace
		slacken()
	}
	os.Exit(system.Run(func(ctx context.Context) int {
		ctx = cli.EnforceStop(ctx, grace, os.Stderr, os.Exit)
		return commands.Run(ctx, cli.Stdio{In: os.Stdin, Out: os.Stdout, Err: os.Stderr}, os.Args[1:])
	}))
}
