package provincecmd

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	changes "motcua/directory/command"
	"motcua/directory/state"
)

// reviseCommands cancel, postpone and correct decisions: on offices, on levels, or all of a day.
func reviseCommands() (out []*cli.Command) {
	for _, r := range []struct {
		kind        directory.ActKind
		short, days string
	}{
		{directory.ActCancel, "take back what was to happen to %s on a day that has not come", "--on 01/07/2027"},
		{directory.ActPostpone, "move what is to happen to %s on a day to another day", "--on 01/07/2027 --to 01/01/2028"},
		{directory.ActCorrect, "undo from today on what happened to %s by mistake on a day", "--on 01/07/2026"},
	} {
		example := fmt.Sprintf(`%s --data /var/lib/motcua/directory %s --decision "CV 12/UBND"`, r.kind, r.days)
		out = append(out,
			changeCommand("office "+string(r.kind), "OFFICE…", fmt.Sprintf(r.short, "offices"),
				"motcua office "+example+" H32.22651", func(c *cli.Command) planner { return reviseOffices(c, r.kind) }),
			changeCommand("office level "+string(r.kind), "ID…", fmt.Sprintf(r.short, "levels"),
				"motcua office level "+example+" special", func(c *cli.Command) planner { return reviseLevels(c, r.kind) }),
		)
	}
	return out
}

func reviseOffices(c *cli.Command, kind directory.ActKind) planner {
	all := c.Flags.Bool("all", false, "all offices and levels of that day, in place of codes")
	to := revisionFlags(c, kind)
	return func(codes []directory.OfficeCode) (q changes.ChangeOffices, err error) {
		if *all == (len(codes) > 0) {
			return q, cli.Usagef("%s: give either codes or --all, as in: %s", c.Name, c.Example)
		}
		if *all {
			q.All = kind
		}
		for _, code := range codes {
			q.Offices = append(q.Offices, changes.OfficeChange{Kind: kind, Office: code})
		}
		q.To, err = to()
		return q, err
	}
}

func reviseLevels(c *cli.Command, kind directory.ActKind) planner {
	to := revisionFlags(c, kind)
	return func(ids []directory.OfficeCode) (q changes.ChangeOffices, err error) {
		for _, id := range ids {
			q.Levels = append(q.Levels, changes.LevelChange{Kind: kind, Level: directory.Level{ID: directory.LevelID(id)}})
		}
		q.To, err = to()
		return q, err
	}
}

// revisionFlags says what --on means to a revision, and adds --to to a postponement. It returns what reads --to.
func revisionFlags(c *cli.Command, kind directory.ActKind) func() (directory.Date, error) {
	c.Flags.Lookup("on").Usage = "the `day` for which it was decided: 2027-07-01 or 01/07/2027"
	if kind != directory.ActPostpone {
		return func() (directory.Date, error) { return "", nil }
	}
	to := c.Flags.String("to", "", "the `day` on which it is to happen instead")
	return func() (directory.Date, error) {
		d, err := dateOf(*to)
		if err != nil {
			return "", cli.Usagef("%s: --to: %v", c.Name, err)
		}
		return d, nil
	}
}

// revisionWords says which periods of an office a revision changes.
func revisionWords(before, after directory.Office) (out []string) {
	say := func(format string, a ...any) { out = append(out, string(after.Code)+": "+fmt.Sprintf(format, a...)) }
	name := after.NameOn(after.Valid.To).VI
	switch {
	case before.Valid == after.Valid:
	case after.Valid.To == "" && before.Valid.To != "":
		say("%q goes on; it does not close with %s", name, Day(before.Valid.To))
	case len(after.Successors) > 0:
		say("%q is there %s; then taken over by %s", name, period(after.Valid), cli.Names(after.Successors))
	default:
		say("%q is there %s", name, period(after.Valid))
	}
	for _, n := range after.Names {
		if !slices.Contains(before.Names, n) {
			say("is named %q %s", n.Text.VI, period(n.Valid))
		}
	}
	for _, u := range after.Parents {
		if !slices.Contains(before.Parents, u) {
			say("is under %s %s", cli.Dash(string(u.Parent)), period(u.Valid))
		}
	}
	return out
}

func printSameDay(w io.Writer, s state.SameDay) {
	if n := len(s.Procedures); n > 0 {
		fmt.Fprintf(w, "  procedures published or withdrawn for that day stay so: %d (%s); "+
			"see motcua catalogue cancel, postpone and publish\n", n, brief(strings.Join(s.Procedures, ", ")))
	}
	if s.Roles > 0 {
		fmt.Fprintf(w, "  roles in these offices that begin or end with that day stay so: %d; see motcua account grant\n",
			s.Roles)
	}
}
