package web

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/node/centre"
	"motcua/node/form"
	"motcua/node/internal/formedit"
	"motcua/node/internal/formpage"
	"motcua/node/internal/formprint"
	"motcua/node/page"
)

// newItem stands in an address for a procedure or question that is not there yet.
const newItem = "-"

// entryCall is a request about one procedure of a draft.
type entryCall struct {
	draftCall
	entry *editing.Entry
	below string // its path below the draft
}

func withEntry(serve func(entryCall) error) func(draftCall) error {
	return func(d draftCall) error {
		code := d.r.PathValue("procedure")
		if e := d.draft.Entry(code); e != nil {
			return serve(entryCall{d, e, "/procedures/" + code})
		}
		if code != newItem || d.r.PathValue("sheet") != string(editing.Procedures) {
			return errNotFound
		}
		return serve(entryCall{draftCall: d, entry: &editing.Entry{Procedure: directory.Procedure{
			Subjects: []string{"citizen"}, Version: 1,
		}}})
	}
}

func (e entryCall) heading(key string) page.Board {
	over := strings.TrimSpace(e.entry.Code + " " + e.in(e.entry.Name))
	return page.Board{Over: over, Heading: e.l.T(key), Back: e.url(e.at + e.below)}
}

// sheetFields are the columns that the form of a row asks for.
func sheetFields(kind editing.SheetKind) string {
	return map[editing.SheetKind]string{
		editing.Procedures: "name name_en? field level office? limit unit subjects result result_en? conditions? " +
			"conditions_en? legal synonyms?",
		editing.Requirements: "name name_en? originals copies required note? note_en?",
		editing.Steps:        "name name_en? kind level? office? days? acknowledge?",
		editing.Fees:         "name name_en? amount? by_rule? note? note_en?",
	}[kind]
}

// procedureSections show a procedure whole. With an address its parts lead to their forms.
func procedureSections(s stewardCall, p directory.Procedure, t editing.Tables, at string) (out []page.BoardSection) {
	sheets := centre.SheetsOf(p, t)
	for _, kind := range []editing.SheetKind{editing.Procedures, editing.Requirements, editing.Fees, editing.Steps} {
		name := "centre.sheet." + string(kind)
		section := page.BoardSection{Title: s.l.T(name), Heads: s.heads("centre.f.name", "centre.details")}
		link := func(row int) string {
			if at == "" {
				return ""
			}
			return s.url(at + "/" + string(kind) + "/" + strconv.Itoa(row))
		}
		for i, cells := range sheets[kind] {
			var details []string
			for _, f := range s.fields(sheetFields(kind), nil, nil) {
				value := strings.ReplaceAll(cells[f.Name], "\n", "; ")
				if value != "" && kind == editing.Procedures {
					section.Rows = append(section.Rows, page.Row{Label: f.Label, Value: value})
				} else if value != "" && f.Name != "name" {
					details = append(details, f.Label+": "+value)
				}
			}
			if kind != editing.Procedures {
				section.Lines = append(section.Lines, lineOfCells(page.BoardCell{Text: cells["name"], URL: link(i)},
					page.BoardCell{Text: strings.Join(details, " · ")}))
			}
		}
		if section.More = (page.Link{Label: s.l.T(name + "_do"), URL: link(len(section.Lines))}); section.Rows == nil {
			section.Empty = s.l.T("centre.none")
		}
		out = append(out, section)
	}
	out[0].Rows = append(out[0].Rows, resultKindRow(s, p, t))
	return out
}

func entryParts(e entryCall) error {
	t, err := tablesInForce(e.stewardCall)
	if err != nil {
		return err
	}
	at := e.at + e.below
	b := page.Board{
		Over: e.l.T("centre.draft"), Heading: e.entry.Code + " " + e.in(e.entry.Name), Back: e.url(e.at),
		Terms:    []page.View{{Label: e.l.T("centre.compare"), URL: e.url(e.at)}},
		Sections: append(procedureSections(e.stewardCall, e.entry.Procedure, t.With(e.draft.Catalogue), at), formSection(e)),
	}
	if newer := centre.Newer(*e.entry, t, e.draft.Terms.From); newer.Code != "" {
		b.Answer = e.l.T("builder.newer", newer.Version)
		b.Terms = append(b.Terms, page.View{Label: e.l.T("builder.merge"), URL: e.here("/merge")})
	}
	return e.board(b, "catalogue export", nil)
}

