package provincecmd

import "motcua/cmd/internal/cli"

// OfficeCommands are the tools of province IT for offices.
func OfficeCommands() []*cli.Command {
	return append([]*cli.Command{officeTokenCommand()}, OfficeChangeCommands()...)
}
