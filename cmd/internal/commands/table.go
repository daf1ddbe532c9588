package commands

import (
	"context"
	"io"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/cli/resolve"
	"motcua/cmd/internal/commands/democmd"
	"motcua/cmd/internal/commands/directorycmd"
	"motcua/cmd/internal/commands/doctorcmd"
	"motcua/cmd/internal/commands/nodecmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/commands/settingscmd"
	"motcua/cmd/internal/commands/verifycmd"
	"motcua/cmd/internal/pilot"
	"motcua/cmd/internal/system"
)

// All lists every command, in the order help shows them.
func All() []*cli.Command {
	all := slices.Concat(
		democmd.DemoCommands(),
		pilot.Commands(dispatch),
		nodecmd.Commands(),
		nodecmd.UpdateCommands(),
		nodecmd.StandbyCommands(),
		hostCommands(),
		directorycmd.Commands(),
		provincecmd.MonitoringCommands(),
		provincecmd.CatalogueCommands(),
		provincecmd.OfficeCommands(),
		provincecmd.ReformCommands(),
		provincecmd.CalendarCommands(),
		settingscmd.Commands(),
		provincecmd.ProposalCommands(),
		directorycmd.EngineerCommands(),
		provincecmd.AccountCommands(),
		nodecmd.MoveInCommands(),
		directorycmd.KeyCommands(),
		nodecmd.BundleCommands(),
		nodecmd.RelayCommands(),
		directorycmd.ReleaseCommands(),
		[]*cli.Command{nodecmd.FrontCommand()},
		nodecmd.RecordsCommands(),
		nodecmd.GuardianCommands(),
		directorycmd.RecoveryCommands(),
		[]*cli.Command{nodecmd.BreachCommand()},
		democmd.BenchCommands(),
		[]*cli.Command{democmd.MockNationalCommand(), democmd.EventsReceiveCommand(), verifycmd.Command(), versionCommand()},
		[]*cli.Command{cli.CompletionCommand(), cli.ManualCommand(Table)},
	)
	return append([]*cli.Command{doctorcmd.AnyCommand(), pilot.RestoreCommand(dispatch, all)}, all...)
}

// Table is the command line: the commands, under the headings of the overview.
func Table() cli.Table {
	return cli.Table{
		About: "the one-stop public-service system of a province, as a federation of offices", Commands: All(),
		Groups: cli.Groups, Sections: cli.Sections,
	}
}

// longWork are the commands that may last and cannot tell how far they have come. Others show a bar of their own.
var longWork = []string{
	"verify", "node check", "node archive", "node connections", "node update now", "node update back",
	"node update from", "node take-over", "directory recover", "host enrol",
}

// dispatch runs a command line. The error is in the language of the command.
func dispatch(ctx context.Context, std cli.Stdio, args []string) error {
	installed := filepath.Dir(system.NodeFolder())
	if len(args) > 0 && args[0] == cli.CompleteWord {
		Table().Complete(std.Out, args[1:], func(c *cli.Command) []cli.Topic {
			if resolve.Folder(io.Discard, c, args, installed) != nil {
				return nil
			}
			return resolve.Choices(ctx, c)
		})
		return nil
	}
	c, args, err := Table().Parse(std.Out, args)
	if err != nil {
		return err
	}
	if err := c.ChooseLanguage(); err != nil {
		return err
	}
	std.Lang = c.Lang()
	err = execute(ctx, std, c, args, installed)
	return c.Lang().Translate(err)
}

// execute runs a command, after it has filled in the data folder and the codes of offices.
func execute(ctx context.Context, std cli.Stdio, c *cli.Command, args []string, installed string) error {
	if err := checkPlaceholders(std, c); err != nil {
		return err
	}
	if err := resolve.Folder(std.Err, c, args, installed); err != nil {
		return err
	}
	if err := resolve.Offices(ctx, std.Err, c, args); err != nil {
		return err
	}
	if slices.Contains(longWork, c.Name) {
		var stop func()
		std, stop = cli.Busy(std, c.Name)
		defer stop()
	}
	return serving.ForOwner(c, func() error { return c.Execute(ctx, std, args) })
}
