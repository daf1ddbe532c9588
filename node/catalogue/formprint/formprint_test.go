package formprint

import (
	"bytes"
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/overview"
	"motcua/node/testkit/formtest"
)

func procedure(t testing.TB, code string) directory.Procedure {
	all := khanhhoa.TwoTiers.Procedures()
	i := slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == code })
	if i < 0 {
		t.Fatal("no procedure", code)
	}
	return all[i]
}

func compiled(t testing.TB, p directory.Procedure) *form.Form {
	t.Helper()
	f, err := form.Compile(p.Form)
	if err != nil {
		t.Fatal(err)
	}
	return f.On("2026-12-26")
}

func filled(t testing.TB, p directory.Procedure, typed url.Values) Filing {
	answers, _ := compiled(t, p).Decode(typed)
	return Filing{
		Procedure: p, Answers: answers, Office: "Ủy ban nhân dân phường Nha Trang", Place: "Nha Trang",
		Day: "2026-12-26", Applicant: dossier.Applicant{Name: "Nguyễn Thị Hồng", Identity: "056194000123"},
	}
}

func drawn(t testing.TB, f Filing) []layout.Drawing {
	t.Helper()
	p, err := f.paper()
	if err != nil {
		t.Fatal(err)
	}
	p.size = 13 // the largest
	pages, err := p.sections().Drawings()
	if err != nil {
		t.Fatal(f.Procedure.Code, err)
	}
	return pages
}

func squeezed(s string) string { return strings.ToLower(strings.Join(strings.Fields(s), "")) }

// bold is all bold text: the answers, the crosses of boxes, and headings.
func bold(pages []layout.Drawing) string {
	var b strings.Builder
	for _, page := range pages {
		for _, s := range page.Shapes {
			if s.Bold {
				b.WriteString(s.Text)
			}
		}
	}
	return squeezed(b.String())
}

func TestNoBoxIsTickedThatNobodyAnswered(t *testing.T) {
	p := procedure(t, "1.001193")
	for answers, want := range map[string]int{
		"": 0, `{"child":{"name":"An"}}`: 0, `{"child":{"name":"An"},"copies_wanted":false}`: 1,
	} {
		crosses := 0
		for _, s := range drawn(t, Filing{Procedure: p, Answers: []byte(answers)})[0].Shapes {
			if s.Text == "X" {
				crosses++
			}
		}
		if crosses != want {
			t.Errorf("%s: %d crosses, want %d", answers, crosses, want)
		}
	}
}

// changed is a procedure whose form was edited.
func changed(t testing.TB, p directory.Procedure, change func(map[string]any)) directory.Procedure {
	var schema map[string]any
	if err := json.Unmarshal(p.Form, &schema); err != nil {
		t.Fatal(err)
	}
	change(schema)
	p.Form, _ = json.Marshal(schema)
	return p
}

func TestADossiersFormIsForTheOfficeInChargeAndBearsItsLastDay(t *testing.T) {
	day := func(d directory.Date) overview.Millis { return overview.Millis(d.Time().UnixMilli()) }
	s := overview.Overview{
		Portal: overview.RefTo("COUNTER"), Intake: &dossier.Intake{InCharge: "CHARGE"}, Submitted: day("2026-12-01"),
		History: []overview.Event{
			{Kind: action.Supplemented, At: day("2026-12-03")}, {Kind: action.Accepted, At: day("2026-12-04")},
		},
	}
	unknown := func(directory.OfficeCode) (directory.Office, bool) { return directory.Office{}, false }
	f := OfDossier(s, directory.Procedure{}, "ROOT", directory.Date("2026-12-26").Time(), unknown)
	if f.Office != "CHARGE" || f.Place != "COUNTER" || f.Day != "2026-12-03" || f.Printed != "2026-12-26" {
		t.Errorf("%+v", f)
	}
}

var wrongLayouts = map[string]string{
	`{"lines": ["{child.nam}"]}`:                            "no question",
	`{"lines": ["{child}"]}`:                                "no question",
	`{"lines": ["{child.name.words}"]}`:                     "no question",
	`{"lines": ["{child.name"]}`:                            "not closed",
	`{"lines": ["[child.name]"]}`:                           "no box",
	`{"lines": ["[parents=aunt]"]}`:                         "no option",
	`{"lines": ["[parents=*] x"]}`:                          "end of a line",
	`{"line": []}`:                                          "unknown field",
	`{"lines": [{"rows": "child", "lines": ["x"]}]}`:        "no table",
	`{"lines": [{"only": "now", "lines": ["x"]}]}`:          "only is",
	`{"lines": [{"widths": [1], "table": [["a"], []]}]}`:    "each row",
	`{"lines": [{"widths": [0], "table": [["a"], ["b"]]}]}`: "widths",

	`{"lines": [{}]}`: "either lines or a table",
	`{"lines": ["x"], "implied": ["child.name"]}`: "implied",
}

func TestAWrongLayoutIsNamedAndTheFormStillPrints(t *testing.T) {
	birth := procedure(t, "1.001193")
	for layout, want := range wrongLayouts {
		p := changed(t, birth, func(schema map[string]any) { schema["x-print"] = json.RawMessage(layout) })
		if err := Lint(p.Form); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", layout, err, want)
		}
		if text := bold(drawn(t, filled(t, p, formtest.Sample(compiled(t, p))))); !strings.Contains(text, "trầnbảoan") {
			t.Errorf("%s: the child is not printed", layout)
		}
	}
}

func FuzzLayout(f *testing.F) {
	business := procedure(f, "1.001612")
	typed := formtest.Sample(compiled(f, business))
	f.Add(string(compiled(f, business).Print()))
	for layout := range wrongLayouts {
		f.Add(layout)
	}
	f.Fuzz(func(t *testing.T, layout string) {
		if !json.Valid([]byte(layout)) {
			return
		}
		p := changed(t, business, func(schema map[string]any) { schema["x-print"] = json.RawMessage(layout) })
		if _, err := form.Compile(p.Form); err != nil {
			return
		}
		if b, err := filled(t, p, typed).PDF(); err == nil && !bytes.HasPrefix(b, []byte("%PDF")) {
			t.Errorf("neither an error nor a PDF: %.40q", b)
		}
	})
}
