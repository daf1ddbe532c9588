package provincecmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/holiday"
	"motcua/node/office/console"
	"motcua/replication/storage/disk"
)

// CalendarCommands are the tools of province IT for the calendar of working days. A change is drafted in a file,
// looked at, and published as the next version.
func CalendarCommands() []*cli.Command {
	return []*cli.Command{
		calendarShowCommand(), calendarAddYearCommand(), calendarHolidayCommand(), calendarSwapCommand(),
		calendarPreviewCommand(), calendarPublishCommand(),
	}
}

const draftFile = "`file` with the draft; begun from the calendar in force if it is missing"

func calendarShowCommand() *cli.Command {
	c := cli.New("calendar show", "", "show the calendar of working days, or an old version of it",
		"motcua calendar show --data /var/lib/motcua/directory --year 2026")
	dir := c.Flags.String("data", "", DirectoryFolder)
	version := c.Flags.Uint("version", 0, "`version` to show as it was published; otherwise the days that offices count")
	year, asJSON := c.Flags.Int("year", 0, "one `year` alone"), c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		cal, err := ReadCalendar(ctx, c.Name, *dir, *version)
		if err != nil {
			return err
		}
		if *version == 0 {
			now := time.Now().In(directory.Zone).Year()
			cal = holiday.Complete(cal, now, now+1, *year)
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, cal)
		}
		printCalendar(std.Out, cal, *year)
		return nil
	}
	return c
}

func ReadCalendar(ctx context.Context, name, dir string, version uint) (c directory.Calendar, err error) {
	tool, err := DirectoryTool(name, dir)
	if err == nil {
		err = tool.Get(ctx, fmt.Sprintf("/calendar?version=%d", version), &c)
	}
	return c, err
}

func printCalendar(w io.Writer, c directory.Calendar, only int) {
	t := cli.Columns(w)
	fmt.Fprintf(t, "version\t%d\t%s\n", c.Version, c.Decision)
	for _, s := range c.Sessions {
		fmt.Fprintf(t, "worked\t%02d:%02d to %02d:%02d\n", s.From/60, s.From%60, s.To/60, s.To%60)
	}
	for _, y := range c.Years {
		if only != 0 && int(y.Year) != only {
			continue
		}
		state := "announced"
		if !y.Final {
			state = "provisional"
		}
		fmt.Fprintf(t, "\n%d\t%s\t%s\n", y.Year, state, y.Decision)
		for _, d := range y.Off {
			fmt.Fprintf(t, "off\t%s %s\t%s\n", console.Weekday(d.Date), Day(d.Date), d.Name.VI)
		}
		for _, d := range y.Worked {
			fmt.Fprintf(t, "worked\t%s %s\n", console.Weekday(d), Day(d))
		}
	}
	t.Flush()
}

// draftCommand makes a command that changes the draft of a calendar.
func draftCommand(
	name, short, example string, setup func(c *cli.Command) func(*directory.Calendar) error,
) *cli.Command {
	c := cli.New(name, "", short, example)
	dir, file := c.Flags.String("data", "", DirectoryFolder+"; to begin a draft"),
		c.Flags.String("file", "calendar.json", draftFile)
	edit := setup(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		cal, err := openDraft(ctx, name, *dir, *file)
		if err != nil {
			return err
		}
		if err := edit(&cal); err != nil {
			return err
		}
		cal = holiday.Complete(cal)
		if err := cal.Check(); err != nil {
			return fmt.Errorf("%s: %w; the draft stays as it was", name, err)
		}
		if err := writeDraft(*file, cal); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		fmt.Fprintf(std.Out, "wrote %s, the draft of version %d. See what it moves: motcua calendar preview\n",
			*file, cal.Version)
		WarnOfMissingDays(std.Err, cal, directory.DateOf(time.Now()))
		return nil
	}
	return c
}

// openDraft reads a draft; where there is none it is begun from the calendar in force.
func openDraft(ctx context.Context, name, dir, file string) (c directory.Calendar, err error) {
	c, err = ReadDraft(name, file)
	if !errors.Is(err, fs.ErrNotExist) || dir == "" {
		return c, err
	}
	c, err = ReadCalendar(ctx, name, dir, 0)
	c.Version++
	c.Decision = ""
	return holiday.Complete(c), err
}

func ReadDraft(name, file string) (c directory.Calendar, err error) {
	b, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return c, fmt.Errorf("%s: %w; begin a draft with motcua calendar holiday, swap or add-year and --data", name, err)
	}
	if err != nil {
		return c, fmt.Errorf("%s: %w", name, err)
	}
	if err := catalogue.DecodeEdited(b, &c); err != nil {
		return c, fmt.Errorf("%s: %s: %w; to begin again, remove the file", name, file, err)
	}
	return holiday.Complete(c), nil
}

func writeDraft(file string, c directory.Calendar) error {
	b, err := json.MarshalIndent(c, "", " ")
	if err != nil {
		return err
	}
	return disk.WriteFile(file, append(b, '\n'))
}

// repeated is a flag that may be given more than once.
type repeated []string

func (r *repeated) String() string { return strings.Join(*r, " ") }

