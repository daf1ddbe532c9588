package nodecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/replication/relay"
)

// RelayCommands are the tools for what a directory server, or the office above, keeps for offices that are away.
func RelayCommands() []*cli.Command { return []*cli.Command{relayListCommand(), relayDropCommand()} }

const relayFolder = "`folder` of a running directory server, or of a node"

func relayListCommand() *cli.Command {
	c := cli.New("relay list", "", "list the encrypted transfers kept here for unreachable offices",
		"motcua relay list --data /var/lib/motcua/directory --overdue")
	reach := provincecmd.ServerFlag(c, relayFolder)
	overdue := c.Flags.Bool("overdue", false, "only those that have waited too long: a person decides about them")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var l relay.List
		if err := reach.Get(ctx, "/relay", &l); err != nil {
			return err
		}
		if *overdue {
			all := l.Items
			l.Items = []relay.Item{}
			for _, i := range all {
				if i.Overdue {
					l.Items = append(l.Items, i)
				}
			}
		}
		return cli.Show(std, *asJSON, l, printRelay)
	}
	return c
}

func printRelay(w io.Writer, l relay.List) {
	fmt.Fprintf(w, "%d transfers wait here for their recipients, %d MiB of at most %d transfers and %d MiB\n", l.Parcels,
		l.Bytes>>20, l.Most, l.Largest>>20)
	t := cli.Columns(w)
	for _, i := range l.Items {
		fmt.Fprintf(t, "%.12s\t%s → %s\t%d KiB\tsince %s\t%s\n", i.Parcel, i.From, i.To, (i.Bytes+1023)>>10,
			cli.ShortTime(i.Kept), relayState(i))
	}
	t.Flush()
}

func relayState(i relay.Item) string {
	switch {
	case i.State == relay.Answered:
		return "taken by its recipient; the receipt waits for the sender"
	case i.State == relay.Removed:
		return "dropped: " + i.Reason
	case i.Overdue:
		return "OVERDUE: speak with both offices; " + cmp.Or(string(i.Why), "not tried yet")
	}
	return fmt.Sprintf("tried %d times: %s", i.Attempts, cmp.Or(string(i.Why), "not tried yet"))
}

func relayDropCommand() *cli.Command {
	c := cli.New("relay drop", "PARCEL",
		"take a transfer off this relay; its sender still has it, and is told why it is not here",
		"motcua relay drop --data /var/lib/motcua/directory --reason \"cơ quan nhận đã giải thể\" 9f27bb6d8c76")
	reach := provincecmd.ServerFlag(c, relayFolder)
	reason := c.Flags.String("reason", "", "`why`")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 || *reason == "" {
			return cli.Usagef("relay drop: give --reason and the first digits of the transfer, as in: %s", c.Example)
		}
		q := struct {
			Parcel string `json:"parcel"`
			Reason string `json:"reason"`
		}{args[0], *reason}
		var i relay.Item
		if err := reach.Post(ctx, "/relay/drop", q, &i); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, i)
		}
		fmt.Fprintf(std.Out, "Transfer %.12s from %s to %s is not kept here any more. %s still has it, "+
			"and goes on trying.\n", i.Parcel, i.From, i.To, i.From)
		return nil
	}
	return c
}
