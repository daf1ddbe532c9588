package provincecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	changes "motcua/directory/command"
	"motcua/directory/input"
	"motcua/directory/reform"
	"motcua/directory/reform/workbook"
	"motcua/node/base/i18n"
	"motcua/node/office/console"
	"motcua/node/web"
)

func ReformCommands() []*cli.Command {
	const decided = `--on 01/07/2027 --decision "CV 12/UBND"`
	return []*cli.Command{
		reformExportCommand(),
		reformLookCommand("check", "find the errors of a workbook, and what nobody would inherit"),
		reformLookCommand("preview", "show all that a workbook would do to offices, dossiers, staff and procedures"),
		reformFileCommand(reform.Publish, "publish a workbook at once, in place of the plan that its day had", ""),
		reformDayCommand(reform.Postpone, "move a plan whose day has not come to another", decided+" --to 01/01/2028"),
		reformDayCommand(reform.Cancel, "take back a plan whose day has not come", decided),
		reformFileCommand(reform.Mend, "put a corrected workbook in force after its day",
			`--decision "QĐ 15/QĐ-UBND" `),
		reformDayCommand(reform.Undo, "end from today all that a plan in force has changed", decided),
		reformStatusCommand(),
	}
}

// reformTool is a command about reforms while it runs.
type reformTool struct {
	Editor
	std                 cli.Stdio
	decision            string
	dryRun, anyway, yes bool
	brief               bool // the figures and the gaps alone
}

func newReformTool(
	name, args, short, example string, run func(context.Context, *reformTool, []string) error,
) *reformTool {
	r := new(reformTool)
	example = strings.TrimSpace("motcua reform " + name + " --data /var/lib/motcua/directory " + example)
	r.C = AccountTool("reform "+name, args, short, example,
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			r.std, r.Tool = std, tool
			if err := r.Check(); err != nil {
				return err
			}
			return run(ctx, r, args)
		})
	r.Lang = r.C.Flags.String("lang", "vi", "`language` of the output: vi or en")
	r.Json = r.C.JSONFlag()
	return r
}

func (r *reformTool) words() i18n.Lang { return i18n.Lang(*r.Lang) }

// changing adds the flags of a command that changes something.
func (r *reformTool) changing() *cli.Command {
	r.brief = true
	r.C.Flags.StringVar(&r.decision, "decision", "", "the `decision` that it follows")
	r.C.Flags.BoolVar(&r.dryRun, "dry-run", false, "say all that it would do, and do nothing")
	r.C.Flags.BoolVar(&r.anyway, "anyway", false, "do it although something is marked with !")
	r.C.Flags.BoolVar(&r.yes, "yes", false, "do not ask to confirm")
	return r.C
}

func reformExportCommand() *cli.Command {
	var on *string
	var example *bool
	r := newReformTool("export", "FILE", "write a workbook: to fill in, or with a plan", "sap-xep.xlsx",
		func(ctx context.Context, r *reformTool, args []string) error {
			day, err := dateOf(*on)
			if err != nil && (*on != "" || *example) {
				return cli.Usagef("reform export: --on: %v", err)
			}
			if !strings.EqualFold(filepath.Ext(args[0]), ".xlsx") {
				return cli.Usagef("reform export: the name of the file must end in .xlsx")
			}
			b, err := console.ReformWorkbook(ctx, r.Tool, r.words(), directory.DateOf(time.Now()), day, *example)
			if err == nil {
				err = cli.WriteNew(args[0], b)
			}
			if err != nil {
				return err
			}
			if *r.Json {
				return cli.PrintJSON(r.std.Out, map[string]string{"file": args[0]})
			}
			fmt.Fprintf(r.std.Out, "%s\n\n%s\n", args[0], strings.Join(console.ReformGuide(r.words()), "\n"))
			return nil
		})
	on = r.C.Flags.String("on", "", "the `day` of the published plan, or of the example")
	example = r.C.Flags.Bool("example", false, "fill it with Khánh Hòa's reform of 1 July 2025")
	return r.C
}

func reformLookCommand(name, short string) *cli.Command {
	tool := newReformTool(name, "FILE", short, "sap-xep.xlsx",
		func(ctx context.Context, r *reformTool, a []string) error {
			c, err := r.readPlans(ctx, a[0])
			if err != nil {
				return err
			}
			r.brief, c.Decision = name == "check", cmp.Or(c.Decision, "…")
			review, err := r.preview(ctx, *c)
			if err != nil {
				return err
			}
			return r.answer(review, false)
		})
	tool.answers = TakeAnswers(tool.C, false)
	return tool.C
}

func reformFileCommand(act reform.Act, short, flags string) *cli.Command {
	run := func(ctx context.Context, r *reformTool, args []string) error {
		c, err := r.readPlans(ctx, args[0])
		if err != nil {
			return err
		}
		if c.Act != act { // the directory says why that cannot be
			c.Act, c.Decision = act, "…"
			if _, err := r.preview(ctx, *c); err != nil {
				return err
			}
			c.Decision = ""
		}
		return r.carryOut(ctx, *c)
	}
	tool := newReformTool(string(act), "FILE", short, flags+"sap-xep.xlsx", run)
	tool.answers = TakeAnswers(tool.C, true)
	return tool.changing()
}

func reformDayCommand(act reform.Act, short, example string) *cli.Command {
	var on, to *string
	r := newReformTool(string(act), "", short, example,
		func(ctx context.Context, r *reformTool, _ []string) (err error) {
			c := changes.Reform{Act: act, Plans: make([]reform.Plan, 1)}
			if c.Plans[0].On, err = dateOf(*on); err == nil && to != nil {
				c.To, err = dateOf(*to)
			}
			if err != nil {
				return cli.Usagef("%s: %v, as in: %s", r.C.Name, err, r.C.Example)
			}
			return r.carryOut(ctx, c)
		})
	if on = r.C.Flags.String("on", "", "the `day` of the plan"); act == reform.Postpone {
		to = r.C.Flags.String("to", "", "the `day` on which it is to happen instead")
	}
	return r.changing()
}

