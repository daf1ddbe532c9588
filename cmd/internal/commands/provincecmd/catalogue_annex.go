package provincecmd

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/server"
	"motcua/node/office/console"
)

// isAnnexFile is false also for a file that cannot be read: the reader of procedures says why.
func isAnnexFile(path string) bool {
	if !IsRegular(path) {
		return false
	}
	b, _ := FileStart(path, 256)
	if catalogue.IsJSON(b) {
		return catalogue.IsAnnex(b)
	}
	b, _ = FileStart(path, spreadsheet.MaxPacked)
	return spreadsheet.HasTariffs(b)
}

// IsRegular tells whether a path is a plain file, whose kind can be found by reading it. A pipe can be read only once.
func IsRegular(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// FileStart reads a file, up to so many bytes.
func FileStart(path string, most int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, most))
}

func (e *Editor) readAnnexFile(path string) (f console.AnnexFile, err error) {
	b, err := FileStart(path, catalogue.MaxFile)
	if err != nil {
		return f, cli.Errorf("read configuration table: %w", err)
	}

	err = e.answers.Read("tariffs", catalogue.TariffChoices(), func(m *catalogue.Meanings) error {
		f, err = console.ReadAnnexAsking(path, b, m)
		return err
	})
	return f, err
}

// readAnnexes reads files of annexes and the tables that they refer to. A file without a day holds from the given one.
func (e *Editor) readAnnexes(
	ctx context.Context, paths []string, from directory.Date,
) (files []console.AnnexFile, t catalogue.Tables, err error) {
	if t, err = e.Tables(ctx); err != nil {
		return nil, t, err
	}
	if *e.Data == "" {
		t.Procedures = e.state.Procedures()
	}
	for _, path := range paths {
		f, err := e.readAnnexFile(path)
		if err != nil {
			return nil, t, err
		}
		f.From = cmp.Or(f.From, from, t.On)
		if slices.ContainsFunc(files, func(g console.AnnexFile) bool { return g.Name == f.Name && g.From == f.From }) {
			return nil, t, cli.Errorf("%s: the configuration table %s is given twice; name one file", path, f.Name)
		}
		files = append(files, f)
	}
	return files, t, nil
}

func (e *Editor) lintAnnexes(ctx context.Context, std cli.Stdio, paths []string) error {
	files, t, err := e.readAnnexes(ctx, paths, "")
	if err != nil {
		return err
	}
	return e.printLint(std, t, len(files), console.AnnexFindings(files, t))
}

func (e *Editor) diffAnnexes(ctx context.Context, std cli.Stdio, paths []string, against, from string) error {
	day, err := parseDate(from, "")
	if err != nil {
		return cli.Usagef("catalogue diff: --from: %v", err)
	}
	files, t, err := e.readAnnexes(ctx, paths, day)
	if err != nil {
		return err
	}
	if against != "" {
		old, err := e.readAnnexFile(against)
		if err != nil {
			return err
		}
		if len(files) > 1 || files[0].Name != old.Name {
			return cli.Usagef(
				"catalogue diff: %s is the configuration table %s; compare it with one file of that configuration table",
				against, old.Name)
		}
		t.Annexes = []directory.Annex{{Name: old.Name, Body: old.Body}}
	}
	_, err = e.printAnnexChanges(std.Out, files, t)
	return err
}

// printAnnexChanges tells what files change, and returns those that change something.
func (e *Editor) printAnnexChanges(
	w io.Writer, files []console.AnnexFile, t catalogue.Tables,
) (changed []console.AnnexFile, _ error) {
	all := []catalogue.AnnexChange{}
	for _, f := range files {
		changes, err := catalogue.DiffAnnex(f.Kind.BodyOn(t, f.From), f.Annex)
		if err != nil {
			return nil, err
		}
		if len(changes) > 0 {
			all, changed = append(all, changes...), append(changed, f)
		}
	}
	if *e.Json {
		return changed, cli.PrintJSON(w, map[string]any{"changes": all})
	}
	for _, f := range files {
		for _, words := range f.LeftOut.In(*e.Lang) {
			e.sayf(w, "Bỏ qua. %s: %s\n", "Left out. %s: %s\n", f.Path, words)
		}
	}
	for _, c := range all {
		fmt.Fprintln(w, c)
	}
	e.sayf(w, "Số thay đổi: %d\n", "Changes: %d\n", len(all))
	return changed, nil
}

