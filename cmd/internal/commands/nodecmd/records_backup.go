package nodecmd

import (
	"context"
	"fmt"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
)

// ForgetBackup is the command that gives up the backups which a node does not delete by itself.
func ForgetBackup(node provincecmd.NodeFlags) *cli.Command {
	c := cli.New("node forget-backup", "", "have the backup targets delete backups with work that this node may lack",
		`motcua node forget-backup --data /var/lib/motcua/node --reason "Compared with the slips." --yes-for-good`)
	reach := node(c)
	of := c.Flags.String("of", "",
		"a closed `office` that this one has taken over from: its whole backup goes "+
			"(default: this office's older backups)")
	reason := c.Flags.String("reason", "", "`text` for the node's log: who has decided it, and why")
	sure := c.Flags.Bool("yes-for-good", false, "confirm that what only those backups hold is lost for good")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if strings.TrimSpace(*reason) == "" || !*sure {
			return cli.Usagef("node forget-backup: what only those backups hold is lost for good: " +
				"give --reason and --yes-for-good; motcua node status names them")
		}
		order := map[string]string{"office": strings.ToUpper(strings.TrimSpace(*of)), "reason": *reason}
		if err := reach.Post(ctx, "/forget-backup", order, nil); err != nil {
			return err
		}
		fmt.Fprintln(std.Out, "No backup target in service has those backups.")
		return nil
	}
	return c
}
