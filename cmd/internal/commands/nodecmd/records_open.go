package nodecmd

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/portable"
)

func recordsOpenCommand() *cli.Command {
	c := cli.New("records open", "FOLDER TO", "decrypt what node archive or node export --all has written",
		"motcua records open /media/disk/H32.229-2026-1 /srv/archive/H32.229-2026-1")
	c.Run = func(_ context.Context, std cli.Stdio, args []string) error {
		if len(args) != 2 {
			return cli.Usagef("records open: name the encrypted folder, and the folder to fill, as in: %s", c.Example)
		}
		if len(portable.In(args[0])) == 0 {
			return cli.Errorf("records open: %s has no file that ends with %s", args[0], portable.Extension)
		}

		fmt.Fprint(std.Err, "Password: ")
		typed, _ := bufio.NewReader(std.In).ReadString('\n') // without a line, the password is wrong
		password := strings.ToUpper(strings.Join(strings.Fields(typed), ""))
		if err := portable.Open(args[0], args[1], password); err != nil {
			return fmt.Errorf("records open: %w", err)
		}
		fmt.Fprintf(std.Out, "Opened into %s, which is not encrypted.\n", args[1])
		return nil
	}
	return c
}

func printPassword(w io.Writer, password, folder string) {
	fmt.Fprintf(w, "Password: %s\nSend it apart from the disk. The recipient types: motcua records open %s FOLDER\n",
		password, folder)
}