// Set implements flag.Value.
func (r *repeated) Set(s string) error {
	*r = append(*r, s)
	return nil
}

func calendarAddYearCommand() *cli.Command {
	return draftCommand("calendar add-year", "add a year, or put another in its place, in a draft",
		"motcua calendar add-year --data /var/lib/motcua/directory --year 2028 --decision \"Thông báo 123/TB-BNV\" "+
			"--final --off \"2028-01-25=Tết Nguyên đán\" --off \"2028-01-26=Tết Nguyên đán\"",
		func(c *cli.Command) func(*directory.Calendar) error {
			year, decision := c.Flags.Uint("year", 0, "the `year`"),
				c.Flags.String("decision", "", "the `notice` that it follows")
			final := c.Flags.Bool("final", false, "it is announced; otherwise due dates in it are marked provisional")
			var off, worked repeated
			c.Flags.Var(&off, "off", "a weekday that is not worked, as `DAY=NAME`; may be repeated")
			c.Flags.Var(&worked, "worked", "a weekend `day` that is worked; may be repeated")
			return func(cal *directory.Calendar) error {
				if *year < 2000 || *year > 9999 || *decision == "" {
					return cli.Usagef("calendar add-year: give --year and --decision, as in: %s", c.Example)
				}
				y := directory.CalendarYear{
					Year: uint16(*year), Decision: *decision, Final: *final, Off: []directory.DayOff{}, Worked: []directory.Date{},
				}
				if err := fillYear(&y, off, worked); err != nil {
					return cli.Usagef("calendar add-year: %v", err)
				}
				cal.Years = slices.DeleteFunc(cal.Years, func(o directory.CalendarYear) bool { return o.Year == y.Year })
				cal.Years = append(cal.Years, y)
				slices.SortFunc(cal.Years, func(a, b directory.CalendarYear) int { return int(a.Year) - int(b.Year) })
				return nil
			}
		})
}

func fillYear(y *directory.CalendarYear, off, worked []string) error {
	for _, s := range off {
		date, name, _ := strings.Cut(s, "=")
		d, err := dateOf(date)
		if err != nil {
			return err
		}
		y.Off = append(y.Off, directory.DayOff{Date: d, Name: directory.Text{VI: name}})
	}
	for _, s := range worked {
		d, err := dateOf(s)
		if err != nil {
			return err
		}
		y.Worked = append(y.Worked, d)
	}
	console.SortYear(y)
	return nil
}

func calendarHolidayCommand() *cli.Command {
	return draftCommand("calendar holiday", "add a day that is not worked to a draft, or take one out",
		"motcua calendar holiday --data /var/lib/motcua/directory --on 24/11/2027 --name \"Ngày Văn hóa Việt Nam\" "+
			"--decision \"NQ 28/2026/QH16\"",
		func(c *cli.Command) func(*directory.Calendar) error {
			on, decision := c.Flags.String("on", "", "the `day`"),
				c.Flags.String("decision", "", "the `notice` that it follows")
			name, nameEN := c.Flags.String("name", "", "`name` in Vietnamese"),
				c.Flags.String("name-en", "", "`name` in English")
			remove := c.Flags.Bool("remove", false, "take the day out")
			return func(cal *directory.Calendar) error {
				d, err := dateOf(*on)
				if err != nil || *decision == "" || *name == "" && !*remove {
					return cli.Usagef("calendar holiday: give --on, --name and --decision, as in: %s", c.Example)
				}
				off := directory.DayOff{Date: d, Name: directory.Text{VI: *name, EN: *nameEN}}
				return console.SetDayOff(cal, off, *remove, *decision)
			}
		})
}

func calendarSwapCommand() *cli.Command {
	return draftCommand("calendar swap", "swap a working day for a Saturday or Sunday in a draft",
		"motcua calendar swap --data /var/lib/motcua/directory --off 23/11/2026 --worked 28/11/2026 --decision \"CV "+
			"3383/BNV-CVL\"",
		func(c *cli.Command) func(*directory.Calendar) error {
			off, worked := c.Flags.String("off", "", "the `day` that is not worked"),
				c.Flags.String("worked", "", "the weekend `day` that is worked for it")
			decision := c.Flags.String("decision", "", "the `notice` that it follows")
			remove := c.Flags.Bool("remove", false, "take the swap back")
			return func(cal *directory.Calendar) error {
				free, errOff := dateOf(*off)
				work, errWorked := dateOf(*worked)
				if errOff != nil || errWorked != nil || *decision == "" {
					return cli.Usagef("calendar swap: give --off, --worked and --decision, as in: %s", c.Example)
				}
				if *remove {
					return console.RemoveSwap(cal, free, work, *decision)
				}
				return console.Swap(cal, free, work, *decision)
			}
		})
}

// ReachWords says how far a calendar reaches, and what is to be done.
func ReachWords(r directory.CalendarReach) string {
	if r.Version == 0 {
		return r.Warning
	}
	s := fmt.Sprintf("version %d, to %s", r.Version, Day(r.Until))
	if r.Warning != "" {
		s += "; WARNING: " + r.Warning
	}
	return s
}
