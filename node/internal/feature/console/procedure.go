package console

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
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/catalogue/formedit"
	"motcua/node/internal/catalogue/formprint"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/formpage"
	"motcua/node/internal/ui/present"
)

// newItem stands in an address for a procedure or question that is not there yet.
const newItem = "-"

// entryRequest is a request about one procedure of a draft.
type entryRequest struct {
	draftRequest
	entry *editing.Entry
	below string // its path below the draft
}

func withEntry(serve func(entryRequest) error) func(draftRequest) error {
	return func(d draftRequest) error {
		code := d.R.PathValue("procedure")
		if e := d.draft.Entry(code); e != nil {
			return serve(entryRequest{d, e, "/procedures/" + code})
		}
		if code != newItem || d.R.PathValue("sheet") != string(editing.Procedures) {
			return site.ErrNotFound
		}
		return serve(entryRequest{draftRequest: d, entry: &editing.Entry{Procedure: directory.Procedure{
			Subjects: []string{"citizen"}, Version: 1,
		}}})
	}
}

func (e entryRequest) heading(key string) ui.Board {
	over := strings.TrimSpace(e.entry.Code + " " + e.Short(e.entry.Procedure))
	return ui.Board{Over: over, Heading: e.Lang.T(key), Back: e.url(e.at + e.below)}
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
func procedureSections(s stewardRequest, p directory.Procedure, t editing.Tables, at string) (out []ui.BoardSection) {
	sheets := centre.SheetsOf(p, t)
	for _, kind := range []editing.SheetKind{editing.Procedures, editing.Requirements, editing.Fees, editing.Steps} {
		name := "centre.sheet." + string(kind)
		section := ui.BoardSection{Title: s.Lang.T(name), Heads: s.heads("centre.f.name", "centre.details")}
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
					section.Rows = append(section.Rows, ui.Row{Label: f.Label, Value: value})
				} else if value != "" && f.Name != "name" {
					details = append(details, f.Label+": "+value)
				}
			}
			if kind != editing.Procedures {
				section.Lines = append(section.Lines, lineOfCells(ui.Cell{Text: cells["name"], URL: link(i)},
					ui.Cell{Text: strings.Join(details, " · ")}))
			}
		}
		if section.More = (ui.Link{Label: s.Lang.T(name + "_do"), URL: link(len(section.Lines))}); section.Rows == nil {
			section.Empty = s.Lang.T("centre.none")
		}
		out = append(out, section)
	}
	out[0].Rows = append(out[0].Rows, resultKindRow(s, p, t))
	return out
}

func entryParts(e entryRequest) error {
	t, err := tablesInForce(e.stewardRequest)
	if err != nil {
		return err
	}
	at := e.at + e.below
	b := ui.Board{
		Over: e.entry.Code + " · " + e.Lang.T("centre.draft"), Heading: e.Short(e.entry.Procedure), Back: e.url(e.at),
		Terms: []ui.View{{Label: e.Lang.T("centre.compare"), URL: e.url(e.at)}},
		Sections: append(procedureSections(e.stewardRequest, e.entry.Procedure, t.With(e.draft.Catalogue), at),
			termsSection(e.stewardRequest, e.entry.Procedure, t, e.pending(), nil), formSection(e)),
	}
	b.Terms = append(b.Terms, ui.View{Label: e.Lang.T("centre.act.attach"), URL: e.url(e.at + attachPath(e.entry.Code))})
	b.Sections = slices.Insert(b.Sections, 1, cardSection(e, t))
	if newer := centre.Newer(*e.entry, t, e.draft.Terms.From); newer.Code != "" {
		b.Answer = e.Lang.T("builder.newer", newer.Version)
		b.Terms = append(b.Terms, ui.View{Label: e.Lang.T("builder.merge"), URL: e.here("/merge")})
	}
	b.Terms = append(b.Terms, wordLinks(e)...)
	return e.board(b, "catalogue export", nil)
}

// formSection lists the outermost parts of the form, and leads to the builder.
func formSection(e entryRequest) ui.BoardSection {
	at := e.at + e.below
	out := ui.BoardSection{
		Title: e.Lang.T("centre.form"), Heads: e.heads("builder.f.question", "centre.details"),
		Links: []ui.Link{
			e.link("builder.title", at+"/form"), e.link("centre.add_question", at+"/question/"+newItem),
			e.link("centre.try", e.at+"/try/"+e.entry.Code), e.link("centre.f.schema", at+"/schema"),
		},
	}
	f, err := formedit.Open(e.entry.Form, e.Lang)
	if err != nil { // the draft names the fault
		return out
	}
	for _, x := range f.Outline() {
		out.Lines = append(out.Lines, lineOfCells(ui.Cell{Text: x.Label, URL: e.partURL(x.ID)},
			ui.Cell{Text: strings.Join(x.Facts, " · ")}))
	}
	for _, d := range f.Doubts() {
		out.Notes = append(out.Notes, e.Lang.T("builder.doubts")+" – "+d.Label+": "+d.Note)
	}
	return out
}