// publishable refuses files with errors, or with a day from which they cannot hold.
func (e *Editor) publishable(std cli.Stdio, files []console.AnnexFile, t catalogue.Tables) error {
	for _, f := range files {
		switch {
		case f.From < t.On:
			return cli.Errorf(`publish: %s: its day %s has passed; remove "from" for today`, f.Path, f.From)
		case f.From > t.On && !f.Kind.Dated:
			return cli.Errorf("publish: the configuration table %s holds as soon as it is published; give it no date", f.Name)
		}
	}
	found := console.AnnexFindings(files, t)
	e.printTally(std.Err, found)
	if n := catalogue.Count(found, catalogue.Error); n > 0 {
		return cli.Errorf("publish: %d errors; motcua catalogue lint names each with its place: fix them first", n)
	}
	return nil
}

func (e *Editor) publishAnnexes(
	ctx context.Context, std cli.Stdio, p Publishing, terms directory.Terms, paths []string,
) error {
	files, t, err := e.readAnnexes(ctx, paths, terms.From)
	if err != nil {
		return err
	}
	if err := e.publishable(std, files, t); err != nil {
		return err
	}
	w := std.Out
	if *e.Json && !*p.Dry {
		w = io.Discard
	}
	if files, err = e.printAnnexChanges(w, files, t); err != nil || *p.Dry || len(files) == 0 {
		return err
	}
	question := fmt.Sprintf(e.say("Công bố theo “%s”?", "Publish under “%s”?"), terms.Decision)
	if err := e.Confirm(std, *p.Yes, question); err != nil {
		return err
	}
	var all []directory.Annex
	for _, f := range files {
		if !f.Kind.Dated {
			f.From = ""
		}
		all = append(all, f.Annex)
	}
	return e.sendAnnexes(ctx, std, terms, all, t)
}

// sendAnnexes publishes on a server, and proposes from a steward's machine.
func (e *Editor) sendAnnexes(
	ctx context.Context, std cli.Stdio, terms directory.Terms, all []directory.Annex, t catalogue.Tables,
) error {
	if e.Tool.Remote {
		return Propose(ctx, std, e.Tool, admin.Order{Terms: terms, Annexes: all, Edits: console.EditsOf(all, t)}, *e.Json)
	}
	return e.Post(ctx, std, "/publish", server.Publication{Terms: &terms, Annexes: all})
}

// exportAnnex writes the annex that holds on a date: the published one, or else the built-in one.
func (e *Editor) exportAnnex(ctx context.Context, std cli.Stdio, name, date, path string) error {
	kind, err := console.AnnexKindOf(name)
	if err != nil {
		return cli.Usagef("catalogue export: --annex: %v", err)
	}
	asWorkbook := name == tariff.Annex && strings.EqualFold(filepath.Ext(path), ".xlsx")
	if !asWorkbook && !strings.EqualFold(filepath.Ext(path), ".json") {
		return cli.Usagef("catalogue export: a configuration table is JSON; name a file that ends in .json with --out")
	}
	if err := WantNew(e.C, path); err != nil {
		return err
	}
	t, err := e.Tables(ctx)
	if err != nil {
		return err
	}
	on, err := parseDate(date, t.On)
	if err != nil {
		return cli.Usagef("catalogue export: --date: %v", err)
	}
	var out bytes.Buffer
	if err := cli.PrintJSON(&out, directory.Annex{Name: name, Body: kind.BodyOn(t, on)}); err != nil {
		return err
	}
	b := out.Bytes()
	if asWorkbook {
		if b, err = spreadsheet.WriteTariffs(kind.BodyOn(t, on)); err != nil {
			return err
		}
	}
	if err := os.WriteFile(path, b, 0o644); err != nil {
		return cli.Errorf("write configuration table: %w", err)
	}
	e.sayf(std.Out, "Đã ghi phụ lục %s vào %s\n", "Configuration table %s written to %s\n", name, path)
	return nil
}