// formSection lists the outermost parts of the form, and leads to the builder.
func formSection(e entryCall) page.BoardSection {
	at := e.at + e.below
	out := page.BoardSection{
		Title: e.l.T("centre.form"), Heads: e.heads("builder.f.question", "centre.details"),
		Links: []page.Link{
			e.link("builder.title", at+"/form"), e.link("centre.add_question", at+"/question/"+newItem),
			e.link("centre.try", e.at+"/try/"+e.entry.Code), e.link("centre.f.schema", at+"/schema"),
		},
	}
	f, err := formedit.Open(e.entry.Form, e.l)
	if err != nil { // the draft names the fault
		return out
	}
	for _, x := range f.Outline() {
		out.Lines = append(out.Lines, lineOfCells(page.BoardCell{Text: x.Label, URL: e.partURL(x.ID)},
			page.BoardCell{Text: strings.Join(x.Facts, " · ")}))
	}
	for _, d := range f.Doubts() {
		out.Notes = append(out.Notes, e.l.T("builder.doubts")+" – "+d.Label+": "+d.Note)
	}
	return out
}

// editRow is the form of one row of the procedure's workbook. The row after the last is one to be added.
func editRow(e entryCall) error {
	t, err := tablesInForce(e.stewardCall)
	if err != nil {
		return err
	}
	t = t.With(e.draft.Catalogue)
	kind, sheets := editing.SheetKind(e.r.PathValue("sheet")), centre.SheetsOf(e.entry.Procedure, t)
	f := draftForm{Board: e.heading("centre.sheet." + string(kind)), names: sheetFields(kind), exact: true}
	n, err := strconv.Atoi(e.r.PathValue("row"))
	if err != nil || f.names == "" || n < 0 || n > len(sheets[kind]) || kind == editing.Procedures && n > 0 {
		return errNotFound
	}
	cells := centre.Cells{"order": strconv.Itoa(n + 1), "originals": "1", "copies": "0", "required": "Có"}
	if kind != editing.Procedures {
		f.names += " order"
	} else if e.entry.Code == "" {
		f.names = "code " + f.names
	}
	if n < len(sheets[kind]) {
		cells = sheets[kind][n]
		if sheets[kind] = slices.Delete(sheets[kind], n, n+1); kind != editing.Procedures {
			f.names += " remove?"
		}
	} else if kind == editing.Steps {
		cells["order"] = strconv.Itoa(n) // before the return of the result
	}
	f.values, f.lists = rowValues(kind, cells, t)
	f.apply = func(v url.Values) (string, error) {
		for _, field := range e.fields(f.names, v, nil) {
			if was := input.Text(cells[field.Name]); field.Value != was &&
				field.Value != strings.ReplaceAll(was, "\n", "") {
				cells[field.Name] = field.Value // what was left alone keeps its bytes
			}
		}
		return putRow(e, sheets, kind, cells, t)
	}
	return e.ask(f)
}

func rowValues(kind editing.SheetKind, cells centre.Cells, t editing.Tables) (url.Values, optionLists) {
	v, lists, all := url.Values{}, optionLists{}, editing.Lists(t)
	for _, c := range editing.Columns(kind) {
		v.Set(c.ID, cells[c.ID])
		i := slices.IndexFunc(all, func(l editing.List) bool { return l.Name == c.List })
		if i < 0 {
			continue
		}
		values := all[i].Values
		if has := cells[c.ID]; has != "" && !slices.Contains(values, has) {
			values = append([]string{has}, values...)
		}
		for _, value := range values {
			lists[c.ID] = append(lists[c.ID], page.Option{Value: value, Label: value})
		}
	}
	return v, lists
}

