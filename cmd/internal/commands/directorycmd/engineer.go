package directorycmd

import (
	"context"
	"fmt"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/remoteadmin"
	"motcua/crypto/digest"
	"motcua/directory/admin"
	"motcua/directory/input"
)

// EngineerCommands give a person of the province an identity on their own machine.
func EngineerCommands() []*cli.Command {
	return []*cli.Command{
		engineerInitCommand(), engineerAdmitCommand(), engineerJoinCommand(), engineerListCommand(),
		engineerRevokeCommand(),
	}
}

const ownFolder = "`folder` on your own machine"

func engineerInitCommand() *cli.Command {
	c := cli.New("engineer init", "", "make a key on your own machine, to run the directory's commands from there",
		"motcua engineer init --data ~/.motcua")
	dir := c.DataFlag(ownFolder)
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		key, err := remoteadmin.Folder(*dir).Init()
		if err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		fmt.Fprintf(std.Out, "%s\nThis names the machine and is no secret. Enter it at the centre's node under "+
			"Province, Own machines;\nor on a server: motcua engineer admit\n", key)
		return nil
	}
	return c
}

func machineKeyOf(s string) (digest.Digest, error) {
	key, err := digest.Parse(strings.ToLower(input.Code(s)))
	if err != nil {
		return key, cli.Usagef("%q is no key of a machine: want the 64 characters that motcua engineer init prints", s)
	}
	return key, nil
}

func engineerAdmitCommand() *cli.Command {
	var label *string
	c := provincecmd.AccountTool("engineer admit", "WHO KEY", "on a server: let a machine act for its owner, for a year",
		"motcua engineer admit --data /var/lib/motcua/directory --label laptop vanhanh.tinh KEY",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			key, err := machineKeyOf(args[1])
			if err != nil {
				return err
			}
			var out admin.Machines
			q := admin.MachineRequest{Key: key, Who: args[0], Label: input.Line(*label)}
			if err := tool.Post(ctx, "/machines", q, &out); err != nil {
				return err
			}
			fmt.Fprintf(std.Out, "Admitted. On that machine:\nmotcua engineer join --data ~/.motcua %s\n", out.Servers)
			return nil
		})
	label = c.Flags.String("label", "laptop", "`name` of the machine, for the history")
	return c
}

func engineerJoinCommand() *cli.Command {
	c := cli.New("engineer join", "SERVERS", "tell your admitted machine where the directory is",
		"motcua engineer join --data ~/.motcua SERVERS")
	dir := c.Flags.String("data", "", ownFolder)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		servers, err := admin.ParseServers(strings.Join(args, ""))
		if err != nil {
			return cli.Usagef("%s: %v", c.Name, err)
		}
		tool, err := provincecmd.DirectoryTool(c.Name, *dir)
		if err == nil {
			err = remoteadmin.Folder(*dir).Join(servers)
		}
		if err == nil {
			err = tool.Get(ctx, "/machines", nil)
		}
		if err == nil {
			fmt.Fprintf(std.Out, "The directory knows this machine. Give its commands --data %s\n", *dir)
		}
		return err
	}
	return c
}

func engineerListCommand() *cli.Command {
	var asJSON *bool
	c := provincecmd.AccountTool("engineer list", "", "list your machines; for an operator, everybody's",
		"motcua engineer list --data ~/.motcua",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, _ []string) error {
			var all admin.Machines
			if err := tool.Get(ctx, "/machines", &all); err != nil {
				return err
			}
			if *asJSON {
				return cli.PrintJSON(std.Out, all)
			}
			t := cli.Columns(std.Out)
			for _, m := range all.Machines {
				state := "until " + provincecmd.Day(m.Until)
				if m.Revoked {
					state = "revoked"
				}
				fmt.Fprintf(t, "%s\t%s\t%s\t%s\n", m.Login, m.Label, state, m.Key)
			}
			return t.Flush()
		})
	asJSON = c.Flags.Bool("json", false, "print JSON")
	return c
}

func engineerRevokeCommand() *cli.Command {
	return provincecmd.AccountTool("engineer revoke", "KEY", "revoke a machine's access, at once and permanently",
		"motcua engineer revoke --data ~/.motcua KEY",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			key, err := machineKeyOf(args[0])
			if err == nil {
				err = tool.Post(ctx, "/machines/revoke", admin.MachineRequest{Key: key}, nil)
			}
			if err == nil {
				fmt.Fprintln(std.Out, "Revoked. See what it has done: motcua province history")
			}
			return err
		})
}