// editRow is the form of one row of the procedure's workbook. The row after the last is one to be added.
func editRow(e entryRequest) error {
	t, err := tablesInForce(e.stewardRequest)
	if err != nil {
		return err
	}
	t = t.With(e.draft.Catalogue)
	kind, sheets := editing.SheetKind(e.R.PathValue("sheet")), centre.SheetsOf(e.entry.Procedure, t)
	f := draftForm{Board: e.heading("centre.sheet." + string(kind)), names: sheetFields(kind), exact: true}
	n, err := strconv.Atoi(e.R.PathValue("row"))
	if err != nil || f.names == "" || n < 0 || n > len(sheets[kind]) || kind == editing.Procedures && n > 0 {
		return site.ErrNotFound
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
			lists[c.ID] = append(lists[c.ID], ui.Option{Value: value, Label: value})
		}
	}
	return v, lists
}

// place reads where among n others something is to stand, from 0.
func (e entryRequest) place(typed string, n int) (int, error) {
	i, err := strconv.Atoi(typed)
	if err != nil || i < 1 || i > n+1 {
		return 0, e.fault("order", "centre.range", 1, n+1)
	}
	return i - 1, nil
}

func putRow(
	e entryRequest, s centre.Sheets, kind editing.SheetKind, cells centre.Cells, t editing.Tables,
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
	next.Check = slices.Compact(sorting.Sorted(append(next.Check, e.entry.Check...)))
	e.draft.Put(next)
	return "/procedures/" + next.Code, nil
}

func editSchema(e entryRequest) error {
	var shown, sent bytes.Buffer
	if err := json.Indent(&shown, e.entry.Form, "", " "); err != nil {
		return err
	}
	return e.ask(draftForm{
		Board: e.heading("centre.form"), names: "schema", values: url.Values{"schema": {shown.String()}}, exact: true,
		apply: func(v url.Values) (string, error) {
			err := json.Compact(&sent, []byte(site.Multiline(v, "schema")))
			if err == nil {
				e.entry.Form, err = directory.WithBlocks(sent.Bytes())
			}
			return e.below, cmp.Or(err, formprint.Lint(e.entry.Form))
		},
	})
}

func tryEntry(e entryRequest) error {
	return tryForm(e.stewardRequest, e.entry.Procedure, e.at, e.pending())
}

func tryProposed(s stewardRequest) error {
	c, err := openProposed(s, s.R.PathValue("id"))
	for _, p := range slices.Backward(c.Order.Procedures) {
		if p.Code == s.R.PathValue("procedure") {
			return tryForm(s, p, "/proposals/"+c.ID, pending{c.Order.Fields, c.Order.Annexes, c.Order.Terms.From})
		}
	}
	return cmp.Or[error](err, site.ErrNotFound)
}

// tryForm asks and checks a procedure's form with the portal's own code, and keeps nothing.
func tryForm(s stewardRequest, p directory.Procedure, back string, with pending) error {
	f, err := form.Compile(p.Form)
	t, errTables := tablesInForce(s)
	if err = cmp.Or(err, errTables); err != nil {
		return err
	}
	b := ui.Board{
		Over: s.Lang.T("centre.try"), Heading: s.Short(p), Back: s.url(back), Answer: s.Lang.T("centre.trial"),
	}
	var v url.Values
	var faults []ui.Problem
	if s.posted() {
		if v, err = s.Post(); err != nil {
			return err
		}
	}
	if s.posted() && !formpage.AddsRow(v) {
		answers, problems := f.On(s.Date()).Decode(v)
		faults = site.AnswerFaults(s.Request, "", problems)
		if faults == nil {
			b.Answer = s.Lang.T("centre.trial_good")
			b.Sections = append(b.Sections, termsSection(s, p, t, with, answers))
			for _, g := range present.AnswerGroups(s.Request, p, answers, "") {
				b.Sections = append(b.Sections, ui.BoardSection{Title: g.Title, Rows: g.Rows})
			}
		}
	}
	asked := ui.BoardSection{Action: s.R.URL.EscapedPath(), Button: s.Lang.T("centre.trial_do")}
	asked.Fields = []ui.Field{site.FormField(s.Request, site.FormWidget(f, nil, v))}
	whole := procedureSections(s, p, t.With(editing.Catalogue{Fields: with.fields}), "")
	whole = append(whole, termsSection(s, p, t, with, nil))
	b.Sections = append(append(b.Sections, asked), whole...)
	return s.board(b, "catalogue lint", faults)
}
