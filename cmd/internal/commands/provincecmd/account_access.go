package provincecmd

import (
	"context"
	"fmt"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/server"
)

// accountCloseCommand disables an account, or enables one.
func accountCloseCommand(open bool) *cli.Command {
	name, short, said := "account disable", "disable an account at all offices; its delegations end", "is disabled"
	if open {
		name, short, said = "account enable", "enable a disabled account", "is enabled"
	}
	var reason *string
	c := AccountTool(name, "WHO", short,
		"motcua "+name+" --data /var/lib/motcua/directory --reason \"QĐ 15/QĐ-UBND\" hoa.dienkhanh",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			if *reason == "" {
				return cli.Usagef("%s: give --reason", name)
			}
			var a directory.Account
			q := server.CloseRequest{Who: args[0], Open: open, Reason: *reason}
			if done, err := changeAccount(ctx, std, tool, "/account/close", q, &a); !done {
				return err
			}
			fmt.Fprintf(std.Out, "%s %s. An office that is offline learns of it when it reconnects, "+
				"or by a USB drive from motcua bundle write.\n", a.Login, said)
			return nil
		})
	reason = c.Flags.String("reason", "", "`why`; the person can read it")
	return c
}

func accountResetCommand() *cli.Command {
	var hours *int
	var asJSON *bool
	c := AccountTool("account reset", "WHO", "issue a code with which the owner sets a new password, once",
		"motcua account reset --data /var/lib/motcua/directory --hours 4 hoa.dienkhanh",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			var a server.ResetAnswer
			if err := tool.Post(ctx, "/account/reset", server.ResetRequest{Who: args[0], Hours: *hours}, &a); err != nil {
				return err
			}
			NoteProposed(std, a.Proposal)
			if *asJSON {
				return cli.PrintJSON(std.Out, a)
			}
			fmt.Fprintln(std.Out, a.Code)
			fmt.Fprintf(std.Err,
				"For %s (%s), once, until %s. Be sure whom you give it to: whoever has it can sign in as them.\n",
				a.Account.Login, a.Account.Name, when(a.Expires.Unix()))
			return nil
		})
	hours = c.Flags.Int("hours", 24, "how many `hours` the code is good, at most 72")
	asJSON = c.Flags.Bool("json", false, "print JSON")
	return c
}

func accountMergeCommand() *cli.Command {
	var reason *string
	c := AccountTool("account merge", "STAYS GOES",
		"make one of two accounts of the same person part of the other; this cannot be undone",
		"motcua account merge --data /var/lib/motcua/directory --reason \"công dân đăng ký hai lần\" an.nguyen "+
			"an.nguyen2",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			if *reason == "" {
				return cli.Usagef("account merge: give --reason")
			}
			var a directory.Account
			if err := tool.Post(ctx, "/account/merge",
				server.MergeRequest{Survivor: args[0], Merged: args[1], Reason: *reason}, &a); err != nil {
				return err
			}
			fmt.Fprintf(std.Out, "%s stays, with the dossiers and the history of both. The other signs in no more.\n", a.Login)
			return nil
		})
	reason = c.Flags.String("reason", "", "`why`; the person can read it")
	return c
}

func accountFactorListCommand() *cli.Command {
	var asJSON *bool
	c := AccountTool("account factor list", "WHO", "list the second factors of an account",
		"motcua account factor list --data /var/lib/motcua/directory nam.dienkhanh",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			a, err := getAccount(ctx, tool, args[0])
			if err != nil {
				return err
			}
			if *asJSON {
				return cli.PrintJSON(std.Out, a.Factors)
			}
			for _, f := range a.Factors {
				fmt.Fprintf(std.Out, "%s  %s  %s  %s\n", f.ID, f.Kind, when(f.Added), f.Label)
			}
			return nil
		})
	asJSON = c.Flags.Bool("json", false, "print JSON")
	return c
}

func accountFactorRemoveCommand() *cli.Command {
	return AccountTool("account factor remove", "WHO FACTOR", "remove a lost second factor; first check who asks for it",
		"motcua account factor remove --data /var/lib/motcua/directory nam.dienkhanh 6f1c0a94d27be3580c41a7f2",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			var a directory.Account
			if err := tool.Post(ctx, "/account/factor/remove", server.FactorRequest{Who: args[0], Factor: args[1]},
				&a); err != nil {
				return err
			}
			fmt.Fprintf(std.Out, "%s has %d second factors left.\n", a.Login, len(a.Factors))
			return nil
		})
}
