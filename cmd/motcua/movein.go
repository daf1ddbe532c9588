package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/node/movein"
	"motcua/node/text"
)

const moveKinds = "offices|accounts|dossiers"

// moveInCommands bring in what the system before holds.
func moveInCommands() []*command {
	return []*command{
		moveTemplateCommand(),
		moveCommand("lint", "name every fault of workbooks from the system before", ""),
		moveCommand("diff", "show what moving them in would add and change", ""),
		moveCommand("publish", "move them in; what is here already is not made twice",
			` --system "Một cửa điện tử" --author "Trần Thị Bình"`),
	}
}

func moveTemplateCommand() *command {
	c := newCommand("movein template", moveKinds, "write a workbook for what the system before holds",
		"motcua movein template dossiers --out ho-so.xlsx")
	e := &editor{c: c, lang: c.flags.String("lang", "vi", "`language` of the headings: vi or en")}
	out := c.flags.String("out", "", "`file` to write, .xlsx")
	c.run = func(_ context.Context, _ stdio, args []string) error {
		if len(args) != 1 || !movein.Kind(args[0]).Known() || filepath.Ext(*out) != ".xlsx" {
			return usagef("%s: give %s and --out FILE.xlsx, as in: %s", c.name, moveKinds, c.example)
		}
		if err := cmp.Or(e.check(), wantNew(c, *out)); err != nil {
			return err
		}
		b, err := movein.Template(movein.Kind(args[0]), text.Lang(*e.lang))
		return firstError(err, func() error { return os.WriteFile(*out, b, 0o644) })
	}
	return c
}

// move is one run of lint, diff or publish.
type move struct {
	*editor
	verb                                string
	office, scans                       string
	system, author, decision, passwords string
	yes, anyway                         bool
	book                                movein.Book
}

// publisher carries out a move that was checked.
type publisher func(context.Context, stdio) error

func moveCommand(verb, short, more string) *command {
	c := newCommand("movein "+verb, moveKinds+" FILE…", short,
		"motcua movein "+verb+" dossiers --data /var/lib/motcua/node"+more+" ho-so.xlsx")
	m := &move{verb: verb, editor: &editor{
		c:    c,
		data: c.flags.String("data", "", "`folder` of the running directory server; for dossiers, of the node"),
		lang: c.flags.String("lang", "vi", "`language` of what is told: vi or en"),
		json: c.flags.Bool("json", false, "print JSON"),
	}}
	c.flags.StringVar(&m.office, "office", "", "dossiers: an `office` of the running demo, instead of --data")
	c.flags.StringVar(&m.scans, "scans", "", "dossiers: `folder` of the papers' files (default: that of the workbook)")
	if verb == "publish" {
		c.flags.StringVar(&m.system, "system", "", "dossiers: `name` of the system before, kept with each")
		c.flags.StringVar(&m.author, "author", "", "dossiers: your `name`, kept with each")
		c.flags.StringVar(&m.decision, "decision", "", "offices: the `decision` that it rests on")
		c.flags.StringVar(&m.passwords, "passwords", "", "accounts: new `file` for their first passwords, CSV")
		c.flags.BoolVar(&m.anyway, "anyway", false, "offices: do it although procedures cannot be accepted then")
		c.flags.BoolVar(&m.yes, "yes", false, "do not ask to confirm")
	}
	c.run = m.run
	return c
}

func (m *move) run(ctx context.Context, std stdio, args []string) error {
	if len(args) < 2 || !movein.Kind(args[0]).Known() {
		return usagef("%s: give %s, as in: %s", m.c.name, m.c.args, m.c.example)
	}
	m.book.Kind, m.scans = movein.Kind(args[0]), cmp.Or(m.scans, filepath.Dir(args[1]))
	m.book.Findings, m.book.Changes = []movein.Finding{}, []movein.Change{}
	if err := cmp.Or(m.check(), m.checkFlags()); err != nil {
		return err
	}
	for _, path := range args[1:] {
		b, err := fileStart(path, sheet.MaxPacked+1)
		if err = firstError(err, func() error { return m.book.Read(filepath.Base(path), b) }); err != nil {
			return fmt.Errorf("%s: %w", m.c.name, err)
		}
	}
	publish, err := map[movein.Kind]func(context.Context) (publisher, error){
		movein.OfOffices: m.planOffices, movein.OfAccounts: m.planAccounts, movein.OfDossiers: m.planDossiers,
	}[m.book.Kind](ctx)
	if err = firstError(err, func() error { return m.printReport(std) }); err != nil {
		return err
	}
	if n := m.book.Errors(); n > 0 {
		return fmt.Errorf("%s: errors: %d; mend them, for nothing is moved in until then", m.c.name, n)
	}
	if m.verb != "publish" || len(m.book.Changes) == 0 {
		return nil
	}
	if !m.yes && !isTerminal(std.in) {
		return usagef("%s: nobody is at a terminal to confirm; give --yes", m.c.name)
	}
	if *m.json {
		std.out = std.err // the report stays the one JSON value
	}
	return firstError(m.confirm(std, m.yes, m.words("movein.tool.confirm")), func() error { return publish(ctx, std) })
}

func (m *move) checkFlags() error {
	switch kind := m.book.Kind; {
	case kind != movein.OfDossiers && *m.data == "":
		return requireData(m.c.name, "")
	case m.verb != "publish":
	case kind == movein.OfOffices && m.decision == "":
		return usagef("%s: give --decision: it is kept with each office", m.c.name)
	case kind == movein.OfAccounts && m.passwords == "":
		return usagef("%s: give --passwords FILE.csv, for the first passwords", m.c.name)
	case kind == movein.OfDossiers && (m.system == "" || m.author == ""):
		return usagef("%s: give --system and --author: both are kept with each dossier", m.c.name)
	}
	return nil
}

func (m *move) words(key string, args ...any) string { return text.Lang(*m.lang).T(key, args...) }

func (m *move) printReport(std stdio) error {
	r, lang := m.book.Report, *m.lang
	if *m.json {
		return printJSON(std.out, r)
	}
	for _, c := range r.Changes {
		if m.verb != "lint" {
			fmt.Fprintln(std.out, map[bool]string{true: "+", false: "*"}[c.Added], c.ID, c.What.In(lang))
		}
	}
	for _, severity := range []catalogue.Severity{catalogue.Warning, catalogue.Error} {
		for _, f := range r.Findings {
			message := f.Message.In(lang)
			if f.Column.VI != "" {
				message = "[" + f.Column.In(lang) + "] " + message
			}
			if f.Severity == severity {
				fmt.Fprintf(std.out, "%s: %s: %s\n", f.Place, m.severityWords(severity), message)
			}
		}
	}
	fmt.Fprintln(std.out, m.words("movein.tool.found", r.Errors(), len(r.Findings)-r.Errors()))
	if m.tool == nil {
		fmt.Fprintln(std.out, m.words("movein.tool.file_alone"))
	} else {
		fmt.Fprintln(std.out, m.words("movein.tool.sum", len(r.Changes), r.Unchanged))
	}
	if r.Elsewhere > 0 {
		fmt.Fprintln(std.out, m.words("movein.tool.elsewhere", r.Elsewhere))
	}
	return nil
}
