package intake_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/office/console"
)

const birthRegistration, civilExtract = "1.001193", "2.000635"

// directoryOf answers for a directory with two nodes, of which the first reads nested forms.
type directoryOf struct {
	admin.Tool
	tables catalogue.Tables
}

func (d directoryOf) Get(_ context.Context, path string, out any) error {
	t := d.tables
	path, _, _ = strings.Cut(path, "?")
	b, _ := json.Marshal(map[string]any{
		"/forms/readers": []string{"H32.1"},
		"/catalogue": map[string]any{
			"levels": t.Levels, "offices": t.Offices, "fields": t.Fields, "procedures": t.Procedures,
			"annexes": t.Annexes, "nodes": []string{"H32.1", "H32.2"},
		},
	}[path])
	return json.Unmarshal(b, out)
}

// edited changes a part of a procedure's form; "" is the form itself, and "+" adds.
func edited(t *testing.T, p directory.Procedure, id string, typed url.Values) directory.Procedure {
	t.Helper()
	f, err := formbuilder.Open(p.Form, i18n.EN)
	switch e := (formbuilder.Edit{Typed: typed}); {
	case err != nil:
	case id == "":
		p.Form, err = f.ChangeForm(e)
	case id == "+":
		p.Form, _, err = f.Add("", e)
	default:
		p.Form, _, err = f.Change(id, e)
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestTheReviewSaysWhatChangesInAFormAndWarns(t *testing.T) {
	tables := twoTiers()
	p := edited(t, tables.Newest()[birthRegistration], "child.born", url.Values{"unsure": {"Hỏi lại Sở"}})
	p = edited(t, p, "", url.Values{"first_day": {"01/03/2027"}})
	p = edited(t, p, "child.sex", url.Values{"remove": {"true"}})
	d := console.Draft{Role: directory.Editor}
	d.Put(catalogue.Entry{Procedure: p})
	got, err := d.Prepare(t.Context(), directoryOf{tables: tables}, tables.On.Time())
	if err != nil || !got.Sound() {
		t.Fatal(err, got.Findings)
	}
	words := got.Plan.Changes[0].Words("en")
	for _, f := range got.Findings {
		words = append(words, f.Words("en"))
	}
	all := strings.Join(words, "\n")
	for _, want := range []string{
		"– Sex” is removed", "“Warning note” is set: Hỏi lại Sở", "First day of the form: ", "Printed layout: ",
		"holds from 25/11/2026, but the first day of its form is 01/03/2027",
		"is to be compared with the gazette: Hỏi lại Sở",
	} {
		if !strings.Contains(all, want) {
			t.Errorf("no %q in:\n%s", want, all)
		}
	}
	if strings.Contains(all, "properties") || strings.Contains(all, "%!") {
		t.Errorf("the review shows JSON:\n%s", all)
	}
}

func TestTheReviewNamesAQuestionThatAnAnnexStillUses(t *testing.T) {
	tables := twoTiers()
	tables.Annexes = append(tables.Annexes, directory.Annex{
		Name: resulttemplate.Annex, From: tables.On,
		Body: []byte(`{"documents":{"2.000635":{"text":"Sinh {person.born}"},"1.000001":{"text":"{person.ethnicity}"}}}`),
	})
	for id, used := range map[string]bool{"copies": true, "person.born": true, "person.ethnicity": false} {
		d := console.Draft{Role: directory.Editor}
		d.Put(catalogue.Entry{Procedure: edited(t, tables.Newest()[civilExtract], id, url.Values{"answer": {"line"}})})
		got, err := d.Prepare(t.Context(), directoryOf{tables: tables}, tables.On.Time())
		warns := slices.ContainsFunc(got.Findings, func(f catalogue.Finding) bool { return f.Code == catalogue.FormInUse })
		if err != nil || warns != used {
			t.Error(id, err, got.Findings)
		}
	}
}

func TestTheSecondOfTwoEditorsKeepsTheWorkOfTheFirst(t *testing.T) {
	tables := twoTiers()
	base := tables.Newest()[birthRegistration]
	first := edited(t, base, "+", url.Values{"question": {"Cân nặng"}, "answer": {"decimal"}})
	first.Version, first.Valid.From, first.Limit.Amount = base.Version+1, tables.On, 9
	tables.Procedures = append(tables.Procedures, first)
	second := catalogue.Entry{Procedure: edited(t, base, "+", url.Values{"question": {"Giờ sinh"}, "answer": {"time"}})}
	clashing := second
	clashing.Limit.Amount = 8
	newer := console.Newer(second, tables, tables.On)
	if !console.Merge(&second, newer, tables) || console.Merge(&clashing, newer, tables) ||
		clashing.Version != base.Version {
		t.Fatal("want the first merged, and the one with another limit left alone")
	}
	plan := catalogue.PlanOf(catalogue.Catalogue{Entries: []catalogue.Entry{second}}, tables, nil, tables.On, "")
	console.WordForms(&plan, tables)
	d := plan.Changes[0].Differs
	if len(d) != 2 || !strings.Contains(d[1].New.EN, "adds “Giờ sinh”") || plan.Undoing() > 0 {
		t.Error(plan.Changes[0].Words("en"))
	}
}

// nested are the procedures with official forms, and one whose form needs three cells and has blanks where they end.
func nested(t *testing.T, tables catalogue.Tables) (c catalogue.Catalogue) {
	for _, p := range tables.Procedures {
		if !formbuilder.Flat(p.Form) {
			c.Entries = append(c.Entries, catalogue.Entry{Procedure: p, Check: []catalogue.Mark{catalogue.MarkForm}})
		}
	}
	var questions []string
	for i := range 62 {
		questions = append(questions, fmt.Sprintf(`"q%d":{"type":"boolean","title":"%s="}`, i, strings.Repeat("= ", 480)))
	}
	long := &c.Entries[0].Form
	*long = []byte(`{"type":"object","additionalProperties":false,"properties":{` + strings.Join(questions, ",") + `}}`)
	if len(*long) < 60_000 || len(c.Entries) < 20 {
		t.Fatalf("%d bytes, %d procedures", len(*long), len(c.Entries))
	}
	return c
}

func TestFilesKeepLargeFormsWhole(t *testing.T) {
	tables := twoTiers()
	c := nested(t, tables)
	c.Format = catalogue.Format
	book := catalogue.WriteBook(c, tables)
	asJSON, _ := json.MarshalIndent(c, "", " ")
	asXLSX, err := spreadsheet.WriteXLSX(book, tables, nil)
	if err != nil {
		t.Fatal(err)
	}
	var asCSV bytes.Buffer
	for _, s := range book.Sheets {
		if catalogue.KindOf(s.Name) == catalogue.Procedures {
			csv.NewWriter(&asCSV).WriteAll(s.Rows)
		}
		for _, row := range s.Rows[1:] {
			if cell := row[len(row)-1]; catalogue.KindOf(s.Name) == catalogue.LongTexts &&
				(strings.TrimSpace(cell) != cell || cell[0] == '=' || len([]rune(cell)) > 32767) {
				t.Errorf("a spreadsheet would change part %s of %s", row[2], row[0])
			}
		}
	}
	published := tables // CSV has one table, so its procedures keep the forms that they have
	published.Procedures, tables.Procedures = nil, nil
	for _, e := range c.Entries {
		published.Procedures = append(published.Procedures, e.Procedure)
	}
	for name, file := range map[string][]byte{"a.json": asJSON, "a.xlsx": asXLSX, "a.csv": asCSV.Bytes()} {
		m := catalogue.NewMap(tables)
		if name == "a.csv" {
			m = catalogue.NewMap(published)
		}
		back, err := console.ReadCatalogue(name, file, m, func(int) {})
		if err != nil || len(back.Entries) != len(c.Entries) {
			t.Fatal(name, err, len(back.Entries))
		}
		for i, e := range back.Entries {
			isForm := func(d catalogue.Difference) bool { return d.What == catalogue.DiffForm }
			if slices.ContainsFunc(catalogue.Diff(c.Entries[i].Procedure, e.Procedure, tables), isForm) {
				t.Errorf("%s: the form of %s has changed", name, e.Code)
			}
		}
	}
}

func TestAFileMayNameSharedBlocksWithoutCarryingThem(t *testing.T) {
	tables := twoTiers()
	p := tables.Newest()[birthRegistration]
	p.Form = []byte(`{"type":"object","additionalProperties":false,"properties":{"who":{"$ref":"#/$defs/person"}}}`)
	c := catalogue.Catalogue{Format: catalogue.Format, Entries: []catalogue.Entry{{Procedure: p}}}
	asJSON, _ := json.Marshal(c)
	asXLSX, _ := spreadsheet.WriteXLSX(catalogue.WriteBook(c, tables), tables, nil)
	for name, file := range map[string][]byte{"a.json": asJSON, "a.xlsx": asXLSX} {
		var d console.Draft
		err := d.AddFile(name, file, tables)
		if err != nil || !bytes.Contains(d.Entry(birthRegistration).Form, []byte(`"commune"`)) {
			t.Error(name, err)
		}
	}
}
