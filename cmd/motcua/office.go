package main

import (
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
)

// officeCommands are the tools of province IT for offices.
func officeCommands() []*cli.Command {
	return append([]*cli.Command{officeTokenCommand()}, provincecmd.OfficeChangeCommands()...)
}
