package simulator_test

import (
	"encoding/json"
	"net/http"
	"slices"

	"motcua/directory"
)

// difference is one that `motcua node audit` reports.
type difference struct {
	Kind, Chain string
	Records     []string
	What        directory.Text
}

func auditTheme() theme {
	auditAll := func(t *turn) {
		for _, code := range t.running() {
			t.checkAudit(code)
		}
	}
	return theme{laws: []law{
		{name: "no job has repaired an index", check: (*turn).checkNoRepairs},
		{name: "the audit agrees", check: auditAll},
	}}
}

// checkAudit fails the story for a difference that no theme explains, and for a check that does not run to its end.
func (t *turn) checkAudit(code directory.OfficeCode) {
	var report struct {
		Checks []struct {
			Name, Error string
			Differences []difference
		}
	}
	answer, err := t.ask(string(code), http.MethodGet, "/audit", nil)
	t.fatal(err)
	t.fatal(json.Unmarshal(answer, &report))
	for _, check := range report.Checks {
		if check.Error != "" {
			t.fail("at %s, %s: %s", code, check.Name, check.Error)
		}
		for _, d := range check.Differences {
			explains := func(th theme) bool { return th.explains != nil && th.explains(t, code, d) }
			if !slices.ContainsFunc(themes(), explains) {
				t.fail("at %s, %s/%s %v: %s", code, check.Name, d.Kind, d.Records, d.What.EN)
			}
		}
	}
}
