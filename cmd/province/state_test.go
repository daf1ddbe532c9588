package province_test

import (
	"slices"
	"testing"

	"motcua/cmd/province"
	"motcua/directory"
	"motcua/directory/khanhhoa"
)

const someDay directory.Date = "2026-11-25"

func TestDemoOfTwoTiersRunsEveryOfficeOfARoute(t *testing.T) {
	plan, err := province.NewPlan(khanhhoa.TwoTiers, province.DefaultPort, someDay)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range plan.State.Procedures() {
		for _, s := range append(p.Route, directory.Step{Office: p.Office}) {
			runs := slices.ContainsFunc(plan.Offices, func(o province.OfficePlan) bool { return o.Code == s.Office })
			if s.Office != "" && !runs {
				t.Errorf("%s needs %s", p.Code, s.Office)
			}
		}
	}
}