// place reads where among n others something is to stand, from 0.
func (e entryCall) place(typed string, n int) (int, error) {
	i, err := strconv.Atoi(typed)
	if err != nil || i < 1 || i > n+1 {
		return 0, e.fault("order", "centre.range", 1, n+1)
	}
	return i - 1, nil
}

func putRow(
	e entryCall, s centre.Sheets, kind editing.SheetKind, cells centre.Cells, t editing.Tables,
) (string, error) {
	place, err := e.place(cmp.Or(cells["order"], "1"), len(s[kind]))
	if err != nil {
		return "", err
	}
	if cells["remove"] == "" {
		cells = maps.Clone(cells)
		if cells["currency"] = ""; cells["amount"] != "" {
			cells["currency"] = "VND"
		}
		s[kind] = slices.Insert(s[kind], place, cells)
	}
	next, err := s.Read(t)
	if err != nil {
		return "", err
	}
	if _, taken := t.Newest()[next.Code]; e.entry.Code == "" && (taken || e.draft.Entry(next.Code) != nil) {
		return "", e.fault("code", "centre.code_taken")
	}
	next.Check = slices.Compact(slices.Sorted(slices.Values(append(next.Check, e.entry.Check...))))
	e.draft.Put(next)
	return "/procedures/" + next.Code, nil
}

func editSchema(e entryCall) error {
	var shown, sent bytes.Buffer
	if err := json.Indent(&shown, e.entry.Form, "", " "); err != nil {
		return err
	}
	return e.ask(draftForm{
		Board: e.heading("centre.form"), names: "schema", values: url.Values{"schema": {shown.String()}}, exact: true,
		apply: func(v url.Values) (string, error) {
			err := json.Compact(&sent, []byte(multiline(v, "schema")))
			if err == nil {
				e.entry.Form, err = directory.WithBlocks(sent.Bytes())
			}
			return e.below, cmp.Or(err, formprint.Lint(e.entry.Form))
		},
	})
}

func tryEntry(e entryCall) error {
	return tryForm(e.stewardCall, e.entry.Procedure, e.at, e.draft.Catalogue.Fields)
}

func tryProposed(s stewardCall) error {
	c, err := openProposed(s, s.r.PathValue("id"))
	for _, p := range slices.Backward(c.Order.Procedures) {
		if p.Code == s.r.PathValue("procedure") {
			return tryForm(s, p, "/proposals/"+c.ID, c.Order.Fields)
		}
	}
	return cmp.Or[error](err, errNotFound)
}

// tryForm asks and checks a procedure's form with the portal's own code, and keeps nothing.
func tryForm(s stewardCall, p directory.Procedure, back string, fields []directory.Field) error {
	f, err := form.Compile(p.Form)
	t, errTables := tablesInForce(s)
	if err = cmp.Or(err, errTables); err != nil {
		return err
	}
	b := page.Board{Over: s.l.T("centre.try"), Heading: s.in(p.Name), Back: s.url(back), Answer: s.l.T("centre.trial")}
	var v url.Values
	var faults []page.Problem
	if s.posted() {
		if v, err = s.post(); err != nil {
			return err
		}
	}
	if s.posted() && !formpage.AddsRow(v) {
		answers, problems := f.On(s.date()).Decode(v)
		faults = answerFaults(s.call, "", problems)
		if faults == nil {
			b.Answer = s.l.T("centre.trial_good")
			for _, g := range answerGroups(s.call, p, answers, "") {
				b.Sections = append(b.Sections, page.BoardSection{Title: g.Title, Rows: g.Rows})
			}
		}
	}
	asked := page.BoardSection{Action: s.r.URL.EscapedPath(), Button: s.l.T("centre.trial_do")}
	asked.Fields = []page.Field{formField(s.call, formWidget(f, nil, v))}
	whole := procedureSections(s, p, t.With(editing.Catalogue{Fields: fields}), "")
	b.Sections = append(append(b.Sections, asked), whole...)
	return s.board(b, "catalogue lint", faults)
}
