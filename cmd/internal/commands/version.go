package commands

import (
	"context"
	"fmt"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/version"
)

func versionCommand() *cli.Command {
	c := cli.New("version", "", "print what this program was built from", "motcua version")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		fmt.Fprintln(std.Out, version.Line())
		if err := version.Running().CheckTag(); err != nil {
			fmt.Fprintln(std.Err, "warning:", err)
		}
		return nil
	}
	return c
}
