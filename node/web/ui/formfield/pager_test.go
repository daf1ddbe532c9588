package formfield_test

import (
	"net/url"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
	"motcua/node/web/ui/formfield"
)

// savePage saves the post of a page as a draft does.
func savePage(f *form.Form, saved []byte, page int, posted url.Values) []byte {
	answers, problems := f.Decode(formfield.NewPager(f, saved).Whole(page, posted))
	return f.Sound(answers, saved, problems)
}

func TestPagesGiveTheSameAnswersAsTheWholeForm(t *testing.T) {
	tried := map[string]bool{}
	for _, p := range procedures() {
		if tried[string(p.Form)] {
			continue
		}
		tried[string(p.Form)] = true
		f := compile(t, p.Form)
		for _, sample := range formtest.Samples(f) {
			var saved []byte
			for page := range formfield.Split(f) {
				saved = savePage(f, saved, page, sample)
			}
			want, _ := f.Decode(sample)
			got, wanted := form.Lookup(saved), form.Lookup(want)
			for _, q := range f.Fields() {
				if got(q.ID) != wanted(q.ID) {
					t.Errorf("%s: %s = %s, want %s", p.Code, q.ID, got(q.ID), wanted(q.ID))
				}
			}
		}
	}
}

func TestACopyIsNotAskedAndEndsWithItsCondition(t *testing.T) {
	f := formOf(t, birth)
	sample := formtest.Sample(f)
	sample.Set("requester.relation", "mother")
	saved, _ := f.Decode(sample)
	p := formfield.NewPager(f, saved)
	mother := p.PageOf("mother.name")
	if p.Saved["mother.name"] == "" || slices.Contains(p.Asked(mother), "mother.name") {
		t.Fatalf("the mother is %q, and her page asks %v", p.Saved["mother.name"], p.Asked(mother))
	}
	sample.Set("requester.relation", "father")
	p = formfield.NewPager(f, savePage(f, saved, p.PageOf("requester.relation"), sample))
	if got := p.Saved["mother.name"]; got != "" {
		t.Errorf("the mother keeps the father's name %q", got)
	}
	if got := p.Resume(); got != mother {
		t.Errorf("resumes at page %d, want %d", got, mother)
	}
}

func TestAnOptionalPersonIsLeftOutOnTheirFirstPage(t *testing.T) {
	schema, err := directory.WithBlocks([]byte(`{"type": "object", "additionalProperties": false, "title": "Tờ khai",
		"properties": {"father": {"$ref": "#/$defs/person"}}}`))
	if err != nil {
		t.Fatal(err)
	}
	f := compile(t, schema)
	saved, _ := f.Decode(formtest.Sample(f))
	p := formfield.NewPager(f, saved)
	first := p.PageOf("father")
	if !p.Pages[first+1].Continued || !slices.Contains(p.Shown(), first+1) {
		t.Fatal("the father has no second page")
	}
	saved = savePage(f, saved, first, nil)
	if got := form.At(saved, "father"); got != "" {
		t.Errorf("father = %s, want none", got)
	}
	if slices.Contains(formfield.NewPager(f, saved).Shown(), first+1) {
		t.Error("his second page is still asked")
	}
}
