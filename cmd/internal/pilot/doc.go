// Package pilot sets a province up on one machine, and lets further machines join it with a token each.
//
// A pilot is one directory server and one host, in the folders and services that a large province has too. So it grows
// without starting again. Setup runs the commands that an operator would type, in this process.
//
// # The folder
//
//	directory/, host/     the data folders of the two servers
//	setup/machine.json    the address and ports of this machine
//	setup/plan.json       the answers, and the steps that are done
//	setup/running.json    machine.json, as far as the command that runs the servers has put it in force
//
// # What it promises
//
//   - The answers are checked before anything is made.
//   - After a kill at any moment, the same command does what is left. Each step bears being repeated.
//   - The province's recovery keys are written to the kit alone, and a kit never changes after setup.
//   - Later settings are in the directory's backups. A restore follows those from store to store, to the newest.
//   - Setup ends only when every office has its certificate and its first backup.
//   - Run again, it changes what its flags name. That too goes on after a kill.
//
// Without systemd, or in another folder than the package's, the servers are children of the command. It then goes on
// until it is stopped, and starts a server again that has ended.
package pilot

import (
	"context"

	"motcua/cmd/internal/cli"
)

// Runner runs a command line of the program in this process.
type Runner func(ctx context.Context, std cli.Stdio, args []string) error

// Commands are those that set a pilot up and let it grow.
func Commands(run Runner) []*cli.Command {
	return []*cli.Command{
		setupCommand(run), serveCommand(run), backCommand(run), joinCommand(run),
		serverTokenCommand(), hostTokenCommand(), waitCommand(),
	}
}
