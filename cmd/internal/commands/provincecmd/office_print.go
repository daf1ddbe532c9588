package provincecmd

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/normalize"
	"motcua/directory/server"
	"motcua/directory/state"
)

// printOfficeAnswer says in words what a decision changes, and whom it concerns.
func printOfficeAnswer(w io.Writer, a admin.OfficeAnswer, dry bool) {
	p := a.Preview
	for _, o := range p.After {
		var before directory.Office
		if i := slices.IndexFunc(p.Before, func(b directory.Office) bool { return b.Code == o.Code }); i >= 0 {
			before = p.Before[i]
		}
		words := officeWords(before, o, p.On)
		if p.Revision != "" {
			words = revisionWords(before, o)
		}
		for _, line := range words {
			fmt.Fprintln(w, line)
		}
	}
	for _, l := range p.Levels {
		fmt.Fprintf(w, "level %s (%s): there %s\n", l.ID, l.Name.VI, period(l.Valid))
	}
	printOfficeEffects(w, p)
	printSameDay(w, p.SameDay)
	printOfficeDossiers(w, a.Dossiers)
	switch {
	case dry:
		fmt.Fprintln(w, "\nNothing was changed: this is a preview.")
	case !a.Blocked:
		fmt.Fprintf(w, "\nDone; rows new or changed: %d. Every node has it with the next edition.\n", a.Changed)
	}
}

// officeWords says what becomes of one office.
func officeWords(before, after directory.Office, on directory.Date) (out []string) {
	name := func(o directory.Office, d directory.Date) string { return o.NameOn(d).VI }
	say := func(format string, a ...any) {
		out = append(out, fmt.Sprintf("%s: ", after.Code)+fmt.Sprintf(format, a...))
	}
	yesterday := on.AddDays(-1)
	switch {
	case before.Code == "" || before.Valid.Empty():
		say("opens on %s as %q, level %s, under %s", Day(on), name(after, on), after.Level, cli.Dash(string(after.Parent)))
		return out
	case !after.Valid.Contains(on) && after.Valid.To == yesterday:
		say("%q closes with %s; taken over by %s", name(after, yesterday), Day(yesterday), cli.Names(after.Successors))
		return out
	case before.Valid.To != after.Valid.To:
		say("%q goes on; it does not close with %s", name(after, yesterday), Day(before.Valid.To))
	}
	if was, is := name(before, on), name(after, on); was != is {
		say("%q is named %q from %s on", was, is, Day(on))
	}
	if was, is := before.ParentOn(on), after.ParentOn(on); was != is {
		say("is under %s instead of %s from %s on", cli.Dash(string(is)), cli.Dash(string(was)), Day(on))
	}
	if n := len(after.Acts); n > 0 && after.Acts[n-1].Kind == directory.ActAbsorb {
		say("takes over from %s", cli.Names(after.Acts[n-1].Others))
	}
	return out
}

func Day(d directory.Date) string {
	if d == "" {
		return "-"
	}
	return d.Time().Format("02/01/2006")
}

func period(p directory.Period) string {
	switch {
	case p.Empty():
		return "on no day"
	case p.From == "" && p.To == "":
		return "always"
	case p.To == "":
		return "from " + Day(p.From)
	case p.From == "":
		return "until " + Day(p.To)
	}
	return Day(p.From) + " to " + Day(p.To)
}

func printOfficeEffects(w io.Writer, p state.OfficePreview) {
	if p.Past {
		fmt.Fprintf(w, "! %s has come already: what was done since was done under the old order\n", Day(p.On))
	}
	for _, n := range p.Named {
		what := "the office " + string(n.Office)
		if n.Level != "" {
			what = "the level " + string(n.Level)
		}
		where := "in charge"
		if n.Step.VI != "" {
			where = "step " + n.Step.VI
		}
		fmt.Fprintf(w, "! procedure %s version %d (%s), %s: names %s, which is no more: publish a new version\n",
			n.Procedure, n.Version, brief(n.Name.VI), where, what)
	}
	for _, r := range p.Routes {
		where := fmt.Sprintf("procedure %s version %d (%s), step %s", r.Procedure, r.Version, brief(r.Name.VI), r.Step.VI)
		if r.Lost > 0 {
			fmt.Fprintf(w, "! %s: for %d offices, such as %s, nobody of the level %s is above them: "+
				"dossiers could not be accepted\n", where, r.Lost, r.Example, r.Level)
		}
		if r.Moved > 0 {
			fmt.Fprintf(w, "  %s: done elsewhere for %d offices; for %s, at %s instead of %s\n", where, r.Moved,
				r.Example, cli.Dash(string(r.Will)), cli.Dash(string(r.Was)))
		}
	}
	for _, o := range slices.Sorted(maps.Keys(p.Staff)) {
		if n := p.Staff[o]; n > 0 {
			fmt.Fprintf(w, "  %s closes: %d accounts have a role there after that day; give them roles elsewhere\n", o, n)
		}
	}
	for _, n := range p.Nodes {
		fmt.Fprintf(w, "  %s closes: its node at %s is in use; let it finish its dossiers or hand them over, "+
			"then revoke its key\n", n.Office, n.Addr)
	}
}

// brief shortens a name to a line.
func brief(s string) string {
	r := []rune(s)
	if len(r) <= 50 {
		return s
	}
	return string(r[:49]) + "…"
}

