package provincecmd

import (
	"context"
	"errors"
	"fmt"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/admin"
	changes "motcua/directory/command"
	"motcua/directory/input"
	"motcua/node/office/console"
)

// ChangeFlags are the flags of every command that carries out a decision on offices.
type ChangeFlags struct {
	Dir, on, decision      *string
	DryRun, Anyway, AsJSON *bool
}

// changeCommand makes a command that carries out a decision. Plan turns its arguments into changes; it is called once
// the flags are read.
func changeCommand(name, args, short, example string, setup func(c *cli.Command) planner) *cli.Command {
	c := cli.New(name, args, short, example)
	f := ChangeFlags{
		Dir:      c.Flags.String("data", "", DirectoryFolder),
		on:       c.Flags.String("on", "", "first `day` on which it holds: 2025-07-01 or 01/07/2025"),
		decision: c.Flags.String("decision", "", "the `decision` that it follows"),
		DryRun:   c.Flags.Bool("dry-run", false, "say what it would do, and do nothing"),
		Anyway:   c.Flags.Bool("anyway", false, "do it although procedures cannot be accepted then, or the day is past"),
		AsJSON:   c.JSONFlag(),
	}
	plan := setup(c)
	c.Run = func(ctx context.Context, std cli.Stdio, words []string) error {
		codes := make([]directory.OfficeCode, len(words))
		for i, w := range words {
			codes[i] = directory.OfficeCode(w)
		}
		if len(codes) == 0 && c.Flags.Lookup("all") == nil || *f.on == "" || *f.decision == "" {
			return cli.Usagef("%s: give --on, --decision and %s, as in: %s", name, args, example)
		}
		q, err := plan(codes)
		if err != nil {
			return err
		}
		if q.On, err = dateOf(*f.on); err != nil {
			return cli.Usagef("%s: --on: %v", name, err)
		}
		q.Decision = *f.decision
		return f.CarryOut(ctx, std, name, q)
	}
	return c
}

// dateOf reads a date as people write it.
func dateOf(s string) (directory.Date, error) {
	if day, ok := input.Date(s); ok {
		return directory.Date(day), nil
	}
	return "", cli.Errorf("date %q: want 2025-07-01 or 01/07/2025", s)
}

func (f ChangeFlags) CarryOut(ctx context.Context, std cli.Stdio, name string, change changes.ChangeOffices) error {
	tool, err := DirectoryTool(name, *f.Dir)
	if err != nil {
		return err
	}
	if tool.Remote {
		return f.propose(ctx, std, tool, change)
	}
	q := admin.OfficeRequest{ChangeOffices: change, DryRun: *f.DryRun, Anyway: *f.Anyway}
	if q.DryRun {
		q.Ended = console.EndedStates()
	}
	var a admin.OfficeAnswer
	if err := tool.Post(ctx, "/offices", q, &a); err != nil {
		return err
	}
	if *f.AsJSON {
		err = cli.PrintJSON(std.Out, a)
	} else {
		printOfficeAnswer(std.Out, a, q.DryRun)
	}
	if a.Blocked {
		err = errors.Join(err,
			fmt.Errorf("%s: nothing was changed, for the reasons above: "+
				"put them in order first, or repeat it with --anyway", name))
	}
	return err
}

func officeOpenCommand() *cli.Command {
	return changeCommand("office open", "CODE", "open an office from a day on",
		"motcua office open --data /var/lib/motcua/directory --on 01/07/2027 --decision \"NQ 12/NQ-UBTVQH16\" "+
			"--level commune --parent H32 --unit 22999 --name \"Ủy ban nhân dân phường Sông Cái\" H32.22999",
		func(c *cli.Command) planner {
			n := nameFlags(c)
			level, parent := c.Flags.String("level", "", "`id` of its level: see office level list"),
				c.Flags.String("parent", "", "the `office` above it; none for the province")
			unit := c.Flags.String("unit", "", "official `code` of its administrative unit, if it has one")
			address, phone := c.Flags.String("address", "", "`address`"), c.Flags.String("phone", "", "telephone `number`")
			return func(codes []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				if len(codes) != 1 || *level == "" || *n.name == "" {
					return q, cli.Usagef("office open: give --level, --name and one code, as in: %s", c.Example)
				}
				o := &directory.Office{
					Code: codes[0], Unit: *unit, Level: directory.LevelID(*level), Parent: directory.OfficeCode(*parent),
					Names: []directory.Named{{Text: n.text()}}, Place: n.where(),
					Address: directory.Text{VI: *address}, Phone: *phone,
				}
				q.Offices = []changes.OfficeChange{{Kind: directory.ActOpen, Office: o.Code, Opened: o}}
				return q, nil
			}
		})
}

// names are the flags of a name.
type names struct{ name, nameEN, place, placeEN *string }

func nameFlags(c *cli.Command) names {
	return names{
		c.Flags.String("name", "", "`name` in Vietnamese"), c.Flags.String("name-en", "", "`name` in English"),
		c.Flags.String("place", "", "`name` of the administrative unit alone, as in \"phường Bắc Nha Trang\""),
		c.Flags.String("place-en", "", "the same in `English`"),
	}
}

func (n names) text() directory.Text  { return directory.Text{VI: *n.name, EN: *n.nameEN} }
func (n names) where() directory.Text { return directory.Text{VI: *n.place, EN: *n.placeEN} }