func reformStatusCommand() *cli.Command {
	return newReformTool("status", "", "show the plans, their decisions, and how far each office has come", "",
		func(ctx context.Context, r *reformTool, _ []string) error {
			var all []reform.Status
			if err := r.Tool.Get(ctx, "/reforms/status", &all); err != nil {
				return err
			}
			if *r.Json {
				return cli.PrintJSON(r.std.Out, all)
			}
			for _, s := range slices.Backward(all) {
				printChapter(r.std.Out, console.StatusChapter(r.words(), s))
			}
			if len(all) == 0 {
				fmt.Fprintln(r.std.Out, r.words().T("reform.none"))
			}
			return nil
		}).C
}

// readPlans reads a workbook, and prints its faults.
func (r *reformTool) readPlans(ctx context.Context, path string) (*changes.Reform, error) {
	b, err := FileStart(path, workbook.MaxFile+1)
	if err != nil {
		return nil, err
	}
	t, _, err := console.RecentTables(ctx, r.Tool, directory.DateOf(time.Now()))
	if err != nil {
		return nil, err
	}

	var plans []reform.Plan
	err = r.answers.Read("reform", workbook.Choices(), func(m *catalogue.Meanings) error {
		t.Meanings = m
		plans, err = workbook.Read(filepath.Base(path), b, t)
		return err
	})
	if err == nil {
		return console.ReformOf(ctx, r.Tool, plans, t.On)
	}

	faults, faulty := errors.AsType[workbook.Faults](err)
	if !faulty {
		return nil, err
	}
	err = cli.Errorf("%s: nothing was changed: correct what is listed above (%d)", r.C.Name, len(faults))
	if *r.Json {
		return nil, errors.Join(err, cli.PrintJSON(r.std.Out, map[string]any{"faults": faults}))
	}
	for _, fault := range faults {
		fmt.Fprintln(r.std.Out, console.FaultWords(r.words(), fault))
	}
	return nil, err
}

func (r *reformTool) preview(ctx context.Context, c changes.Reform) (console.Review, error) {
	order := console.ReformOrder(c, directory.Terms{Decision: c.Decision})
	review, err := console.Examine(ctx, r.Tool, order, time.Now())
	if err == nil && review.Refusal != "" {
		err = cli.Errorf("%s: %s", r.C.Name, review.Refusal)
	}
	if err == nil && !*r.Json {
		err = printPreviews(r.std.Out, r.words(), review.Reform, r.brief && !r.dryRun)
	}
	return review, err
}

func (r *reformTool) answer(review console.Review, done bool) error {
	if *r.Json {
		tables, err := web.LifeCycles()
		if err != nil {
			return err
		}
		return cli.PrintJSON(r.std.Out, map[string]any{
			"plans": review.Reform, "doubtful": review.Doubtful(), "done": done, "records": console.InheritanceOf(tables),
		})
	}
	if l := r.words(); done {
		fmt.Fprintln(r.std.Out, l.T("reform.done"))
	} else {
		fmt.Fprintln(r.std.Out, l.T("reform.looked"))
	}
	return nil
}

// carryOut shows what a command does, and does it. On an engineer's machine it is proposed to a second person.
func (r *reformTool) carryOut(ctx context.Context, c changes.Reform) error {
	if c.Decision = cmp.Or(input.Line(r.decision), c.Decision); c.Decision == "" {
		return cli.Usagef("%s: give --decision, as in: %s", r.C.Name, r.C.Example)
	}
	review, err := r.preview(ctx, c)
	switch {
	case err != nil:
		return err
	case r.dryRun:
		return r.answer(review, false)
	case review.Doubtful() && !r.anyway:
		return errors.Join(r.answer(review, false),
			cli.Errorf("%s: put in order what is marked with !, or repeat it with --anyway", r.C.Name))
	case r.Tool.Remote:
		return Propose(ctx, r.std, r.Tool, console.ReformOrder(c, directory.Terms{Decision: c.Decision}), *r.Json)
	}
	if err := r.Confirm(r.std, r.yes, r.words().T("reform.act."+string(c.Act))+"?"); err != nil {
		return err
	}
	if err := r.Tool.Post(ctx, "/reform", c, nil); err != nil {
		return err
	}
	return r.answer(review, true)
}

func printPreviews(w io.Writer, l i18n.Lang, all []reform.Preview, brief bool) error {
	tables, err := web.LifeCycles()
	if err != nil {
		return err
	}
	for _, p := range all {
		chapters := console.InheritanceOf(tables).Chapters(l, p)
		if brief {
			chapters = chapters[:console.BriefChapters]
		}
		for _, c := range chapters {
			printChapter(w, c)
		}
	}
	return nil
}

func printChapter(w io.Writer, c console.Chapter) {
	const shortLine = 12 // bytes: a figure stands beside its subject
	fmt.Fprintln(w, strings.TrimSpace(c.Title+"\n"+c.Text))
	for _, x := range c.Items {
		mark, before := " ", "\n      "
		if x.Grave {
			mark = "!"
		} else if len(x.Lines) == 1 && len(x.Lines[0]) <= shortLine {
			before = ": "
		}
		fmt.Fprintln(w, mark, input.Visible(x.Subject+before+strings.Join(x.Lines, before)))
	}
	fmt.Fprintln(w)
}
