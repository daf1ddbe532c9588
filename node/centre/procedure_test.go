package centre_test

import (
	"testing"

	"motcua/crypto/testdata/testenv"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/node/centre"
	"motcua/node/form"
)

func TestEditingKeepsWhatWasLeftAlone(t *testing.T) {
	tables := catalogue.Tables{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Fields: khanhhoa.Fields(), On: "2026-01-01",
	}
	all := khanhhoa.Procedures()
	if !testenv.Long() {
		all = all[:len(centre.QuestionKinds())]
	}
	for i, p := range all {
		e, err := centre.SheetsOf(p, tables).Read(tables)
		if d := catalogue.Diff(p, e.Procedure, tables); err != nil || len(d) > 0 {
			t.Errorf("%s: %v, %v", p.Code, d, err)
		}
		kinds := centre.QuestionKinds()
		q := centre.Question{ID: "q1", Label: directory.Text{VI: "Hỏi"}, Kind: kinds[i%len(kinds)], Options: []string{"Có"}}
		b, err := q.Into(p.Form)
		if err != nil {
			t.Fatalf("%s, %s: %v", p.Code, q.Kind, err)
		}
		before, _ := form.Compile(p.Form)
		after, _ := form.Compile(b)
		for i, was := range before.Fields() {
			if is := after.Fields()[i+1]; is.ID != was.ID || is.Required != was.Required || is.When != was.When {
				t.Errorf("%s: question %s has changed", p.Code, was.ID)
			}
		}
	}
	s := centre.SheetsOf(khanhhoa.Procedures()[0], tables)
	s[catalogue.Procedures][0]["limit"] = "vài hôm"
	if e, err := s.Read(tables); err == nil {
		t.Errorf("a limit without a number is read as %v", e.Limit)
	}
}
