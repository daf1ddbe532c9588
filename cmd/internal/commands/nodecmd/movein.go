package nodecmd

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/integration/migrate"
)

const moveKinds = "offices|accounts|dossiers|list"

// MoveInCommands bring in what the system before holds.
func MoveInCommands() []*cli.Command {
	return []*cli.Command{
		moveTemplateCommand(),
		moveCommand("lint", "name every error of workbooks from the previous system", ""),
		moveCommand("diff", "show what migrating the workbooks would add and change", ""),
		moveCommand("publish", "migrate the workbooks; rows that were migrated before are skipped",
			` --system "Một cửa điện tử" --author "Trần Thị Bình"`),
	}
}

func moveTemplateCommand() *cli.Command {
	c := cli.New("movein template", moveKinds, "write a workbook for the data of the previous system",
		"motcua movein template dossiers --out ho-so.xlsx")
	e := &provincecmd.Editor{C: c, Lang: c.Flags.String("lang", "vi", "`language` of the headings: vi or en")}
	out := c.Flags.String("out", "", "`file` to write, .xlsx")
	c.Run = func(_ context.Context, _ cli.Stdio, args []string) error {
		if len(args) != 1 || !migrate.Kind(args[0]).Known() || filepath.Ext(*out) != ".xlsx" {
			return cli.Usagef("%s: give %s and --out FILE.xlsx, as in: %s", c.Name, moveKinds, c.Example)
		}
		if err := cmp.Or(e.Check(), provincecmd.WantNew(c, *out)); err != nil {
			return err
		}
		b, err := migrate.Template(migrate.Kind(args[0]), i18n.Lang(*e.Lang))
		if err != nil {
			return err
		}
		return os.WriteFile(*out, b, 0o644)
	}
	return c
}

// move is one run of lint, diff or publish.
type move struct {
	*provincecmd.Editor
	verb                                string
	office, scans                       string
	system, author, decision, passwords string
	yes, anyway                         bool
	means                               *provincecmd.Answers
	given                               map[string]string // the answers of means
	exported                            string
	list                                migrate.List
	book                                migrate.Book
}

// publisher carries out a move that was checked.
type publisher func(context.Context, cli.Stdio) error

func moveCommand(verb, short, more string) *cli.Command {
	c := cli.New("movein "+verb, moveKinds+" FILE…", short,
		"motcua movein "+verb+" dossiers --data /var/lib/motcua/node"+more+" ho-so.xlsx")
	m := &move{verb: verb, Editor: provincecmd.EditorFlags(c)}
	m.Data = c.Flags.String("data", "", "`folder` of the running directory server; for dossiers, of the node")
	c.Flags.StringVar(&m.office, "office", "", "dossiers: an `office` of the running demo, instead of --data")
	c.Flags.StringVar(&m.scans, "scans", "",
		"dossiers: `folder` of the documents' files (default: that of the workbook)")
	c.Flags.StringVar(&m.system, "system", "", "dossiers, list: `name` of the other system, kept with each")
	c.Flags.StringVar(&m.exported, "exported", "", "list: the `day` of its export (default: its last day of work)")
	c.Flags.BoolVar(&m.list.Online, "online", false, "list: dossiers were filed online unless their rows say otherwise")
	if verb == "publish" {
		c.Flags.StringVar(&m.author, "author", "", "dossiers: your `name`, kept with each")
		c.Flags.StringVar(&m.decision, "decision", "", "offices: the `decision` that it rests on")
		c.Flags.StringVar(&m.passwords, "passwords", "", "accounts: new `file` for their first passwords, CSV")
		c.Flags.BoolVar(&m.anyway, "anyway", false, "offices: do it although procedures cannot be accepted then")
		c.Flags.BoolVar(&m.yes, "yes", false, "do not ask to confirm")
	}
	c.Run = m.run
	m.means = provincecmd.TakeAnswers(c, verb == "publish")
	return c
}

