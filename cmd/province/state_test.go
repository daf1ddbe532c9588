package province

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/khanhhoa"
)

const someDay directory.Date = "2026-11-25"

func TestDemoOfTwoTiersRunsEveryOfficeOfARoute(t *testing.T) {
	plan, err := NewPlan(khanhhoa.TwoTiers, DefaultPort, someDay)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range plan.State.Procedures() {
		for _, s := range append(p.Route, directory.Step{Office: p.Office}) {
			runs := slices.ContainsFunc(plan.Offices, func(o OfficePlan) bool { return o.Code == s.Office })
			if s.Office != "" && !runs {
				t.Errorf("%s needs %s", p.Code, s.Office)
			}
		}
	}
}
