package provincecmd

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/normalize"
	"motcua/directory/server"
	"motcua/node/office/console"
)

func catalogueDiffCommand() *cli.Command {
	c := cli.New("catalogue diff", "[FILE…]",
		"say in words what files or --state 2025 change of what is published, and how many open dossiers that touches",
		"motcua catalogue diff --data /var/lib/motcua/directory nhap.xlsx\n"+
			"motcua catalogue diff --data /var/lib/motcua/directory --state 2025\n"+
			"motcua catalogue diff --lang en --against published.json nhap.xlsx")
	e := uncheckedEditor(c)
	against := c.Flags.String("against", "", "exported `file` to compare with, in place of what is published")
	whole := c.Flags.Bool("whole", false, "the files are the whole catalogue: what they do not name is withdrawn")
	from := c.Flags.String("from", "", "`date` from which the change is to hold (default today)")
	c.Flags.StringVar(&e.province, "province", "", "with --state 2025: "+ProvinceHelp)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		embedded := len(args) == 0 && *e.state == khanhhoa.TwoTiers && *against == "" && !*whole
		if e.province != "" && !embedded {
			return cli.Usagef("%s: --province needs --state 2025", c.Name)
		}
		if err := e.Check(); err != nil {
			return err
		}
		if len(args) == 0 && !embedded {
			return wantFile(c)
		}
		if embedded {
			return e.diffEmbedded(ctx, std, *from)
		}
		if (*e.Data == "") == (*against == "") {
			return cli.Usagef("catalogue diff: give --data for what is published, or --against FILE")
		}
		if slices.ContainsFunc(args, isAnnexFile) {
			return e.diffAnnexes(ctx, std, args, *against, *from)
		}
		t, err := e.Tables(ctx)
		if err != nil {
			return err
		}
		if *against != "" {
			if t, err = e.tablesOf(std, t, *against); err != nil {
				return err
			}
		}
		day, err := parseDate(*from, t.On)
		if err != nil {
			return cli.Usagef("catalogue diff: --from: %v", err)
		}
		cat, err := e.read(std, t, args)
		if err != nil {
			return err
		}
		e.printUnread(std.Err, cat)
		plan := catalogue.PlanOf(cat, t, e.Nodes, day, "")
		e.reviewForms(ctx, std, &plan, t)
		if *whole {
			plan.Whole(day, "")
		}
		if *e.Json {
			return cli.PrintJSON(std.Out, e.jsonPlan(plan))
		}
		e.printPlan(std, plan)
		return nil
	}
	e.answers = TakeAnswers(c, false)
	return c
}

// tablesOf takes a file for what is published.
func (e *Editor) tablesOf(std cli.Stdio, t catalogue.Tables, path string) (catalogue.Tables, error) {
	old, err := e.read(std, t, []string{path})
	if err != nil {
		return t, err
	}
	t = t.With(old)
	t.Procedures = nil
	for _, x := range old.Entries {
		x.Version = max(x.Version, 1)
		t.Procedures = append(t.Procedures, x.Procedure)
	}
	return t, nil
}

func catalogueExportCommand() *cli.Command {
	c := cli.New("catalogue export", "", "write what is published to a workbook or JSON, as it stands on a date",
		"motcua catalogue export --data /var/lib/motcua/directory --out danh-muc.xlsx\n"+
			"motcua catalogue export --data /var/lib/motcua/directory --date 01/01/2027 --field \"Hộ tịch\" "+
			"--office H32.22366 --out ho-tich.json")
	e := newEditor(c)
	out := c.Flags.String("out", "", "`file` to write: .xlsx or .json")
	date := c.Flags.String("date", "", "`date` on which it stands so (default today)")
	field := c.Flags.String("field", "", "only procedures of a `field`, by its name or id")
	office := c.Flags.String("office", "", "only procedures that this `office` is in charge of")
	annex := c.Flags.String("annex", "",
		"write the configuration table of this `name` in place of procedures: "+console.AnnexNames())
	xlsx := c.Flags.Bool("xlsx", false, "write a workbook, whatever the name of the file")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *annex != "" {
			return e.exportAnnex(ctx, std, *annex, *date, *out)
		}
		if err := cli.RequireData(c.Name, *e.Data); err != nil && *e.state == "" {
			return err
		}
		if *out == "" {
			return cli.Usagef("catalogue export: name the file with --out")
		}
		if err := wantFormat(c, "out", *out); err != nil && !*xlsx {
			return err
		}
		if err := WantNew(c, *out); err != nil {
			return err
		}
		t, err := e.Tables(ctx)
		if err != nil {
			return err
		}
		if t.On, err = parseDate(*date, t.On); err != nil {
			return cli.Usagef("catalogue export: --date: %v", err)
		}
		if *e.Data == "" {
			t.Procedures = e.state.Procedures()
		}
		cat, err := exported(t, *field, directory.OfficeCode(*office))
		if err != nil {
			return err
		}
		if err := e.write(*out, cat, t, exportIntro(t.On)); err != nil {
			return err
		}
		e.sayf(std.Out, "Đã ghi %d thủ tục vào %s\n", "%d procedures written to %s\n", len(cat.Entries), *out)
		return nil
	}
	return c
}

