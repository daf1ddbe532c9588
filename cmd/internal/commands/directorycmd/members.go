package directorycmd

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory/server"
)

func directoryJoinCommand() *cli.Command {
	c := cli.New("directory join", "CARD", "let a new server join the directory",
		"motcua directory join --data /var/lib/motcua/directory --out dir-4.welcome dir-4.card")
	reach := provincecmd.DirectoryFlag(c)
	out := c.Flags.String("out", "", "`file` to write the welcome to (default: the server's name and .welcome)")
	c.NeedArg("name one card")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		m, err := readCard(args[0])
		if err != nil {
			return err
		}
		return letJoin(ctx, std, tool, args[0], cmp.Or(*out, m.Name+".welcome"), m.Name)
	}
	return c
}

func letJoin(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, card, out, name string) error {
	text, err := os.ReadFile(card)
	if err != nil {
		return fmt.Errorf("directory join: %w", err)
	}
	var a server.JoinAnswer
	if err := tool.Post(ctx, "/join", server.JoinRequest{Card: text}, &a); err != nil {
		return err
	}
	if err := cli.WriteNew(out, a.Welcome); err != nil {
		return fmt.Errorf("directory join: %w; %s may join already: choose another --out and run this again for its "+
			"welcome", err, name)
	}
	fmt.Fprintf(std.Out, "wrote %s: bring it to %s; it holds a secret of the province. There start it with\n"+
		"  motcua directory serve --data FOLDER --listen :PORT --genesis %s\n"+
		"It is sent everything, and votes by itself once it has caught up: see motcua directory status.\n", out, name, out)
	return nil
}

// leavePatience is how long a server may take to leave before the tool says that it still goes on.
const leavePatience = 2 * time.Minute

func directoryLeaveCommand() *cli.Command {
	c := cli.New("directory leave", "NAME",
		"have a server leave the directory: one that is broken, or no longer needed",
		"motcua directory leave --data /var/lib/motcua/directory --reason \"máy hỏng\" dir-3")
	reach := provincecmd.ServerFlag(c, provincecmd.DirectoryFolder+" that stays")
	reason := c.Flags.String("reason", "", "`why`; the server is told")
	c.NeedArg("name one server")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		if err := tool.Post(ctx, "/leave", server.LeaveRequest{Name: args[0], Reason: *reason}, nil); err != nil {
			return err
		}
		if err := awaitGone(ctx, std, tool, args[0]); err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "%s has left. Its machine can be switched off and its data folder removed; "+
			"to come back, it joins with a new identity.\n", args[0])
		return nil
	}
	return c
}

// awaitGone waits until a server is off the list.
func awaitGone(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, name string) error {
	ctx, cancel := context.WithTimeout(ctx, leavePatience)
	defer cancel()
	b := provincecmd.NewBar(std, name+" leaves, seconds:", 0)
	defer b.End()
	start := time.Now()
	for {
		var s server.Status
		if err := tool.Get(ctx, "/status", &s); err != nil {
			return err
		}
		if !slices.ContainsFunc(s.Servers, func(v server.ServerStatus) bool { return v.Name == name }) {
			return nil
		}
		b.At(int(time.Since(start).Seconds()))
		select {
		case <-time.After(250 * time.Millisecond):
		case <-ctx.Done():
			return fmt.Errorf("directory leave: %s has not left within %s; "+
				"it goes on by itself as soon as a majority of the servers answer: see motcua directory status", name,
				leavePatience)
		}
	}
}

func directoryTransferCommand() *cli.Command {
	c := cli.New("directory transfer", "[NAME]", "make another server the leader, for example before maintenance",
		"motcua directory transfer --data /var/lib/motcua/directory dir-2")
	reach := provincecmd.DirectoryFlag(c)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) > 1 {
			return cli.Usagef("directory transfer: name at most one server, as in: %s", c.Example)
		}
		var q server.TransferRequest
		if len(args) == 1 {
			q.To = args[0]
		}
		if err := reach.Post(ctx, "/transfer", q, nil); err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "%s leads.\n", cmp.Or(q.To, "another server"))
		return nil
	}
	return c
}

func directoryFinishUpgradeCommand() *cli.Command {
	c := cli.New("directory finish-upgrade", "",
		"check that the upgrade level has risen, or name the server that holds it back",
		"motcua directory finish-upgrade --data /var/lib/motcua/directory")
	reach := provincecmd.DirectoryFlag(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var level uint32
		if err := reach.Post(ctx, "/upgrade/finish", struct{}{}, &level); err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "The upgrade level is %d. No server can go back to an earlier release.\n", level)
		return nil
	}
	return c
}

func directoryRotateCommand() *cli.Command {
	c := cli.New("directory rotate", "", "give a running directory server new keys under its own name",
		"motcua directory rotate --data /var/lib/motcua/directory")
	reach := provincecmd.DirectoryFlag(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if err := reach.Post(ctx, "/rotate", struct{}{}, nil); err != nil {
			return err
		}
		fmt.Fprintln(std.Out, "New keys were made. The server takes them into use, and starts again with them, "+
			"once a majority of the servers has signed; its old ones are destroyed.")
		return nil
	}
	return c
}
