package provincecmd

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/health"
)

// StatusCommand returns province status.
func StatusCommand() *cli.Command {
	c := cli.New("province status", "", "show all offices, worst first",
		"motcua province status --data /var/lib/motcua/directory\nmotcua province status --only doubt --watch")
	var f Filter
	reach := DirectoryFlag(c)
	c.Flags.StringVar(&f.Only, "only", "",
		"only offices in this `state`: wrong, doubt (a warning or worse), away (unreachable), or a trouble such as DiskLow")
	c.Flags.StringVar(&f.Offices, "office", "", "only these `offices`, separated by commas")
	watch := c.Flags.Bool("watch", false, "show it again and again, until Ctrl-C")
	every := c.Flags.Duration("every", 5*time.Second, "with --watch: `time` between updates")
	lang := c.Language("en")
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs; with --watch, a line each time")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if err := f.Validate(); err != nil {
			return cli.Usagef("%s: %v", c.Name, err)
		}
		if *every < time.Second {
			return cli.Usagef("%s: --every: give 1s or more, because each update asks all offices", c.Name)
		}
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		v, err := look(ctx, tool, f)
		switch {
		case err != nil:
			return err
		case *watch:
			return Follow(ctx, std, *every, v, func() (View, error) { return look(ctx, tool, f) }, *lang, *asJSON)
		case *asJSON:
			return cli.PrintJSON(std.Out, v.Province)
		}
		fmt.Fprint(std.Out, doctor.Paint(std.Out, v.Text(*lang)))
		return nil
	}
	return c
}

// Follow shows a first view, and then fresh ones. A server that stops answering is shown, and asked again.
func Follow(
	ctx context.Context, std cli.Stdio, every time.Duration, first View, fresh func() (View, error),
	lang string, asJSON bool,
) error {
	next := func() (View, error) { return first, nil }
	out := std.Out
	if asJSON {
		out = cli.Plain(out)
	}
	return cli.Watch(ctx, out, every, func() string {
		v, err := next()
		next = fresh
		switch {
		case ctx.Err() != nil:
			return ""
		case err != nil && asJSON:
			std.Lang.Sayf(std.Err, "motcua: %v; trying again", err)
			return ""
		case err != nil:
			return doctor.Say("%s: the directory does not answer: %v; trying again\n\n",
				"%s: danh bạ không trả lời (%v); đang thử lại\n\n",
				time.Now().In(directory.Zone).Format(time.TimeOnly), err).In(lang)
		case asJSON:
			line, _ := json.Marshal(v.Province) // it was read from JSON
			return string(line) + "\n"
		}
		return doctor.Paint(out, v.Text(lang)) + "\n"
	})
}

// View is a province with the offices that a filter lets through. Its grade stays that of the whole.
type View struct {
	health.Province
	hidden int
}

func look(ctx context.Context, tool *adminsocket.Client, f Filter) (View, error) {
	var p health.Province
	if err := tool.Get(ctx, "/health", &p); err != nil {
		return View{}, err
	}
	return f.Apply(p)
}

// Filter is what --only and --office ask for.
type Filter struct{ Only, Offices string }

// Validate refuses a state that no office can be in.
func (f Filter) Validate() error {
	if slices.Contains([]string{"", "wrong", "doubt", "away"}, f.Only) || slices.ContainsFunc(health.Rules, f.names) {
		return nil
	}
	return cli.Errorf("--only: want wrong, doubt, away, or the name of a trouble as this command shows it")
}

func (f Filter) names(r health.Rule) bool {
	return strings.EqualFold(r.Name, strings.TrimPrefix(f.Only, "Motcua"))
}

func (f Filter) passes(o health.Office) bool {
	switch f.Only {
	case "":
		return true
	case "wrong":
		return o.Grade == health.Wrong
	case "doubt":
		return o.Grade != health.Fine
	case "away":
		return !o.Up
	}
	return slices.ContainsFunc(o.Troubles, f.names)
}

// Apply leaves the offices that pass. It refuses the code of an office that has no node.
func (f Filter) Apply(p health.Province) (View, error) {
	codes := cli.List(strings.ToUpper(f.Offices))
	for _, code := range codes {
		if !slices.ContainsFunc(p.Offices, func(o health.Office) bool { return string(o.Code) == code }) {
			return View{}, cli.Errorf("province status: %s is no office with a node; motcua office list shows them", code)
		}
	}
	all := len(p.Offices)
	p.Offices = slices.DeleteFunc(slices.Clone(p.Offices), func(o health.Office) bool {
		return !f.passes(o) || len(codes) > 0 && !slices.Contains(codes, string(o.Code))
	})
	return View{p, all - len(p.Offices)}, nil
}
