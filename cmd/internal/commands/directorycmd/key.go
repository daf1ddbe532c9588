package directorycmd

import (
	"context"
	"fmt"
	"io"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/nodecmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/directory/server"
	node "motcua/node/server"
)

// KeyCommands are the tools for the keys of machines.
func KeyCommands() []*cli.Command {
	return []*cli.Command{keyListCommand(), keyRevokeCommand(), keyRotateCommand()}
}

func keyListCommand() *cli.Command {
	c := cli.New("key list", "[OFFICE…]", "list the keys of offices' nodes: in use, retired and revoked",
		"motcua key list --data /var/lib/motcua/directory H32.22651")
	reach := provincecmd.DirectoryFlag(c)
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		var s server.Status
		if err := reach.Get(ctx, "/status", &s); err != nil {
			return err
		}
		keys := slices.DeleteFunc(s.Nodes, func(n server.NodeStatus) bool {
			return len(args) > 0 && !slices.Contains(args, string(n.Office))
		})
		if *asJSON {
			return cli.PrintJSON(std.Out, keys)
		}
		if len(keys) == 0 {
			fmt.Fprintln(std.Err, "no node is or was enrolled there")
		}
		printKeys(std.Out, keys)
		return nil
	}
	return c
}

func printKeys(w io.Writer, keys []server.NodeStatus) {
	t := cli.Columns(w)
	for _, n := range keys {
		since := n.Enrolled
		if n.Rotated != nil {
			since = *n.Rotated
		}
		fmt.Fprintf(t, "%s\t%s\tsince %s\t%s\n", n.Office, n.Key, cli.ShortTime(since), keyState(n))
	}
	t.Flush()
}

func keyState(n server.NodeStatus) string {
	switch {
	case n.Revoked != nil:
		return fmt.Sprintf("revoked %s: %s", cli.ShortTime(*n.Revoked), n.Reason)
	case n.Retired != nil:
		return fmt.Sprintf("retired %s: the node has newer keys", cli.ShortTime(*n.Retired))
	}
	return "in use"
}

func keyRevokeCommand() *cli.Command {
	c := cli.New("key revoke", "OFFICE", "stop trusting the key of an office's node",
		"motcua key revoke --data /var/lib/motcua/directory --reason \"máy bị mất\" H32.22651")
	reach := provincecmd.DirectoryFlag(c)
	reason := c.Flags.String("reason", "", "`why`; everyone can read it")
	key := c.Flags.String("key", "",
		"only this retired `key`, by its first digits as key list shows them (default: the one in use and all before it)")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 || *reason == "" {
			return cli.Usagef("key revoke: give --reason and the office's code, as in: %s", c.Example)
		}
		q := server.RevokeRequest{Office: directory.OfficeCode(args[0]), Reason: *reason, Key: *key}
		var n server.NodeStatus
		if err := reach.Post(ctx, "/revoke", q, &n); err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "The key %s of %s is trusted no longer: within seconds where the directory or another "+
			"office is in reach, elsewhere with the next edition.\n", n.Key, args[0])
		if n.Retired == nil {
			fmt.Fprintln(std.Out, "Restore the office from its backup: motcua office token here, then motcua restore "+
				"on its next machine. For all offices of a host, see motcua host replace.")
		}
		return nil
	}
	return c
}

func keyRotateCommand() *cli.Command {
	c := cli.New("key rotate", "", "give this office's running node new keys, while it runs",
		"motcua key rotate --data /var/lib/motcua/node")
	reach := nodecmd.NodeServer(c)
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var s node.KeyStatus
		if err := reach.Post(ctx, "/rotate", struct{}{}, &s); err != nil {
			return err
		}
		switch {
		case *asJSON:
			return cli.PrintJSON(std.Out, s)
		case s.Next != "":
			fmt.Fprintf(std.Out, "The directory is out of reach. The node goes on under %s, "+
				"and takes %s by itself once the directory has agreed.\n", s.Key, s.Next)
		default:
			fmt.Fprintf(std.Out, "The node signs with the key %s now. What it signed before stays valid.\n", s.Key)
		}
		return nil
	}
	return c
}
