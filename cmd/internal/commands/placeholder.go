package commands

import (
	"fmt"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
)

// checkPlaceholders refuses a line that a person has pasted from the manual unchanged, because its words would be
// stored for good. A script gets a warning, and goes on.
func checkPlaceholders(std cli.Stdio, c *cli.Command) error {
	for _, name := range []string{"author", "decision", "name", "admin"} {
		f := c.Flags.Lookup(name)
		if f == nil || f.Value.String() != "NAME" && f.Value.String() != "DECISION" {
			continue
		}
		err := cli.Usagef(
			"--%s %s is the manual's placeholder: type the real one, because it is stored for good", name, f.Value)
		if provincecmd.IsTerminal(std.In) {
			return err
		}
		fmt.Fprintln(std.Err, std.Lang.Translate(err))
	}
	return nil
}
