package form

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue/khanhhoa"
)

const ruled = `{"type": "object", "additionalProperties": false, "properties": {
 "born": {"type": "string", "format": "date", "title": "Birth", "x-order": 1,
  "x-hint": {"rules": {"notAfter": ["today"], "yearAlone": true}}},
 "died": {"type": "string", "format": "date", "title": "Death", "x-order": 2,
  "x-hint": {"rules": {"notAfter": ["today"], "notBefore": ["born"]}}},
 "year": {"type": "integer", "minimum": 1900, "maximum": 2100, "x-plain": true, "title": "Year", "x-order": 3,
  "x-hint": {"rules": {"notAfter": ["today"]}}},
 "pay": {"type": "string", "enum": ["bank", "cash"], "title": "Payment", "x-order": 4},
 "account": {"type": "string", "maxLength": 30, "title": "Account", "x-order": 5, "x-hint": {"rules": {
  "requiredWhen": {"field": "pay", "is": ["bank"]}, "onlyWhen": {"is": ["bank"], "field": "pay"}}}},
 "child_born": {"type": "string", "format": "date", "title": "Published without rules", "x-order": 6},
 "id": {"type": "string", "maxLength": 12, "pattern": "^[0-9]{3,12}$", "title": "Number", "x-order": 7},
 "tax": {"type": "string", "maxLength": 14, "pattern": "^[0-9]{10}(-[0-9]{3})?$", "title": "Tax", "x-order": 8}}}`

// expect posts each query and compares the problems, or the answers where there is no problem.
func expect(t *testing.T, f *Form, cases [][2]string) {
	t.Helper()
	for _, c := range cases {
		v, err := url.ParseQuery(c[0])
		if err != nil {
			t.Fatal(err)
		}
		answers, problems := f.Decode(v)
		var got []string
		for _, p := range problems {
			got = append(got, p.Field+": "+p.Message.EN)
		}
		if got == nil {
			got = []string{string(answers)}
		}
		if !slices.Equal(got, c[1:]) {
			t.Errorf("%.80s: %q, want %q", c[0], got, c[1])
		}
		if again, _ := f.Validate(answers); len(answers) <= MaxAnswers && !slices.Equal(again, problems) {
			t.Errorf("%.80s: Validate finds %v, Decode %v", c[0], again, problems)
		}
	}
}

func TestRules(t *testing.T) {
	expect(t, mustCompile(t, ruled).On("2026-11-25"), [][2]string{
		{"born=25112026&died=25 11 2026&year=2026", `{"born":"2026-11-25","died":"2026-11-25","year":2026}`},
		{"died=26112026", "died: Death must not be after today (25/11/2026)"},
		{"born=2099&died=1.1.2020", "born: Birth must not be after today (25/11/2026)"},
		{"year=2027", "year: Year must not be after today (25/11/2026)"},
		{"child_born=1/1/2099", "child_born: Published without rules must not be after today (25/11/2026)"},
		{"born=1938&died=1/1/1938", `{"born":"1938","died":"1938-01-01"}`},
		{"born=3/1938&died=1/3/1938", `{"born":"1938-03","died":"1938-03-01"}`},
		{"born-month=3&born-year=1938", `{"born":"1938-03"}`},
		{"born=031938&died=28/2/1938", "died: Death must not be before birth (03/1938)"},
		{"born=12/2026", "born: Birth must not be after today (25/11/2026)"},
		{"born=13/1938", "born: Enter birth as day/month/year, for example 24/11/2026"},
		{"child_born=3/2026", "child_born: Enter published without rules as day/month/year, for example 24/11/2026"},
		{"born-year=1938", `{"born":"1938"}`},
		{"born=1938&died=31/12/1937", "died: Death must not be before birth (1938)"},
		{"died=2020", "died: Enter death as day/month/year, for example 24/11/2026"},
		{"pay=bank&account=1", `{"account":"1","pay":"bank"}`},
		{"pay=cash", `{"pay":"cash"}`},
		{"pay=bank&account=\u200b", "account: “Account” is needed when “Payment” is “bank”"},
		{"pay=cash&account=1", "account: Leave “Account” empty unless “Payment” is “bank”"},
	})
}

