package provincecmd

import (
	"context"
	"fmt"
	"io"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/server"
	"motcua/directory/state"
	"motcua/node/office/console"
)

func calendarPreviewCommand() *cli.Command {
	c := cli.New("calendar preview", "", "show what a draft of the calendar moves, before it is published",
		"motcua calendar preview --data /var/lib/motcua/directory --file calendar.json")
	dir, file := c.Flags.String("data", "", DirectoryFolder),
		c.Flags.String("file", "calendar.json", "`file` with the draft")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		draft, err := ReadDraft(c.Name, *file)
		if err != nil {
			return err
		}
		force, err := ReadCalendar(ctx, c.Name, *dir, 0)
		if err != nil {
			return err
		}
		open, err := openDossiers(ctx, std, c.Name, *dir)
		if err != nil {
			return err
		}
		p, err := console.PreviewCalendar(force, draft, open, time.Now())
		if err != nil {
			return fmt.Errorf("calendar preview: %w", err)
		}
		WarnOfMissingDays(std.Err, draft, p.From)
		return cli.Show(std, *asJSON, p, PrintCalendarPreview)
	}
	return c
}

// openDossiers counts the dossiers that are not finished, office by office.
func openDossiers(ctx context.Context, std cli.Stdio, name, dir string) (all []state.OpenTracks, err error) {
	tool, err := DirectoryTool(name, dir)
	if err != nil {
		return nil, err
	}
	var chart server.Chart
	if err := tool.Get(ctx, "/offices", &chart); err != nil {
		return nil, err
	}
	if tool.Remote {
		return console.Running(ctx, tool, "")
	}
	b := NewBar(std, "counting dossiers, office", len(chart.Offices))
	defer b.End()
	for i, o := range chart.Offices {
		open, err := console.Running(ctx, tool, o.Code)
		if err != nil {
			return nil, err
		}
		all = append(all, open...)
		b.At(i + 1)
	}
	return all, nil
}

func PrintCalendarPreview(w io.Writer, p console.CalendarPreview) {
	t := cli.Columns(w)
	fmt.Fprintf(t, "version %d, compared with the one in force, from %s on\n", p.Version, Day(p.From))
	for _, d := range p.Days {
		word := "off"
		if d.Worked {
			word = "worked"
		}
		fmt.Fprintf(t, "becomes %s\t%s %s\t%s\n", word, console.Weekday(d.Date), Day(d.Date), d.Name.VI)
	}
	if len(p.Days) == 0 {
		fmt.Fprintln(t, "no day from today on changes")
	}
	fmt.Fprintln(t, "\nWhat is accepted now, by its limit:")
	for _, l := range p.Limits {
		fmt.Fprintf(t, "%d working days\tdue %s\tinstead of %s\n", l.Days, dayAndTime(l.Will), dayAndTime(l.Was))
	}
	if len(p.Limits) == 0 {
		fmt.Fprintf(t, "no limit of 1 to %d working days changes\n", console.TriedLimits)
	}
	fmt.Fprintln(t, "\nDossiers that are not finished. What was promised stays; "+
		"where a day is lost, an extension must be decided:")
	for _, d := range p.Dates {
		fmt.Fprintf(t, "%d dossiers\tdue %s\twould be %s\n", d.Count, Day(d.Due), Day(d.Will))
	}
	for _, o := range p.Offices {
		fmt.Fprintf(t, "%s\t%d lose a day\t%d may be finished early\t%d due on a day that becomes off\n", o.Office,
			o.Later, o.Earlier, o.OnDayOff)
	}
	if len(p.Dates)+len(p.Offices) == 0 {
		fmt.Fprintln(t, "none is concerned")
	}
	t.Flush()
}

func dayAndTime(at time.Time) string { return at.In(directory.Zone).Format("15:04 02/01/2006") }

func calendarPublishCommand() *cli.Command {
	c := cli.New("calendar publish", "",
		"publish a draft as the next version of the calendar; due dates already given stay",
		"motcua calendar publish --data /var/lib/motcua/directory --file calendar.json --decision \"Thông báo 9441/TB-BNV\"")
	dir, file := c.Flags.String("data", "", DirectoryFolder),
		c.Flags.String("file", "calendar.json", "`file` with the draft")
	decision := c.Flags.String("decision", "", "the `decision` that it follows")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *decision == "" {
			return cli.Usagef("calendar publish: give --decision, as in: %s", c.Example)
		}
		draft, err := ReadDraft(c.Name, *file)
		if err != nil {
			return err
		}
		draft.Decision = *decision
		tool, err := DirectoryTool(c.Name, *dir)
		if err != nil {
			return err
		}
		if tool.Remote {
			order := admin.Order{Terms: directory.Terms{Decision: *decision}, Calendar: &draft}
			return Propose(ctx, std, tool, order, false)
		}
		var reach directory.CalendarReach
		if err := tool.Post(ctx, "/calendar", draft, &reach); err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "published version %d; it reaches to %s, announced to %s. No due date was moved.\n",
			reach.Version, Day(reach.Until), Day(reach.Final))
		WarnOfMissingDays(std.Err, draft, directory.DateOf(time.Now()))
		return nil
	}
	return c
}
