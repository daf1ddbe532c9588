package formfield_test

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
	"motcua/node/document/idcard"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/testkit/formtest"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

const birth, marriage, disability, allowance = "1.001193", "1.000894", "1.001699", "1.001776"

var procedures = sync.OnceValue(khanhhoa.State("2025").Procedures)

func compile(t *testing.T, schema []byte) *form.Form {
	t.Helper()
	f, err := form.Compile(schema)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func formOf(t *testing.T, code string) *form.Form {
	for _, p := range procedures() {
		if p.Code == code {
			return compile(t, p.Form)
		}
	}
	t.Fatalf("no procedure %s", code)
	return nil
}

// send is what a browser posts of a page. It follows the classes as the style sheet does, and a person can reach only
// the controls that are shown.
func send(f ui.Field, met []string, out url.Values) {
	if f.Kind == ui.FormField || f.Kind == ui.RowField {
		met = slices.DeleteFunc(slices.Clone(met), func(class string) bool { return inRow(class) })
		met = append(met, metIn(f)...)
	}
	if f.Nest == nil {
		if f.Value != "" {
			out.Set(f.Name, f.Value)
		}
		return
	}
	for class := range strings.FieldsSeq(f.Nest.Class) {
		if slices.Contains(met, "c"+class[1:]) == (class[0] == 'n') {
			return
		}
	}
	for _, part := range f.Nest.Parts {
		send(part, met, out)
	}
}

func inRow(class string) bool {
	var n int
	fmt.Sscanf(class, "c%d", &n)
	return n >= ui.FormConditions
}

func metIn(f ui.Field) (met []string) {
	for _, control := range f.All() {
		if control.Value != "" {
			met = append(met, strings.Fields(control.Meets)...)
		}
		for _, o := range control.Options {
			if o.Chosen {
				met = append(met, strings.Fields(o.Meets)...)
			}
		}
	}
	return met
}

func TestWhatAPageShowsOfAnOfficialFormGivesTheSameAnswers(t *testing.T) {
	seen := map[string]bool{}
	for _, p := range procedures() {
		f := compile(t, p.Form)
		if f.About().Source == "" || seen[string(p.Form)] {
			continue
		}
		seen[string(p.Form)] = true
		for _, sample := range formtest.Samples(f) {
			want, _ := f.Decode(sample)
			for _, l := range i18n.Langs() {
				field, sent := formfield.Widget{Lang: l, Form: f, Values: f.Values(want)}.Field(), url.Values{}
				send(field, nil, sent)
				if got, _ := f.Decode(sent); string(got) != string(want) {
					t.Fatalf("%s: the page gives\n%s, want\n%s", p.Code, got, want)
				}
				for _, part := range field.All() {
					if part.Kind == ui.WhenField && part.Hint != "" && !part.Nest.Followed {
						t.Fatalf("%s: the style sheet does not follow %q", p.Code, part.Hint)
					}
				}
			}
		}
	}
	if len(seen) < 15 {
		t.Errorf("only %d official forms", len(seen))
	}
}

func TestBeyondItsNumbersTheStyleSheetLeavesAPartStanding(t *testing.T) {
	var properties []string
	for i := range ui.FormConditions + 1 {
		properties = append(properties, fmt.Sprintf(`"a%02d": {"type": "boolean", "title": "Ô %[1]d"},
			"b%02[1]d": {"type": "boolean", "title": "Hỏi", "x-when": {"field": "a%02[1]d"}}`, i))
	}
	f := compile(t, []byte(`{"type": "object", "additionalProperties": false, "properties": {`+
		strings.Join(properties, ",")+`}}`))
	parts := formfield.Widget{Lang: i18n.VI, Form: f}.Field().Nest.Parts
	hidden, standing := parts[len(parts)-2], parts[len(parts)-1]
	if !hidden.Nest.Followed || standing.Nest.Followed || standing.Nest.Class != "" ||
		standing.Hint != fmt.Sprintf("Chỉ khai khi đã đánh dấu “Ô %d”", ui.FormConditions) {
		t.Errorf("%+v, and then %+v: %s", hidden.Nest, standing.Nest, standing.Hint)
	}
}

func TestAHiddenCopyIsNotShownAsTheOtherPersons(t *testing.T) {
	f := formOf(t, birth)
	posted := url.Values{"requester.name": {"Lê Thị Hoa"}, "requester.relation": {"mother"}, "parents": {"both"}}
	field := formfield.Widget{Lang: i18n.VI, Form: f, Values: f.Posted(posted)}.Field()
	for _, control := range field.All() {
		if control.Value == "Lê Thị Hoa" && control.Name != "requester.name" {
			t.Errorf("%s holds the requester's name", control.Name)
		}
	}
}

func TestKnownGoesToTheRightPerson(t *testing.T) {
	hoa := prefill.Person{
		Name: "Lê Thị Hoa", Identity: "056190000456", Phone: "0905123456",
		Card: idcard.Details{Born: "1990-05-07", Issued: "2024-07-01"},
	}
	ba := prefill.Person{Name: "Trần Ba", Identity: "056085000777"}
	hans := prefill.Person{Name: "Hans Roth", Identity: "DEU-C01X00T47"}
	for _, c := range []struct {
		code    string
		subject prefill.Person
		filer   *prefill.Person
		want    map[string]string
	}{
		{birth, hoa, nil, map[string]string{"requester.paper.kind": "card", "child.name": "", "mother.name": ""}},
		{birth, hans, nil, map[string]string{"requester.paper.passport": "C01X00T47", "requester.paper.number": ""}},
		{marriage, ba, &hoa, map[string]string{"husband.paper.kind": "number", "wife.born": "1990-05-07"}},
		{marriage, hans, nil, map[string]string{"husband.name": "", "wife.name": ""}},
		{disability, ba, nil, map[string]string{"person.sex": "male", "representative.name": ""}},
		{disability, ba, &hoa, map[string]string{"person.name": ba.Name, "representative.phone": hoa.Phone}},
		{disability, hans, nil, map[string]string{"person.name": hans.Name, "person.identity": ""}},
	} {
		got := prefill.Known(formOf(t, c.code), c.subject, c.filer)
		for id, want := range c.want {
			if got[id] != want {
				t.Errorf("%s for %s: %s is %q, want %q", c.code, c.subject.Name, id, got[id], want)
			}
		}
	}
}

func TestFillLeavesWhatWasTypedOrErased(t *testing.T) {
	before := map[string]string{"person.name": "A", "person.phone": "1", "person.sex": "male"}
	values := map[string]string{"person.name": "A", "person.sex": "male", "person.residence.street": "Thôn 2"}
	known := map[string]string{
		"person.name": "B", "person.phone": "2", "person.born": "1950", "person.residence.commune": "Xã Diên Khánh",
	}
	want := map[string]string{"person.name": "B", "person.born": "1950", "person.residence.street": "Thôn 2"}
	if !prefill.Fill(formOf(t, allowance), values, before, known) || !maps.Equal(values, want) {
		t.Errorf("got %v, want %v", values, want)
	}
}

func TestTiesOfASupplement(t *testing.T) {
	f := formOf(t, birth)
	answers, _ := f.Decode(formtest.Sample(f)) // the mother is the requester
	for id, want := range map[string]string{
		"child.born": "", "father.residence": "", "copies_wanted": "copies", "requester.name": "mother.name",
		"mother.paper": "requester.paper", "father.dead": "father.residence",
	} {
		var got []string
		for _, tie := range f.Ties(answers, []string{id}) {
			got = append(got, tie.ID)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s is tied to %v, want %s", id, got, want)
		}
	}
}

func TestTheSellerIsNotFilledInAsTheBuyer(t *testing.T) {
	ba := prefill.Person{Name: "Trần Ba", Identity: "056085000777"}
	for giver, want := range map[string]string{"Lê Thị Hoa": ba.Identity, ba.Name: ""} {
		values := map[string]string{"giver": giver}
		prefill.FillOwn(formOf(t, "1.013831"), values, ba, nil)
		if got := values["user.paper.number"]; got != want {
			t.Errorf("bought from %s: the buyer's number is %q, want %q", giver, got, want)
		}
	}
}
