package main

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

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/sheet"
	"motcua/directory/course"
	"motcua/directory/khanhhoa"
	"motcua/directory/search"
	"motcua/directory/server"
	"motcua/directory/tariff"
	"motcua/node/bridge"
	"motcua/node/colleague"
	"motcua/node/complaint"
	"motcua/node/counter"
	"motcua/node/formset"
	"motcua/node/front"
	"motcua/node/guide"
	"motcua/node/liaison"
	"motcua/node/paperkind"
	"motcua/node/report"
	"motcua/node/stall"
)

// annexKind is what the editor's commands know of the annexes of one name.
type annexKind struct {
	name string
	// dated is set where earlier days keep the annex that they had. Any other annex holds as soon as it is published,
	// and takes the room of the one before in editions.
	dated bool
	// builtin returns the body that holds while none is published.
	builtin func() []byte
	lint    func(body []byte, t catalogue.Tables) []catalogue.Finding
}

func annexKinds() []annexKind {
	return []annexKind{
		{name: tariff.Annex, dated: true, builtin: tariff.Builtin, lint: catalogue.LintTariffs},
		{name: course.Annex, dated: true, builtin: course.Builtin, lint: liaison.LintCourses},
		{name: formset.AnnexName, dated: true, builtin: formset.Builtin, lint: formset.Lint},
		{name: counter.ChannelsAnnex, dated: true, builtin: counter.BuiltinChannels, lint: counter.LintChannels},
		{name: complaint.Annex, dated: true, builtin: complaint.Builtin, lint: complaint.Lint},
		{name: report.Annex, dated: true, builtin: report.Builtin, lint: report.Lint},
		{name: stall.Annex, dated: true, builtin: stall.Builtin, lint: stall.Lint},
		{name: directory.StaffingAnnex, dated: true, builtin: directory.BuiltinStaffing, lint: colleague.Lint},
		{name: bridge.Annex, dated: true, builtin: bridge.Builtin, lint: bridge.Lint},
		{name: guide.Annex, builtin: guide.Builtin, lint: guide.Lint},
		{name: paperkind.Annex, dated: true, builtin: paperkind.Builtin, lint: paperkind.Lint},
		{name: search.Annex, builtin: search.Builtin, lint: search.Lint},
		{name: front.Annex, builtin: front.Builtin, lint: front.Lint},
	}
}

func annexNames() string {
	var names []string
	for _, k := range annexKinds() {
		names = append(names, k.name)
	}
	return strings.Join(names, ", ")
}

func annexKindOf(name string) (annexKind, error) {
	for _, k := range annexKinds() {
		if k.name == name {
			return k, nil
		}
	}
	return annexKind{}, fmt.Errorf("no annex is named %q; there are: %s", name, annexNames())
}

// bodyOn returns the body that holds on a date.
func (k annexKind) bodyOn(t catalogue.Tables, on directory.Date) []byte {
	if a, ok := directory.AnnexOn(t.Annexes, k.name, on); ok {
		return a.Body
	}
	return k.builtin()
}

// annexFile is an annex as an editor has written it.
type annexFile struct {
	directory.Annex
	kind annexKind
	path string
	rows map[string]catalogue.Place // of a workbook, by the path of a finding
}

// isAnnexFile is false also for a file that cannot be read: the reader of procedures says why.
func isAnnexFile(path string) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // a pipe can be read only once
		return false
	}
	b, _ := fileStart(path, 256)
	if sheet.Workbook(b) {
		b, _ = fileStart(path, sheet.MaxPacked)
		return sheet.HasTariffs(b)
	}
	return catalogue.IsAnnex(b)
}

func fileStart(path string, most int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, most))
}

func readAnnexFile(path string) (f annexFile, err error) {
	b, err := fileStart(path, catalogue.MaxFile)
	if err != nil {
		return f, fmt.Errorf("read annex: %w", err)
	}
	if sheet.HasTariffs(b) {
		if b, f.rows, err = sheet.ReadTariffs(path, b); err != nil {
			return f, err
		}
	}
	if !catalogue.IsAnnex(b) {
		return f, fmt.Errorf("%s is no annex: give annexes and files of procedures in separate commands", path)
	}
	f.path = path
	if f.Annex, err = catalogue.ReadAnnex(b); err == nil {
		f.kind, err = annexKindOf(f.Name)
	}
	if err != nil {
		return f, fmt.Errorf("%s: %w", path, err)
	}
	return f, nil
}

// readAnnexes reads files of annexes and the tables that they refer to. A file without a day holds from the given one.
func (e *editor) readAnnexes(
	ctx context.Context, paths []string, from directory.Date,
) (files []annexFile, t catalogue.Tables, err error) {
	if t, err = e.tables(ctx); err != nil {
		return nil, t, err
	}
	if *e.data == "" {
		t.Procedures = khanhhoa.Procedures()
	}
	for _, path := range paths {
		f, err := readAnnexFile(path)
		if err != nil {
			return nil, t, err
		}
		f.From = cmp.Or(f.From, from, t.On)
		if slices.ContainsFunc(files, func(g annexFile) bool { return g.Name == f.Name && g.From == f.From }) {
			return nil, t, fmt.Errorf("%s: the annex %s is given twice; name one file", path, f.Name)
		}
		files = append(files, f)
	}
	return files, t, nil
}

