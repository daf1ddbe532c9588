package casework_test

import (
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/course"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/consultation"
)

func TestLintNamesWhatCannotRun(t *testing.T) {
	tables := catalogue.Tables{Fields: khanhhoa.Fields(), Procedures: khanhhoa.Procedures()}
	if found := consultation.LintCourses(course.Builtin(), tables); catalogue.Count(found, catalogue.Error) > 0 ||
		len(found) > 1 { // the communes' building permit is not among the embedded procedures
		t.Error(found)
	}
	for member, want := range map[string]string{
		`"steps": [{"id": "brith"}]`:                               "2.000986/brith",
		`"steps": [{"id": "birth", "paralel": true}]`:              "paralel",
		`"steps": [{"id": "birth"}, {"id": "birth"}]`:              "twice",
		`"steps": [{"id": "check", "parallel": true}]`:             "first step",
		`"steps": [{"id": "return", "parallel": true}]`:            "the return",
		`"steps": [{"id": "birth", "nested": true}]`:               "other offices",
		`"steps": [{"id": "check", "duty": true}]`:                 "give its name",
		`"steps": [{"id": "birth", "duty": true, "outside": "T"}]`: "kind check",
		`"steps": [{"id": "check", "result": {"vi": "A"}}]`:        "kind decide",
		`"consult": {"silence": "Luật"}`:                           "consult.limit",
		`"consult": {"limit": {"amount": 3, "unit": "week"}}`:      "working_day",
	} {
		found := consultation.LintCourses([]byte(`{"courses": [{"procedure": "2.000986", `+member+`}]}`), tables)
		if len(found) != 1 || !strings.Contains(found[0].Args[0], want) {
			t.Errorf("%s: %v, want %q", member, found, want)
		}
	}
}