func printOfficeDossiers(w io.Writer, open []state.OpenTracks) {
	roots, holders := map[directory.OfficeCode]int{}, map[directory.OfficeCode]int{}
	for _, t := range open {
		roots[t.Root] += t.Count
		if t.Holder != t.Root {
			holders[t.Holder] += t.Count
		}
	}
	for _, o := range slices.Sorted(maps.Keys(roots)) {
		fmt.Fprintf(w, "  %s has accepted %d dossiers that are not finished\n", o, roots[o])
	}
	for _, o := range slices.Sorted(maps.Keys(holders)) {
		fmt.Fprintf(w, "  %s works on %d dossiers of other offices\n", o, holders[o])
	}
}

func officeListCommand() *cli.Command {
	c := cli.New("office list", "", "list the offices of a day",
		"motcua office list --data /var/lib/motcua/directory --on 01/07/2025 --level commune")
	reach := DirectoryFlag(c)
	on := c.Flags.String("on", "", "`day`; today, unless given")
	level, all := c.Flags.String("level", "", "of this `level` alone, by its id or name"),
		c.Flags.Bool("all", false, "those too that are not there on the day")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		on, err := onOrToday(c.Name, *on)
		if err != nil {
			return err
		}
		var chart server.Chart
		if err := reach.Get(ctx, "/offices", &chart); err != nil {
			return err
		}
		if *level, err = LevelNamed(chart.Levels, *level); err != nil {
			return err
		}
		chart.Offices = slices.DeleteFunc(chart.Offices, func(o directory.Office) bool {
			return !*all && !o.Valid.Contains(on) || *level != "" && string(o.Level) != *level
		})
		if *asJSON {
			return cli.PrintJSON(std.Out, chart.Offices)
		}
		t := cli.Columns(std.Out)
		for _, o := range chart.Offices {
			node := ""
			if slices.Contains(chart.Nodes, o.Code) {
				node = "node"
			}
			fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t%s\n", o.Code, o.NameOn(on).VI, o.Level, cli.Dash(string(o.ParentOn(on))),
				period(o.Valid), node)
		}
		return t.Flush()
	}
	return c
}

// LevelNamed finds the id of a level by what a person calls it: commune, "Cấp xã" or "xã".
func LevelNamed(all []directory.Level, said string) (id string, err error) {
	if said == "" {
		return "", nil
	}
	var names []string
	for _, l := range all {
		if name := normalize.Fold(l.Name.VI); said == string(l.ID) || normalize.Fold(said) == name ||
			"cap "+normalize.Fold(said) == name {
			return string(l.ID), nil
		}
		names = append(names, string(l.ID))
	}
	return "", fmt.Errorf("office list: there is no level %q; levels are %s", said, strings.Join(names, ", "))
}

func onOrToday(name, on string) (directory.Date, error) {
	if on == "" {
		return directory.DateOf(time.Now()), nil
	}
	d, err := dateOf(on)
	if err != nil {
		return "", cli.Usagef("%s: --on: %v", name, err)
	}
	return d, nil
}

func officeShowCommand() *cli.Command {
	c := cli.New("office show", "OFFICE",
		"show an office with its history: names, offices above, decisions, successors",
		"motcua office show --data /var/lib/motcua/directory H32.22366")
	reach := DirectoryFlag(c)
	asJSON := c.JSONFlag()
	c.NeedArg("name one office by its code")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		var chart server.Chart
		if err := reach.Get(ctx, "/offices", &chart); err != nil {
			return err
		}
		i := slices.IndexFunc(chart.Offices, func(o directory.Office) bool { return string(o.Code) == args[0] })
		if i < 0 {
			return fmt.Errorf("office show: there is no office %s; motcua office list --all names them", args[0])
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, chart.Offices[i])
		}
		printOffice(std.Out, chart, chart.Offices[i])
		return nil
	}
	return c
}

func printOffice(w io.Writer, chart server.Chart, o directory.Office) {
	t := cli.Columns(w)
	fmt.Fprintf(t, "office\t%s\nlevel\t%s\nunit\t%s\nthere\t%s\n", o.Code, o.Level, cli.Dash(o.Unit), period(o.Valid))
	fmt.Fprintf(t, "phone\t%s\naddress\t%s\n", cli.Dash(o.Phone), cli.Dash(o.Address.VI))
	for _, n := range o.Names {
		fmt.Fprintf(t, "name\t%s\t%s\n", n.Text.VI, period(n.Valid))
	}
	if len(o.Parents) == 0 {
		fmt.Fprintf(t, "under\t%s\n", cli.Dash(string(o.Parent)))
	}
	for _, u := range o.Parents {
		fmt.Fprintf(t, "under\t%s\t%s\n", cli.Dash(string(u.Parent)), period(u.Valid))
	}
	if len(o.Successors) > 0 {
		fmt.Fprintf(t, "taken over by\t%s\n", cli.Names(o.Successors))
	}
	for _, p := range chart.Offices {
		if slices.Contains(p.Successors, o.Code) {
			fmt.Fprintf(t, "took over\t%s\t%s\n", p.Code, p.NameOn(p.Valid.To).VI)
		}
	}
	for _, a := range o.Acts {
		fmt.Fprintf(t, "decision\t%s\t%s from %s %s\n", a.Decision, a.Kind, Day(a.On),
			strings.TrimPrefix(cli.Names(a.Others), "-"))
	}
	t.Flush()
}

func levelListCommand() *cli.Command {
	c := cli.New("office level list", "", "list the levels of administration, nearest to the citizen first",
		"motcua office level list --data /var/lib/motcua/directory")
	reach := DirectoryFlag(c)
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var chart server.Chart
		if err := reach.Get(ctx, "/offices", &chart); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, chart.Levels)
		}
		t := cli.Columns(std.Out)
		for _, l := range chart.Levels {
			fmt.Fprintf(t, "%s\t%s\trank %d\t%s\n", l.ID, l.Name.VI, l.Rank, period(l.Valid))
		}
		return t.Flush()
	}
	return c
}
