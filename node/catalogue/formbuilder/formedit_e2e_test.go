//go:build e2e

package formbuilder_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/dossier/form"
)

func TestEveryKindCanBeAddedAnywhereAndBecomeAnother(t *testing.T) {
	kinds := map[string]form.Kind{
		"line": form.Text, "text": form.TextArea, "number": form.Integer, "decimal": form.Number, "amount": form.Integer,
		"year": form.Integer, "date": form.Date, "time": form.Time, "tick": form.Boolean, "choice": form.Choice,
		"ticks": form.Ticks, "communes": form.Listed, "provinces": form.Listed, "countries": form.Listed,
		"ethnic_groups": form.Listed,
	}
	for _, kind := range formbuilder.Kinds() {
		for _, parent := range []string{"", "chu_ho", "thanh_vien"} {
			e, typed := household(t), []string{"question", "Đề nghị 1", "answer", kind, "must", "true"}
			if parent == "" {
				e.schema = []byte(start)
			}
			if slices.Contains([]string{"choice", "ticks", "group", "table"}, kind) {
				typed = append(typed, "options", "Một\nHai")
			}
			if kind == "table" && parent == "thanh_vien" {
				e.refused("cannot hold another table", "+"+parent, typed...)
				continue
			}
			if (kind == "copies" || kind == "pages") && parent != "" {
				e.refused("in no group", "+"+parent, typed...)
				continue
			}
			id := e.do("+"+parent, typed...)
			asked := strings.Replace(id, "thanh_vien.", "thanh_vien.1.", 1)
			if q := e.field(asked); !q.Required || kinds[kind] != "" && q.Kind != kinds[kind] {
				t.Errorf("%s in %q: %+v", kind, parent, q)
			}
			for other, want := range kinds {
				if kinds[kind] == "" || parent != "" {
					break
				}
				next, typed := *e, []string{"answer", other}
				if want == form.Choice || want == form.Ticks {
					typed = append(typed, "options", "Ba")
				}
				if next.do(id, typed...); next.field(id).Kind != want || !next.field(id).Required {
					t.Errorf("%s as %s: %+v", kind, other, next.field(id))
				}
			}
			if e.do(id, "remove", "true"); e.open().Has(id) {
				t.Errorf("%s stays in %q", kind, parent)
			}
		}
	}
}

func embeddedForms() (out [][]byte) {
	seen := map[string]bool{}
	for _, p := range append(khanhhoa.Procedures(), khanhhoa.TwoTiers.Procedures()...) {
		if !seen[string(p.Form)] {
			seen[string(p.Form)], out = true, append(out, p.Form)
		}
	}
	return out
}

func TestSavingEveryEmbeddedFormUnchangedGivesAnEqualForm(t *testing.T) {
	nested := 0
	for _, schema := range embeddedForms() {
		e := &editor{t, schema}
		if !formbuilder.Flat(schema) {
			nested++
		}
		f := e.open()
		for _, id := range ids(f.Outline()) {
			settings := f.Settings(id)
			if formbuilder.Changes(settings, formbuilder.Edit{Typed: formbuilder.Values(settings)}) {
				t.Errorf("%s: the page of %s changes it", f.Compiled().Title(), id)
			}
		}
		first, source := f.Outline()[0].ID, f.Compiled().About().Source
		e.do(first)
		e.do("", "source", "Văn bản khác")
		if e.do("", "source", source); !sameJSON(e.schema, schema) {
			t.Errorf("%s: %v", f.Compiled().Title(), formbuilder.Diff(schema, e.schema))
		}
	}
	if nested < 15 {
		t.Errorf("%d nested forms", nested)
	}
}

// Whatever is removed from an official form, the rest stays as it was, or the refusal names a reason.
func TestRemovingAPartOfAnOfficialFormTouchesNoOther(t *testing.T) {
	for i, schema := range slices.DeleteFunc(embeddedForms(), func(b []byte) bool { return formbuilder.Flat(b) }) {
		e := &editor{t, schema}
		for j, id := range ids(e.open().Outline()) {
			if (i+j)%23 != 0 && !testenv.Long() {
				continue
			}
			saved, _, err := e.try(id, "remove", "true")
			if err != nil {
				if strings.Contains(err.Error(), "does not fit the form") {
					t.Errorf("%s, %s: no reason is named", e.open().Compiled().Title(), id)
				}
				continue
			}
			for _, line := range formbuilder.Diff(schema, saved) {
				expected := func(words string) bool { return strings.Contains(line.EN, words) }
				if !slices.ContainsFunc([]string{"” is removed", "Printed layout", "one line", "Heading"}, expected) {
					t.Errorf("%s, %s: %s", e.open().Compiled().Title(), id, line.EN)
				}
			}
		}
	}
}
