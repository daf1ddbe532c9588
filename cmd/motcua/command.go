package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/cmd/internal/breachcmd"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/provincecmd"
	"motcua/cmd/internal/recordscmd"
)

// errHelp ends a command after it printed help somebody asked for.
var errHelp = errors.New("help")

// doubtError is that nothing is wrong for certain.
type doubtError struct{ message string }

func (e *doubtError) Error() string { return e.message }

// commands lists every command, in the order help shows them.
func commands() []*cli.Command {
	return slices.Concat(
		demoCommands(),
		nodeCommands(),
		nodeUpdateCommands(),
		hostCommands(),
		directoryCommands(),
		monitoringCommands(),
		provincecmd.CatalogueCommands(),
		officeCommands(),
		provincecmd.ReformCommands(),
		provincecmd.CalendarCommands(),
		settingsCommands(),
		provincecmd.ProposalCommands(),
		engineerCommands(),
		provincecmd.AccountCommands(),
		moveInCommands(),
		keyCommands(),
		bundleCommands(),
		relayCommands(),
		releaseCommands(),
		[]*cli.Command{frontCommand()},
		recordscmd.Commands(),
		guardianCommands(),
		recoveryCommands(),
		[]*cli.Command{breachcmd.Command()},
		benchCommands(),
		[]*cli.Command{mockNationalCommand(), eventsReceiveCommand(), verifyCommand(), versionCommand()},
	)
}

// dispatch finds the command of the longest matching name and runs it.
func dispatch(ctx context.Context, std cli.Stdio, args []string) error {
	all := commands()
	if len(args) == 0 || asksHelp(args[0]) {
		printOverview(std.Out, all)
		if len(args) == 0 {
			return cli.Usagef("which command? See the list above, and motcua COMMAND --help")
		}
		return errHelp
	}
	c, rest := find(all, args)
	if group := groupOf(all, args[0]); c == nil && len(group) > 0 {
		printCommands(std.Out, group)
		if asksHelp(args[len(args)-1]) {
			return errHelp
		}
		return cli.Usagef("no command %q; see the list above, and motcua COMMAND --help",
			strings.Join(args[:min(2, len(args))], " "))
	}
	if c == nil {
		return cli.Usagef("unknown command %q; motcua --help lists them", strings.Join(args[:min(2, len(args))], " "))
	}
	return invoke(ctx, c, std, rest)
}

func find(all []*cli.Command, args []string) (*cli.Command, []string) {
	var best *cli.Command
	words := 0
	for _, c := range all {
		w := strings.Fields(c.Name)
		if len(w) > words && len(args) >= len(w) && slices.Equal(w, args[:len(w)]) {
			best, words = c, len(w)
		}
	}
	return best, args[words:]
}

// invoke parses flags wherever they stand among the arguments, and runs the command.
func invoke(ctx context.Context, c *cli.Command, std cli.Stdio, args []string) error {
	var plain []string
	for len(args) > 0 {
		if err := c.Flags.Parse(args); err != nil {
			if errors.Is(err, flag.ErrHelp) {
				c.PrintHelp(std.Out)
				return errHelp
			}
			return cli.Usagef("%s: %v; see motcua %s --help", c.Name, err, c.Name)
		}
		args = c.Flags.Args()
		if len(args) > 0 {
			plain, args = append(plain, args[0]), args[1:]
		}
	}
	if c.Args == "" && len(plain) > 0 {
		if scheme, rest, _ := strings.Cut(plain[0], "://"); strings.ContainsAny(rest, "@=") {
			plain[0] = scheme + "://…" // it may hold a password
		}
		return cli.Usagef("%s takes no %q; see motcua %s --help", c.Name, plain[0], c.Name)
	}
	if name := c.GarbledFlag(); name != "" {
		return cli.Usagef("%s: --%s has a byte that is not UTF-8; set the terminal to UTF-8, or save the script as UTF-8",
			c.Name, name)
	}
	return forOwner(c, func() error { return c.Run(ctx, std, plain) })
}

func printOverview(w io.Writer, all []*cli.Command) {
	fmt.Fprint(w, "motcua: the one-stop public-service system of a province, as a federation of offices\n\n")
	printCommands(w, all)
	fmt.Fprint(w, "\nTry it: motcua demo\nmotcua COMMAND --help explains one command, with an example.\n")
}

func printCommands(w io.Writer, cs []*cli.Command) {
	for _, c := range cs {
		fmt.Fprintf(w, "  motcua %-20s %s\n", c.Name, c.Short)
	}
}

func asksHelp(word string) bool { return word == "--help" || word == "-h" || word == "help" }

// groupOf are the commands whose name begins with a word.
func groupOf(all []*cli.Command, word string) (out []*cli.Command) {
	for _, c := range all {
		if strings.HasPrefix(c.Name, word+" ") {
			out = append(out, c)
		}
	}
	return out
}