func (m *move) run(ctx context.Context, std cli.Stdio, args []string) error {
	if len(args) < 2 || !migrate.Kind(args[0]).Known() {
		return cli.Usagef("%s: give %s, as in: %s", m.C.Name, m.C.Args, m.C.Example)
	}
	m.book.Kind, m.scans = migrate.Kind(args[0]), cmp.Or(m.scans, filepath.Dir(args[1]))
	m.book.Findings, m.book.Changes = []migrate.Finding{}, []migrate.Change{}
	if err := cmp.Or(m.Check(), m.checkFlags()); err != nil {
		return err
	}
	if err := m.loadAnswers(ctx); err != nil {
		return err
	}
	for _, path := range args[1:] {
		b, err := provincecmd.FileStart(path, spreadsheet.MaxPacked+1)
		if err == nil {
			err = m.read(filepath.Base(path), b)
		}
		if err != nil {
			return cli.Errorf("%s: %w", m.C.Name, err)
		}
	}
	publish, err := map[migrate.Kind]func(context.Context) (publisher, error){
		migrate.OfOffices: m.planOffices, migrate.OfAccounts: m.planAccounts, migrate.OfDossiers: m.planDossiers,
		migrate.OfList: m.planList,
	}[m.book.Kind](ctx)
	if err != nil {
		return err
	}
	m.book.Questions = append(m.book.Questions, m.book.Meanings.Asked...)
	if err := m.printReport(std); err != nil {
		return err
	}
	if n := m.book.Errors(); n > 0 {
		return cli.Errorf("%s: errors: %d; fix them, for nothing is migrated until then", m.C.Name, n)
	}
	if m.verb != "publish" || len(m.book.Changes) == 0 && m.book.Kind != migrate.OfList {
		return nil
	}
	if !m.yes && !provincecmd.IsTerminal(std.In) {
		return cli.Usagef("%s: nobody is at a terminal to confirm; give --yes", m.C.Name)
	}
	if *m.Json {
		std.Out = std.Err // the report stays the one JSON value
	}
	if err := m.Confirm(std, m.yes, m.words("movein.tool.confirm")); err != nil {
		return err
	}
	return publish(ctx, std)
}

func (m *move) checkFlags() error {
	switch kind := m.book.Kind; {
	case kind == migrate.OfList && input.Line(m.system) == "":
		return cli.Usagef("%s: give --system: reports count the list under that name", m.C.Name)
	case kind != migrate.OfDossiers && kind != migrate.OfList && *m.Data == "":
		return cli.RequireData(m.C.Name, "")
	case m.verb != "publish":
	case kind == migrate.OfOffices && m.decision == "":
		return cli.Usagef("%s: give --decision: it is kept with each office", m.C.Name)
	case kind == migrate.OfAccounts && m.passwords == "":
		return cli.Usagef("%s: give --passwords FILE.csv, for the first passwords", m.C.Name)
	case kind == migrate.OfDossiers && (m.system == "" || m.author == ""):
		return cli.Usagef("%s: give --system and --author: both are kept with each dossier", m.C.Name)
	}
	return nil
}

func (m *move) words(key string, args ...any) string { return i18n.Lang(*m.Lang).T(key, args...) }

func (m *move) printReport(std cli.Stdio) error {
	r, lang := m.book.Report, *m.Lang
	if *m.Json {
		return cli.PrintJSON(std.Out, r)
	}
	for _, c := range r.Changes {
		if m.verb != "lint" {
			fmt.Fprintln(std.Out, map[bool]string{true: "+", false: "*"}[c.Added], c.ID, c.What.In(lang))
		}
	}
	for _, left := range r.LeftOut {
		fmt.Fprintln(std.Out, m.words("import.not_read", left.In(lang)))
	}
	for _, severity := range []catalogue.Severity{catalogue.Warning, catalogue.Error} {
		for _, f := range r.Findings {
			message := f.Message.In(lang)
			if f.Column.VI != "" {
				message = "[" + f.Column.In(lang) + "] " + message
			}
			if f.Severity == severity {
				fmt.Fprintf(std.Out, "%s: %s: %s\n", f.Place, m.SeverityWords(severity), message)
			}
		}
	}
	m.means.Print(std.Out, r.Questions, m.book.Kind.Choices())
	fmt.Fprintln(std.Out, m.words("movein.tool.found", r.Errors(), len(r.Findings)-r.Errors()))
	if m.Tool == nil {
		fmt.Fprintln(std.Out, m.words("movein.tool.file_alone"))
	} else {
		fmt.Fprintln(std.Out, m.words("movein.tool.sum", max(len(r.Changes), r.Listed), r.Unchanged))
	}
	if r.Elsewhere > 0 {
		fmt.Fprintln(std.Out, m.words("movein.tool.elsewhere", r.Elsewhere))
	}
	return nil
}
