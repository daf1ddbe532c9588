package intake_test

import (
	"net/url"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/dossier/form"
	"motcua/node/office/console"
	"motcua/node/testkit/officetest"
)

func TestEditingKeepsWhatWasLeftAlone(t *testing.T) {
	tables := catalogue.Tables{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Fields: khanhhoa.Fields(), On: "2026-01-01",
	}
	all, kinds := khanhhoa.Procedures(), []string{"line", "text", "number", "date", "choice", "tick"}
	if !testenv.Long() {
		all = all[:len(kinds)]
	}
	for i, p := range all {
		e, err := console.SheetsOf(p, tables).Read(tables)
		if d := catalogue.Diff(p, e.Procedure, tables); err != nil || len(d) > 0 {
			t.Errorf("%s: %v, %v", p.Code, d, err)
		}
		typed := url.Values{"question": {"Hỏi"}, "answer": {kinds[i%len(kinds)]}, "options": {"Có"}, "order": {"1"}}
		b, _, err := officetest.MustOf(formbuilder.Open(p.Form, i18n.EN)).Add("", formbuilder.Edit{Typed: typed})
		if err != nil {
			t.Fatalf("%s, %v: %v", p.Code, typed, err)
		}
		before, _ := form.Compile(p.Form)
		after, _ := form.Compile(b)
		for i, was := range before.Fields() {
			if is := after.Fields()[i+1]; is.ID != was.ID || is.Required != was.Required || is.When != was.When {
				t.Errorf("%s: question %s has changed", p.Code, was.ID)
			}
		}
	}
	s := console.SheetsOf(khanhhoa.Procedures()[0], tables)
	s[catalogue.Procedures][0]["limit"] = "vài hôm"
	if e, err := s.Read(tables); err == nil {
		t.Errorf("a limit without a number is read as %v", e.Limit)
	}
}

func TestAStepTakesDaysOrHours(t *testing.T) {
	tables := catalogue.Tables{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Fields: khanhhoa.Fields(), On: "2026-01-01",
	}
	read := func(typed string) (catalogue.Entry, error) {
		s := console.SheetsOf(khanhhoa.Procedures()[0], tables)
		s[catalogue.Steps][0]["days"] = typed
		return s.Read(tables)
	}

	for typed, want := range map[string][2]uint16{
		"0,5": {2, 0}, "04 giờ làm việc": {2, 0}, "0,125": {0, 60}, "0,5 giờ": {0, 30}, "1 ngày 3 giờ 30 phút": {5, 90},
	} {
		e, err := read(typed)
		if err == nil { // an export gives the same
			e, err = console.SheetsOf(e.Procedure, tables).Read(tables)
		}
		if err != nil {
			t.Fatalf("%s: %v", typed, err)
		}
		if got := [2]uint16{e.Route[0].Budget, e.Route[0].Minutes}; got != want {
			t.Errorf("%s: quarters and minutes = %v, want %v", typed, got, want)
		}
	}

	for _, typed := range []string{"20 phút", "1h30", "2 tuần", "-1 giờ", "1-2 giờ"} {
		if _, err := read(typed); err == nil {
			t.Errorf("%s is taken", typed)
		}
	}
}