func exportIntro(on directory.Date) []string {
	return []string{
		"Danh mục thủ tục hành chính đang công bố, tính đến ngày " + catalogue.DateWords(on),
		"Sửa ở các trang sau rồi chạy motcua catalogue diff để xem thay đổi, motcua catalogue publish để công bố.",
		"Mỗi thủ tục một dòng ở trang Thủ tục; giấy tờ, bước và khoản thu ở các trang riêng, nối với nhau bằng mã thủ tục.",
	}
}

// exported picks the procedures in force, of a field and of an office where one is named.
func exported(t catalogue.Tables, field string, office directory.OfficeCode) (out catalogue.Catalogue, err error) {
	out = catalogue.Catalogue{Format: catalogue.Format, AsOf: t.On}
	i := slices.IndexFunc(t.Offices, func(o directory.Office) bool { return o.Code == office })
	if office != "" && i < 0 {
		return out, cli.Errorf("export: no office %s; motcua office list names them", office)
	}
	id, fields := "", map[string]bool{}
	for _, f := range t.Fields {
		if field != "" && (f.ID == field || normalize.Fold(f.Name.VI) == normalize.Fold(field)) {
			id = f.ID
		}
	}
	if field != "" && id == "" {
		return out, cli.Errorf("export: no field %q; give its name or id as published", field)
	}
	marks := t.OpenMarks()
	for _, p := range t.Current(t.On) {
		switch {
		case id != "" && p.Field != id:
		case office != "" && p.Office != office && (p.Office != "" || p.Level != t.Offices[i].Level):
		default:
			out.Entries = append(out.Entries, catalogue.Entry{Procedure: p, Check: marks.Of(p)})
			fields[p.Field] = true
		}
	}
	for _, f := range t.Fields {
		if fields[f.ID] {
			out.Fields = append(out.Fields, f)
		}
	}
	console.LabelRetention(out, t)
	return out, nil
}

func catalogueWithdrawCommand() *cli.Command {
	c := cli.New("catalogue withdraw", "CODE…", "end procedures from a date on; dossiers in progress finish",
		"motcua catalogue withdraw --data /var/lib/motcua/directory --author \"Trần Thị Bình\" --decision \"Quyết "+
			"định 1234/QĐ-UBND\" --from 01/01/2027 1.001193")
	e, p := newEditor(c), NewPublishing(c)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 0 {
			return wantFile(c)
		}
		if err := cli.RequireData(c.Name, *e.Data); err != nil {
			return err
		}
		terms, err := p.Terms(c)
		if err != nil {
			return err
		}
		t, err := e.Tables(ctx)
		if err != nil {
			return err
		}
		var plan catalogue.Plan
		newest := t.Newest()
		for _, code := range args {
			old, ok := newest[code]
			if !ok {
				return cli.Errorf("withdraw: no procedure %s is published; motcua catalogue export lists them", code)
			}
			plan.Missing = append(plan.Missing, catalogue.Change{
				Kind: catalogue.Missing, Code: code, Name: old.Name, Old: old.Version, Touches: t.Touches(code, e.Nodes),
			})
		}
		ended := plan.Whole(terms.From, terms.Decision)
		for i := range ended {
			ended[i].Note.VI = terms.Note
		}
		return e.publishPlan(ctx, std, p, terms, plan, ended)
	}
	return c
}

func catalogueHistoryCommand() *cli.Command {
	c := cli.New("catalogue history", "", "list what was ever published: number, author, decision, date",
		"motcua catalogue history --data /var/lib/motcua/directory")
	e := newEditor(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := DirectoryTool(c.Name, *e.Data)
		if err != nil {
			return err
		}
		var all []server.PublicationRows
		if err := tool.Get(ctx, "/publications", &all); err != nil {
			return err
		}
		if *e.Json {
			return cli.PrintJSON(std.Out, all)
		}
		if len(all) == 0 {
			fmt.Fprint(std.Out,
				e.say("Chưa có lần công bố nào được ghi nhận. Bảng dữ liệu có sẵn trong chương trình không tính.\n",
					"No publication is recorded yet. The tables that the program brings do not count.\n"))
		}
		for _, p := range all {
			e.printPublication(std, p)
		}
		return nil
	}
	return c
}

func (e *Editor) printPublication(std cli.Stdio, p server.PublicationRows) {
	e.sayf(std.Out, "%d. %s, %s: %s, áp dụng từ %s, %d dòng\n", "%d. %s, %s: %s, from %s, %d rows\n",
		p.Number,
		when(p.At/1000), p.Terms.Author, p.Terms.Decision,
		catalogue.DateWords(p.Terms.From), p.Changed)
	if p.Terms.Note != "" {
		fmt.Fprintf(std.Out, "   %s\n", p.Terms.Note)
	}
	if p.Done < p.Parts {
		e.sayf(std.Out, "   chưa xong: mới có %d trên %d phần; công bố lại tệp đó\n",
			"   not finished: %d of %d parts came; publish that file again\n", p.Done, p.Parts)
	}
	codes := []string{}
	for _, key := range p.Rows {
		if parts := strings.Split(key, "/"); len(parts) == 3 {
			codes = append(codes, parts[1]+" v"+strings.TrimLeft(parts[2], "0"))
		} else if parts[0] == "annex" {
			codes = append(codes, e.say("phụ lục ", "annex ")+parts[1])
		}
	}
	const shown = 12
	if n := len(codes); n > 0 {
		more := ""
		if n > shown {
			more = fmt.Sprintf(" … (%d)", n)
		}
		fmt.Fprintf(std.Out, "   %s%s\n", strings.Join(codes[:min(n, shown)], ", "), more)
	}
}
