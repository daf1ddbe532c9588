package topic

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
)

func TestEveryBuiltInFieldHasATopic(t *testing.T) {
	b := Read(nil)
	for _, f := range append(khanhhoa.TwoTiers.Fields(), khanhhoa.Fields()...) {
		if !slices.ContainsFunc(b.Topics, func(x Topic) bool { return slices.Contains(x.Fields, f.ID) }) {
			t.Errorf("no topic lists %s", f.ID)
		}
	}
	procedures := khanhhoa.TwoTiers.Procedures()
	for _, g := range b.Business {
		for _, code := range g.Procedures {
			if !slices.ContainsFunc(procedures, func(p directory.Procedure) bool { return p.Code == code }) {
				t.Errorf("%s: the catalogue has no %s", g.Name.EN, code)
			}
		}
	}
}

func TestTheFieldsOfAnotherCatalogueArePlacedByName(t *testing.T) {
	for name, want := range map[string]string{
		"HỘ TỊCH": "family", "Ho tich": "family", "Kinh doanh bất động sản": "building", "Hoà giải thương mại": "legal",
		"Thuế": "finance", "Vũ trụ": Other, "": Other,
	} {
		if got := Read(nil).Of(directory.Field{ID: "x", Name: directory.Text{VI: name}}); got != want {
			t.Errorf("%q: got %s, want %s", name, got, want)
		}
	}
}

func TestLintNamesTheFault(t *testing.T) {
	if found := Lint(Builtin(), catalogue.Tables{}); found != nil {
		t.Fatal(found)
	}
	for want, change := range map[string][2]string{
		"in the topics family and land": {`["land", `, `["adoption", `},
		"unique":                        {`"id": "legal"`, `"id": "other"`},
		"at most 28":                    {"Transport", strings.Repeat("x", 29)},
		"name is missing":               {"Có con", " "},
		"no icon":                       {`"baby"`, `"stork"`},
		"unknown field":                 {`"words"`, `"word"`},
	} {
		found := Lint([]byte(strings.Replace(string(builtin), change[0], change[1], 1)), catalogue.Tables{})
		if len(found) != 1 || !strings.Contains(found[0].Words("en"), want) {
			t.Errorf("%s: %v", want, found)
		}
	}
}

func FuzzAnyBodyGivesAValidBook(f *testing.F) {
	f.Add([]byte(`{"topics": [{"id": "a", "name": {"vi": "A"}, "fields": ["x"]}]}`))
	f.Add([]byte(`{"topics": []}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		if err := Read(body).Validate(); err != nil {
			t.Error(err)
		}
	})
}
