package form_test

import (
	"bytes"
	"net/url"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
)

// officialForms are the embedded forms that name their source, by the first procedure that uses each.
func officialForms(t *testing.T) map[string]*form.Form {
	out, seen := map[string]*form.Form{}, map[string]bool{}
	for _, p := range khanhhoa.TwoTiers.Procedures() {
		if seen[string(p.Form)] {
			continue
		}
		seen[string(p.Form)] = true
		if err := form.Lint(p.Form); err != nil {
			t.Errorf("%s: %v", p.Code, err)
		} else if f, _ := form.Compile(p.Form); f.About().Source != "" {
			out[p.Code] = f.On("2026-12-26")
		}
	}
	if len(out) < 20 {
		t.Fatalf("%d official forms", len(out))
	}
	return out
}

// eachPart visits groups, tables, and the questions of a table's first row.
func eachPart(parts []form.Field, visit func(form.Field)) {
	for _, p := range parts {
		if visit(p); p.Kind == form.Rows {
			eachPart(p.Row(1), visit)
		} else {
			eachPart(p.Parts, visit)
		}
	}
}

func TestEveryOfficialFormSaysWhatItIsInBothLanguages(t *testing.T) {
	for code, f := range officialForms(t) {
		if a := f.About(); a.From == "" || a.Name.EN == "" || a.Unsure == "" {
			t.Errorf("%s: %+v", code, a)
		}
		eachPart(f.Parts(), func(p form.Field) {
			texts := []directory.Text{p.Label, p.Hint, p.Error, p.Section}
			for _, o := range p.Options {
				texts = append(texts, o.Label)
			}
			for _, s := range texts {
				if (s.VI == "") != (s.EN == "") {
					t.Errorf("%s: %s lacks a language: %+v", code, p.ID, s)
				}
			}
		})
	}
}

func TestEveryQuestionOfAnOfficialFormCanBeAnsweredAndIsShown(t *testing.T) {
	for code, f := range officialForms(t) {
		reached := map[string]bool{}
		for _, sample := range formtest.Samples(f) {
			answers, problems := f.Decode(sample)
			if again, err := f.Validate(answers); len(problems)+len(again) > 0 || err != nil {
				t.Errorf("%s: %v %v %v", code, problems, again, err)
			}
			typed, shown, said := url.Values{}, "", f.Say(answers)
			for _, row := range f.Show(answers) {
				shown += row.Value.VI + "\n"
			}
			for id, v := range f.Values(answers) {
				typed.Set(id, v)
				if reached[id] = true; v != "true" && (said[id].VI == "" || !strings.Contains(shown, said[id].VI)) {
					t.Errorf("%s: %s is %q, said as %q, and not shown", code, id, v, said[id].VI)
				}
			}
			if again, _ := f.Decode(typed); !bytes.Equal(again, answers) {
				t.Errorf("%s: the page shows\n%s\nand saves\n%s", code, answers, again)
			}
		}
		eachPart(f.Parts(), func(p form.Field) {
			if len(p.Parts) == 0 && !reached[p.ID] {
				t.Errorf("%s: no answers lead to %s", code, p.ID)
			}
		})
	}
}

func TestAnUntouchedPageUndoesNothingThatAnotherWindowSaved(t *testing.T) {
	for code, f := range officialForms(t) {
		samples := formtest.Samples(f)
		for i, sample := range samples {
			shown, _ := f.Decode(sample)
			saved, _ := f.Decode(samples[(i+1)%len(samples)])
			page := form.AsPosted(f.Values(shown))
			page.Set(form.SeenField, f.Seen(shown))
			merged, clashes := f.Merge(page, saved)
			if got, _ := f.Decode(merged); !bytes.Equal(got, saved) || clashes != nil {
				t.Errorf("%s: saved\n%s\nmerged\n%s\n%v", code, saved, got, clashes)
			}
		}
	}
}

func TestEveryBlockIsAFormsPart(t *testing.T) {
	for name := range directory.Blocks() {
		schema, err := directory.WithBlocks([]byte(`{"type": "object", "additionalProperties": false, ` +
			`"properties": {"a": {"$ref": "#/$defs/` + name + `"}}}`))
		if err == nil {
			err = form.Lint(schema)
		}
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOnlyAnAmountMayBeTypedWithItsCurrency(t *testing.T) {
	f := officialForms(t)["1.001612"]
	answers, _ := f.Decode(form.AsPosted(map[string]string{"capital": "50.000.000 đ", "tax.workers": "2 đ"}))
	if got := form.At(answers, "capital"); got != "50000000" || form.At(answers, "tax.workers") == "2" {
		t.Errorf("read %s", answers)
	}
}
