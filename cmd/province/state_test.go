package province

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
)

const someDay directory.Date = "2026-11-25"

func published(s khanhhoa.State) catalogue.Tables {
	p := TablesOf(s)
	return catalogue.Tables{
		Levels: p.Levels, Offices: p.Offices, Fields: p.Fields, Procedures: p.Procedures, Annexes: p.Annexes,
	}
}

func TestOneStateIsNeverLaidOverTheOther(t *testing.T) {
	three, two := published(khanhhoa.ThreeTiers), published(khanhhoa.TwoTiers)
	if _, err := ToPublish(khanhhoa.TwoTiers, three, someDay); err == nil {
		t.Error("two tiers were published over districts")
	}
	if _, err := ToPublish("", two, someDay); err == nil {
		t.Error("districts were published over two tiers")
	}
	if p, err := ToPublish(khanhhoa.TwoTiers, two, someDay); err != nil || len(p.Offices)+len(p.Annexes) > 0 {
		t.Errorf("a repeat replaces %d offices and %d annexes: %v", len(p.Offices), len(p.Annexes), err)
	}
	three.Offices = two.Offices // after the reform
	p, err := ToPublish(khanhhoa.TwoTiers, three, someDay)
	if err != nil || len(p.Procedures) != len(two.Procedures) {
		t.Fatalf("%d procedures after the reform: %v", len(p.Procedures), err)
	}
	old := three.Newest()
	for _, v := range p.Procedures {
		if v.Version != old[v.Code].Version+1 {
			t.Errorf("%s comes as version %d after %d", v.Code, v.Version, old[v.Code].Version)
		}
	}
}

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
