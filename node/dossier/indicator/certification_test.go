package indicator

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

func TestTheFormOfCertificationIsChecked(t *testing.T) {
	if found := LintCertification(BuiltinCertification(), catalogue.Tables{}); found != nil {
		t.Fatal(found)
	}
	for right, wrong := range map[string]string{
		`"last_month": 12`: `"last_month": 13`, `"book": "copies"`: `"book": "wills"`, `"counts": "copies"`: `"counts": "x"`,
		"Biểu 17a": "Biểu 17a/BTP", `"terms"`: `"periods"`,
	} {
		if LintCertification([]byte(strings.Replace(builtinCertification, right, wrong, 1)), catalogue.Tables{}) == nil {
			t.Errorf("%s is taken", wrong)
		}
	}
	if got := (YearTerm{First: 1, Last: 2}).In(2028); got != (directory.Period{From: "2028-01-01", To: "2028-02-29"}) {
		t.Error(got)
	}
}
