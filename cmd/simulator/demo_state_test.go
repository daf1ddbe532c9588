package simulator_test

import (
	"slices"
	"testing"

	"motcua/cmd/internal/demo"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

const someDay directory.Date = "2026-11-25"

func TestDemoOfTwoTiersRunsEveryOfficeOfARoute(t *testing.T) {
	plan, err := demo.NewPlan(khanhhoa.TwoTiers, demo.DefaultPort, someDay)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range plan.State.Procedures() {
		for _, s := range append(p.Route, directory.Step{Office: p.Office}) {
			runs := slices.ContainsFunc(plan.Offices, func(o demo.OfficePlan) bool { return o.Code == s.Office })
			if s.Office != "" && !runs {
				t.Errorf("%s needs %s", p.Code, s.Office)
			}
		}
	}
}