// annexFindings lints each file as if all were published.
func annexFindings(files []annexFile, t catalogue.Tables) (found []catalogue.Finding) {
	t.Annexes = slices.Clone(t.Annexes)
	for _, f := range files {
		t.Annexes = append(t.Annexes, f.Annex)
	}
	for _, f := range files {
		t.On = f.From
		for _, x := range f.kind.lint(f.Body, t) {
			x.Place = cmp.Or(f.rows[x.Path], x.Place)
			x.Place.File = filepath.Base(f.path)
			found = append(found, x)
		}
	}
	return found
}

func (e *editor) lintAnnexes(ctx context.Context, std stdio, paths []string) error {
	files, t, err := e.readAnnexes(ctx, paths, "")
	if err != nil {
		return err
	}
	return e.printLint(std, t, len(files), annexFindings(files, t))
}

func (e *editor) diffAnnexes(ctx context.Context, std stdio, paths []string, against, from string) error {
	day, err := parseDate(from, "")
	if err != nil {
		return usagef("catalogue diff: --from: %v", err)
	}
	files, t, err := e.readAnnexes(ctx, paths, day)
	if err != nil {
		return err
	}
	if against != "" {
		old, err := readAnnexFile(against)
		if err != nil {
			return err
		}
		if len(files) > 1 || files[0].Name != old.Name {
			return usagef("catalogue diff: %s is the annex %s; compare it with one file of that annex",
				against, old.Name)
		}
		t.Annexes = []directory.Annex{{Name: old.Name, Body: old.Body}}
	}
	_, err = e.printAnnexChanges(std.out, files, t)
	return err
}

// printAnnexChanges tells what files change, and returns those that change something.
func (e *editor) printAnnexChanges(w io.Writer, files []annexFile, t catalogue.Tables) (changed []annexFile, _ error) {
	all := []catalogue.AnnexChange{}
	for _, f := range files {
		changes, err := catalogue.DiffAnnex(f.kind.bodyOn(t, f.From), f.Annex)
		if err != nil {
			return nil, err
		}
		if len(changes) > 0 {
			all, changed = append(all, changes...), append(changed, f)
		}
	}
	if *e.json {
		return changed, printJSON(w, map[string]any{"changes": all})
	}
	for _, c := range all {
		fmt.Fprintln(w, c)
	}
	fmt.Fprintf(w, e.say("Số thay đổi: %d\n", "Changes: %d\n"), len(all))
	return changed, nil
}

// publishable refuses files with errors, or with a day from which they cannot hold.
func (e *editor) publishable(std stdio, files []annexFile, t catalogue.Tables) error {
	for _, f := range files {
		switch {
		case f.From < t.On:
			return fmt.Errorf(`publish: %s: its day %s has passed; remove "from" for today`, f.path, f.From)
		case f.From > t.On && !f.kind.dated:
			return fmt.Errorf("publish: the annex %s holds as soon as it is published; give it no date", f.Name)
		}
	}
	found := annexFindings(files, t)
	e.printTally(std.err, found)
	if n := catalogue.Count(found, catalogue.Error); n > 0 {
		return fmt.Errorf("publish: %d errors; motcua catalogue lint names each with its place: mend them first", n)
	}
	return nil
}

func (e *editor) publishAnnexes(
	ctx context.Context, std stdio, p publishing, terms directory.Terms, paths []string,
) error {
	files, t, err := e.readAnnexes(ctx, paths, terms.From)
	if err != nil {
		return err
	}
	if err := e.publishable(std, files, t); err != nil {
		return err
	}
	w := std.out
	if *e.json && !*p.dry {
		w = io.Discard
	}
	if files, err = e.printAnnexChanges(w, files, t); err != nil || *p.dry || len(files) == 0 {
		return err
	}
	question := fmt.Sprintf(e.say("Công bố theo “%s”?", "Publish under “%s”?"), terms.Decision)
	if err := e.confirm(std, *p.yes, question); err != nil {
		return err
	}
	all := server.Publication{Terms: &terms}
	for _, f := range files {
		if !f.kind.dated {
			f.From = ""
		}
		all.Annexes = append(all.Annexes, f.Annex)
	}
	var out server.Published
	if err := e.tool.Post(ctx, "/publish", all, &out); err != nil {
		return err
	}
	return e.printPublished(std, out)
}

// exportAnnex writes the annex that holds on a date: the published one, or else the built-in one.
func (e *editor) exportAnnex(ctx context.Context, std stdio, name, date, path string) error {
	kind, err := annexKindOf(name)
	if err != nil {
		return usagef("catalogue export: --annex: %v", err)
	}
	asWorkbook := name == tariff.Annex && strings.EqualFold(filepath.Ext(path), ".xlsx")
	if !asWorkbook && !strings.EqualFold(filepath.Ext(path), ".json") {
		return usagef("catalogue export: an annex is JSON; name a file that ends in .json with --out")
	}
	if err := wantNew(e.c, path); err != nil {
		return err
	}
	t, err := e.tables(ctx)
	if err != nil {
		return err
	}
	on, err := parseDate(date, t.On)
	if err != nil {
		return usagef("catalogue export: --date: %v", err)
	}
	var out bytes.Buffer
	if err := printJSON(&out, directory.Annex{Name: name, Body: kind.bodyOn(t, on)}); err != nil {
		return err
	}
	b := out.Bytes()
	if asWorkbook {
		if b, err = sheet.WriteTariffs(kind.bodyOn(t, on)); err != nil {
			return err
		}
	}
	if err := os.WriteFile(path, b, 0o644); err != nil {
		return fmt.Errorf("write annex: %w", err)
	}
	fmt.Fprintf(std.out, e.say("Đã ghi phụ lục %s vào %s\n", "Annex %s written to %s\n"), name, path)
	return nil
}
