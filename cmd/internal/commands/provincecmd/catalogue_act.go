package provincecmd

import (
	"bytes"
	"cmp"
	"context"
	"os"
	"strconv"
	"strings"
	"unicode/utf8"

	"motcua/cmd/internal/cli"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/directory/filetype"
	"motcua/directory/input"
	"motcua/node/office/console"
)

// actFlags are what an editor says of a legal act.
type actFlags struct {
	text, confirm, number, title, from, to, source, citation, out *string
	reviewed, unconfirmed                                         *bool
	changes                                                       []law.Change
}

func catalogueActCommand() *cli.Command {
	c := cli.New("catalogue act", "[FILE]",
		"find the repeals in the text of a legal act, or write the list of acts with it; nothing is published",
		"motcua catalogue act --data /var/lib/motcua/directory --text nd-217.txt\n"+
			"motcua catalogue act --data /var/lib/motcua/directory --text nd-217.txt --confirm 2,4 --out law.json\n"+
			`motcua catalogue act --number 216/2026/NĐ-CP --title "Lý lịch tư pháp" --from 2026-07-01 `+
			"--repeals 111/2010/NĐ-CP --out law.json")
	e, f := uncheckedEditor(c), newActFlags(c)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if *f.out == "" && (*f.text == "" || *f.confirm != "" || f.changes != nil) {
			return cli.Usagef("%s: give --text alone to read an act, or --out to write the list with it", c.Name)
		}
		b, t, err := e.lawBook(ctx, args)
		if err != nil {
			return err
		}
		r, err := readActText(*f.text)
		if err != nil {
			return err
		}
		if *f.out == "" {
			return e.printReading(std.Out, r, console.TouchedBy(r, t, e.Nodes))
		}
		a, err := f.act(r, b)
		if err != nil {
			return cli.Usagef("%s: %v", c.Name, err)
		}
		return e.writeAct(std, *f.out, a, b.With(a), t)
	}
	return c
}

func newActFlags(c *cli.Command) *actFlags {
	f := &actFlags{
		text:    c.Flags.String("text", "", "`file` with the text of the act, in UTF-8"),
		confirm: c.Flags.String("confirm", "", "the `items` found in the text that are right, as in 1,3,4"),
		number:  c.Flags.String("number", "", "its `number` (default: that in the text)"),
		title:   c.Flags.String("title", "", "its `title` (default: that in the list or the text)"),
		from:    c.Flags.String("from", "", "its first `day` (default: that in the text or the list)"),
		to:      c.Flags.String("to", "", "its last `day`, if it names one itself"),
		source:  c.Flags.String("source", "", "`words` that say what was read"),
		citation: c.Flags.String("citation", "",
			"`words` with which results cite it, also in the place of the acts that it repeals"),
		out: c.Flags.String("out", "",
			"`file` for the configuration table “law” with the act, for catalogue publish"),
		reviewed:    c.Flags.Bool("reviewed", false, "all that its amendments and partial repeals touch is reviewed"),
		unconfirmed: c.Flags.Bool("unconfirmed", false, "nobody has compared the entry with the act's own text"),
	}
	for how, what := range map[law.How]string{
		law.Repeals: "repeals wholly", law.RepealsPart: "repeals in part, after its articles", law.Amends: "amends",
	} {
		name := strings.ReplaceAll(string(how), "_", "-")
		c.Flags.Func(name, "an `act` that it "+what+"; may be repeated", func(line string) error {
			change, ok := law.ParseChange(how, line)
			if !ok {
				return cli.Errorf("want the full number of one act, such as 04/2020/TT-BTP")
			}
			f.changes = append(f.changes, change)
			return nil
		})
	}
	return f
}

// readActText reads nothing if no file is named.
func readActText(path string) (law.Reading, error) {
	if path == "" {
		return law.Reading{}, nil
	}
	b, err := FileStart(path, law.MaxText+1)
	if err != nil {
		return law.Reading{}, cli.Errorf("read act: %w", err)
	}
	if len(b) <= law.MaxText && (!utf8.Valid(b) || bytes.ContainsRune(b, 0) || filetype.IsPDF(b)) {
		return law.Reading{}, cli.Errorf("%s is not plain text in UTF-8: copy the act's text into such a file", path)
	}
	r, err := law.Read(string(b))
	if err != nil {
		return r, cli.Errorf("%s: %w", path, err)
	}
	return r, nil
}

// act is the entry that the book has of the number, if any, with what the text and the flags say.
func (f *actFlags) act(r law.Reading, b law.Book) (a law.Act, err error) {
	number := cmp.Or(*f.number, r.Number)
	a, _ = b.Act(number)
	spelled, _ := law.Number(number)
	a.Number, a.Title = cmp.Or(a.Number, spelled, number), cmp.Or(input.Line(*f.title), a.Title, r.Title)
	a.Source, a.Reviewed = cmp.Or(input.Line(*f.source), a.Source), a.Reviewed || *f.reviewed
	a.Citation = cmp.Or(input.Line(*f.citation), a.Citation)
	a.Unconfirmed = *f.unconfirmed || a.Unconfirmed && *f.text == ""
	if a.From, err = parseDate(*f.from, cmp.Or(r.From, a.From)); err != nil {
		return a, cli.Errorf("--from: %w", err)
	}
	if a.To, err = parseDate(*f.to, a.To); err != nil {
		return a, cli.Errorf("--to: %w", err)
	}
	for _, item := range cli.List(*f.confirm) {
		i, _ := strconv.Atoi(item)
		if i < 1 || i > len(r.Found) {
			return a, cli.Errorf("--confirm: there is no item %q; %d were found in the text", item, len(r.Found))
		}
		a = a.With(r.Found[i-1].Change)
	}
	for _, c := range f.changes {
		a = a.With(c)
	}
	if p := a.Problems(); p != nil {
		return a, cli.Errorf("--%s: %s", strings.ReplaceAll(p[0].Member, "_", "-"), p[0].Why.EN)
	}
	return a, nil
}

// writeAct writes the annex, and tells what the act touches.
func (e *Editor) writeAct(std cli.Stdio, path string, a law.Act, b law.Book, t catalogue.Tables) error {
	var out bytes.Buffer
	if err := cmp.Or(WantNew(e.C, path), b.Annex().Validate(), cli.PrintJSON(&out, b.Annex())); err != nil {
		return err
	}
	if err := os.WriteFile(path, out.Bytes(), 0o644); err != nil {
		return cli.Errorf("write configuration table: %w", err)
	}
	e.sayf(std.Err, "Đã ghi phụ lục %s vào %s; công bố bằng motcua catalogue publish\n",
		"Configuration table %s written to %s; motcua catalogue publish publishes it\n", law.Annex, path)
	return e.printLaw(std.Out, console.WatchLaw(b, t, e.Nodes).About(a.Number), true)
}
