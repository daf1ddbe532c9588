package provincecmd

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/directory/catalogue/search"
	"motcua/node/office/console"
)

func catalogueLintCommand() *cli.Command {
	c := cli.New("catalogue lint", "FILE…",
		"name every error in files of procedures or configuration tables, with its place",
		"motcua catalogue lint thu-tuc.xlsx\nmotcua catalogue lint --data /var/lib/motcua/directory --json procedures.jsonl")
	e := newEditor(c)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 0 {
			return wantFile(c)
		}
		if slices.ContainsFunc(args, isAnnexFile) {
			return e.lintAnnexes(ctx, std, args)
		}
		t, err := e.Tables(ctx)
		if err != nil {
			return err
		}
		cat, err := e.read(std, t, args)
		if err != nil {
			return err
		}
		bar := NewBar(std, e.say("kiểm tra", "checking"), len(cat.Entries))
		found := catalogue.Lint(cat, t, console.CheckForm, bar.At)
		bar.End()
		found = append(found, console.FormFindings(cat, t)...)
		found = append(found, law.LintBases(cat, t)...)
		return e.printLint(std, t, len(cat.Entries), append(found, search.LintSynonyms(cat, t)...))
	}
	e.answers = TakeAnswers(c, false)
	return c
}

// wantFile is the error of a command that was given no file.
func wantFile(c *cli.Command) error {
	return cli.Usagef("%s: name a file, as in: %s", c.Name, strings.Split(c.Example, "\n")[0])
}

func (e *Editor) printLint(std cli.Stdio, t catalogue.Tables, records int, found []catalogue.Finding) error {
	lacking := directory.WithoutContact(t.On, t.Offices...)
	errs, warnings, marks := catalogue.Count(found, catalogue.Error), catalogue.Count(found, catalogue.Warning),
		catalogue.Count(found, catalogue.Check)
	if *e.Json {
		err := cli.PrintJSON(std.Out, map[string]any{
			"records": records, "errors": errs, "warnings": warnings, "to_check": marks,
			"findings": e.jsonFindings(found), "summary": catalogue.TallyOf(found),
			"offices_without_contact": append([]directory.OfficeCode{}, lacking...),
		})
		if err != nil {
			return err
		}
	} else {
		for _, f := range found {
			fmt.Fprintf(std.Out, "%s: %s %s %s %s: %s\n", f.Place, e.SeverityWords(f.Code.Severity()), f.Code,
				cli.Dash(f.Procedure), cli.Dash(f.Path), f.Words(*e.Lang))
		}
		e.sayf(std.Out, "%d bản ghi: %d lỗi, %d cảnh báo, %d mục cần kiểm tra\n",
			"%d records: %d errors, %d warnings, %d marks to check\n", records, errs, warnings, marks)
		e.printTally(std.Out, found)
		e.printWithoutContact(std, lacking)
	}
	if errs > 0 {
		return cli.Errorf("lint: %d errors: each is named above with its place; fix them and lint again", errs)
	}
	return nil
}

func catalogueImportCommand() *cli.Command {
	c := cli.New("catalogue import", "FILE…",
		"make draft procedures of what offices and portals keep; nothing is published",
		"motcua catalogue import --out nhap.xlsx --report giu-lai.xlsx procedures.jsonl\n"+
			"motcua catalogue import --map bang-tra.csv --out nhap.xlsx thu-tuc-so-tu-phap.xlsx")
	e := newEditor(c)
	out := c.Flags.String("out", "", "`file` for the drafts: .xlsx or .json")
	report := c.Flags.String("report", "",
		"`file` for the records that are held back: .xlsx or .json (default: beside --out)")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 0 || *out == "" {
			return wantFile(c)
		}
		if *report == "" {
			*report = strings.TrimSuffix(*out, filepath.Ext(*out)) + "-held" + filepath.Ext(*out)
		}
		for flag, path := range map[string]string{"out": *out, "report": *report} {
			if err := wantFormat(c, flag, path); err != nil {
				return err
			}
			if err := WantNew(c, path); err != nil {
				return err
			}
		}
		return e.importFiles(ctx, std, args, *out, *report)
	}
	e.answers = TakeAnswers(c, false)
	return c
}

func (e *Editor) importFiles(ctx context.Context, std cli.Stdio, files []string, out, report string) error {
	t, err := e.Tables(ctx)
	if err != nil {
		return err
	}
	cat, err := e.read(std, t, files)
	if err != nil {
		return err
	}
	e.printUnread(std.Err, cat)
	bar := NewBar(std, e.say("kiểm tra", "checking"), len(cat.Entries))
	j := catalogue.Judge(cat, t, console.CheckForm, bar.At)
	bar.End()
	if err := e.write(out, j.Drafts, t, e.draftIntro()); err != nil {
		return err
	}
	if len(j.Held.Entries) > 0 {
		j.Held.Fields = cat.Fields
		if err := e.write(report, j.Held, t, e.heldIntro()); err != nil {
			return err
		}
	}
	return e.printImport(std, cat, j, out, report)
}

func (e *Editor) printImport(std cli.Stdio, cat catalogue.Catalogue, j catalogue.Judged, out, report string) error {
	n := map[catalogue.Outcome]int{}
	for _, o := range j.Outcomes {
		n[o]++
	}
	if *e.Json {
		return cli.PrintJSON(std.Out, map[string]any{
			"records": len(cat.Entries), "imported": n[catalogue.Imported], "with_warnings": n[catalogue.WithWarnings],
			"held_back": n[catalogue.HeldBack],
			"out":       out, "report": report, "summary": catalogue.TallyOf(j.Findings), "not_taken_over": cat.Left,
		})
	}
	e.sayf(std.Out, "%d bản ghi = %d nhập được + %d nhập được, cần xem lại + %d giữ lại\n",
		"%d records = %d imported + %d imported with warnings + %d held back\n",
		len(cat.Entries), n[catalogue.Imported], n[catalogue.WithWarnings], n[catalogue.HeldBack])
	e.printTally(std.Out, j.Findings)
	e.printLeft(std.Out, cat.Left)
	e.sayf(std.Out, "Bản nháp: %s\n", "Drafts: %s\n", out)
	if n[catalogue.HeldBack] > 0 {
		e.sayf(std.Out, "Giữ lại: %s (sửa theo cột “Lỗi cần sửa” rồi nhập lại)\n",
			"Held back: %s (fix what the column “Lỗi cần sửa” says, and import it again)\n", report)
	}
	return nil
}

func (e *Editor) draftIntro() []string {
	return []string{
		"Danh mục thủ tục hành chính – bản nháp",
		"Cột “Cần kiểm tra” ghi những mục phần mềm tự điền hoặc đoán: xem từng mục, sửa nếu sai, rồi xóa ô đó.",
		"Khi không còn ô nào, chạy: motcua catalogue diff, rồi motcua catalogue publish với tệp này.",
	}
}

func (e *Editor) heldIntro() []string {
	return []string{
		"Các bản ghi bị giữ lại, chưa nhập được",
		"Cột “Lỗi cần sửa” ghi từng lỗi. Sửa ở chính tệp này, rồi chạy lại: motcua catalogue import với tệp này.",
		"Thủ tục không thuộc thẩm quyền của tỉnh thì xóa dòng.",
	}
}
