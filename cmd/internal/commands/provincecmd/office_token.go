package provincecmd

import (
	"context"
	"fmt"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/server"
)

func officeTokenCommand() *cli.Command {
	c := cli.New("office token", "OFFICE",
		"issue a token with which one machine becomes an office's node, once; list them; take one back",
		"motcua office token --data /var/lib/motcua/directory H32.22651\n"+
			"motcua office token --data /var/lib/motcua/directory --list\n"+
			"motcua office token --data /var/lib/motcua/directory --void 3f9ac2d1")
	reach := DirectoryFlag(c)
	hours := c.Flags.Int("hours", 24, "how many `hours` the token is good")
	replace := c.Flags.Bool("replace", false, "the office has a machine that runs, and another is to take its place")
	list := c.Flags.Bool("list", false, "list the tokens that nobody has used and that are still good")
	void := c.Flags.String("void", "", "take the token of this `id` back, as --list shows it")
	asJSON := c.Flags.Bool("json", false, "with --list: print every token as JSON, for programs")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if *list || *void != "" {
			if len(args) > 0 || *list && *void != "" {
				return cli.Usagef("office token: --list and --void stand alone, as in: %s", c.Example)
			}
		} else if len(args) != 1 {
			return cli.Usagef("office token: name the office by its code, as in: %s", c.Example)
		}
		tool, err := reach(ctx)
		switch {
		case err != nil:
			return err
		case *list:
			return listTokens(ctx, std, tool, *asJSON)
		case *void != "":
			return voidToken(ctx, std, tool, *void)
		}
		return issueToken(ctx, std, tool, server.TokenRequest{
			Office: directory.OfficeCode(args[0]), Hours: *hours, Replace: *replace,
		})
	}
	return c
}

func issueToken(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, q server.TokenRequest) error {
	var t server.TokenAnswer
	if err := tool.Post(ctx, "/token", q, &t); err != nil {
		return err
	}
	fmt.Fprintln(std.Out, t.Token)
	fmt.Fprintf(std.Err, "Good once, until %s. Whoever has it can become %s: hand it over like a key.\n",
		cli.ShortTime(t.Expires), q.Office)
	if old := t.Replaces; old != nil {
		fmt.Fprintf(std.Err, "The office has a machine: key %s at %s, enrolled on %s. "+
			"Its key is revoked once another has enrolled with this token, and not before.\n"+
			"To keep its records, use motcua node move; if it is lost, give the token to motcua restore.\n",
			old.Key, old.Addr, cli.ShortTime(old.Enrolled))
	}
	NoteProposed(std, t.Proposal)
	return nil
}

func listTokens(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, asJSON bool) error {
	var all []server.TokenStatus
	if err := tool.Get(ctx, "/tokens", &all); err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(std.Out, all)
	}
	w := cli.Columns(std.Out)
	open := 0
	for _, t := range all {
		if t.State == server.TokenOpen {
			fmt.Fprintf(w, "%s\t%s\tgood until %s\n", t.ID, t.Office, cli.ShortTime(t.Expires))
			open++
		}
	}
	w.Flush()
	if open == 0 {
		fmt.Fprintln(std.Out, "no token is outstanding")
	}
	return nil
}

func voidToken(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, id string) error {
	var t server.TokenStatus
	if err := tool.Post(ctx, "/void", server.VoidRequest{ID: id}, &t); err != nil {
		return err
	}
	fmt.Fprintf(std.Out, "The token %s of %s enrols nobody any more.\n", t.ID, t.Office)
	return nil
}
