package branch

import (
	"slices"
	"testing"

	"motcua/directory"
)

// twoBranches serve the communes A and B, which merge into C in 2027.
func twoBranches(on directory.Date) Map {
	until, merged := directory.Period{To: "2026-12-31"}, []directory.OfficeCode{"C"}
	return Map{
		On:         on,
		Procedures: []string{"land"}, Kept: []string{"land/kept"}, Branches: []Branch{
			{"NORTH", []directory.OfficeCode{"A"}}, {"SOUTH", []directory.OfficeCode{"B"}},
		},
		Find: Among([]directory.Office{
			{Code: "TOP", Level: "province"},
			{Code: "LAND", Level: "department", Parent: "TOP"},
			{Code: "NORTH", Level: "branch", Parent: "LAND"},
			{Code: "SOUTH", Level: "branch", Parent: "LAND"},
			{Code: "A", Unit: "1", Level: "commune", Parent: "TOP", Valid: until, Successors: merged},
			{Code: "B", Unit: "2", Level: "commune", Parent: "TOP", Valid: until, Successors: merged},
			{Code: "C", Unit: "3", Level: "commune", Parent: "TOP", Valid: directory.Period{From: "2027-01-01"}},
		}),
	}
}

func TestWhichStepsABranchDoes(t *testing.T) {
	m := twoBranches("2026-06-01")
	for _, c := range []struct {
		procedure string
		step      directory.Step
		want      bool
	}{
		{"land", directory.Step{}, true},
		{"land", directory.Step{Office: "LAND"}, true},
		{"land", directory.Step{ID: "kept"}, false},
		{"land", directory.Step{Office: "TOP"}, false},
		{"land", directory.Step{Kind: directory.StepReturn}, false},
		{"fish", directory.Step{}, false},
		{"fish", directory.Step{Level: "branch"}, true},
	} {
		if got := m.Does(m.Branches[0], directory.Procedure{Code: c.procedure, Office: "LAND"}, c.step); got != c.want {
			t.Errorf("%s, %+v: %v, want %v", c.procedure, c.step, got, c.want)
		}
	}

	if got, _ := m.Head("branch"); got != "LAND" {
		t.Errorf("head = %q, want LAND", got)
	}
}

func TestAMergedCommuneHasOneBranch(t *testing.T) {
	m := twoBranches("2027-01-01")
	areas := m.Areas(m.Branches)
	if len(areas) != 1 || areas[0].Branch.Office != "NORTH" {
		t.Fatalf("areas = %+v, want one of NORTH", areas)
	}
	if got := areas[0].Units; !slices.Equal(got, []string{"3", "1", "2"}) {
		t.Errorf("units = %v, want its own and both former ones", got)
	}

	m.Branches[1].Communes = []directory.OfficeCode{"C"}
	if got := m.Areas(m.Branches)[0].Branch.Office; got != "SOUTH" {
		t.Errorf("branch = %s, want SOUTH, which lists it", got)
	}
}