func TestPastedAnswers(t *testing.T) {
	expect(t, mustCompile(t, ruled), [][2]string{
		{"id=\u202a056 190\u00a0001 ２３４", `{"id":"056190001234"}`},
		{"id=056.190–001.234", `{"id":"056190001234"}`},
		{"id=%2B84 905 123 456", `{"id":"0905123456"}`},
		{"id=12.5", "id: Enter number in the right form"},
		{"tax=0300588569001", `{"tax":"0300588569-001"}`},
		{"pay=bank&account=a" + strings.Repeat(" ", MaxAnswers) + "b", "account: Account must be 30 characters or fewer"},
	})
}

func TestAmendingBlamesOnlyWhatCanBeChanged(t *testing.T) {
	const rest = `"child_born":"2099-01-01","died":"2020-01-01","id":"１ 2","pay":"bank"}`
	f := mustCompile(t, ruled).On("2026-11-25").Amending([]byte(`{"born":"1938",`+rest), []string{"born"})
	expect(t, f, [][2]string{
		{"born=1939&pay=cash", `{"born":"1939",` + rest},
		{"born=2021", "born: Birth must not be after death (01/01/2020)"},
	})
}

func TestLintOfRules(t *testing.T) {
	for _, c := range [][3]string{
		{`"notBefore"`, `"after"`, `"after" is not supported`},
		{`"rules"`, `"rule"`, "only vi, en and rules"},
		{`["born"]`, `["pay"]`, "another date"},
		{`["born"]`, `["died"]`, "another date"},
		{`"x-plain": true,`, ``, "only a date or year"},
		{`"requiredWhen"`, `"yearAlone": true, "requiredWhen"`, "only a date"},
		{`"field": "pay"`, `"field": "tax"`, "no field before"},
		{`["bank"]`, `["card"]`, "no option"},
		{`["bank"]`, `["cash"]`, "may hold where"},
		{`"properties"`, `"required": ["account"], "properties"`, "cannot be required"},
	} {
		if err := Lint([]byte(strings.Replace(ruled, c[0], c[1], 1))); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s for %s: %v, want %q", c[1], c[0], err, c[2])
		}
	}
}

func TestTheCatalogueTakesNoEventOfTheFuture(t *testing.T) {
	planned := []string{"from", "to", "ends"}
	for _, p := range khanhhoa.Procedures() {
		f := mustCompile(t, string(p.Form)).On("2026-11-25")
		for _, field := range f.Fields() {
			if !field.dated() || slices.Contains(planned, field.ID) {
				continue
			}
			v := plausible(t, f)
			v.Set(field.ID, map[Kind]string{Date: "01012062", Integer: "2062"}[field.Kind])
			if _, problems := f.Decode(v); len(problems) != 1 || problems[0].Field != field.ID {
				t.Errorf("%s: %s in 2062: %v", p.Code, field.ID, problems)
			}
		}
	}
}

// A node of release 0.1 takes no dossier of a procedure whose form has any other keyword.
func TestTheCatalogueUsesOnlyKeywordsOfTheFirstRelease(t *testing.T) {
	released := strings.Fields(`type title description minLength maxLength pattern format enum oneOf minimum maximum
		multipleOf const x-label x-hint x-error x-section x-order x-widget x-autocomplete x-inputmode x-plain`)
	for _, p := range khanhhoa.Procedures() {
		var raw rawForm
		if err := json.Unmarshal(p.Form, &raw); err != nil {
			t.Fatal(err)
		}
		for id, b := range raw.Properties {
			if err := strict(b, released, &struct{}{}); err != nil {
				t.Errorf("%s: %s: %v", p.Code, id, err)
			}
		}
	}
}

func TestABirthWithoutRulesMayBePartial(t *testing.T) {
	f := mustCompile(t, `{"type": "object", "additionalProperties": false, "properties": {
 "ward_born": {"type": "string", "format": "date", "title": "Ward"},
 "q1": {"type": "string", "format": "date", "title": "Ngày, tháng, năm sinh"},
 "q2": {"type": "string", "format": "date", "title": "Ngày sinh hoạt"}}}`)
	expect(t, f, [][2]string{
		{"ward_born=3/1950&q1=1950", `{"q1":"1950","ward_born":"1950-03"}`},
		{"q2=3/1950", "q2: Enter ngày sinh hoạt as day/month/year, for example 24/11/2026"},
	})
	if q, _ := f.Field("q1"); q.Typed("1950-03") != "03/1950" {
		t.Errorf("it is shown as %q", q.Typed("1950-03"))
	}
}
