package terms

import (
	"fmt"
	"reflect"
	"testing"

	"motcua/directory"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/terms/branch"
)

const landOffice, landBranch = "H32.10", "H32.10.01"

// landRegistration has a step for a branch, which serves the commune 22736.
func landRegistration(inCharge directory.OfficeCode) Definition {
	branches := branch.Map{On: "2026-11-25", Find: branch.Among([]directory.Office{
		{Code: "H32", Level: "province"},
		{Code: landOffice, Level: "department", Parent: "H32"},
		{Code: landBranch, Level: "branch", Parent: landOffice},
		{Code: "H32.22736", Level: "commune", Parent: "H32", Unit: "22736"},
	}),
		Branches: []branch.Branch{{Office: landBranch, Communes: []directory.OfficeCode{"H32.22736"}}}}

	return Tables{Branches: branches}.Define(directory.Procedure{
		Level:  "department",
		Office: inCharge,
		Form:   formWith(meaning.PlotCommune, `{"type": "object", "title": "Xã", "x-list": "communes"}`),
		Route: []directory.Step{
			{ID: "check", Kind: directory.StepCheck},
			{ID: "survey", Kind: directory.StepCheck, Level: "branch"},
			{ID: "decide", Kind: directory.StepDecide, Level: "province"},
			{ID: "hand", Kind: directory.StepReturn},
		},
	})
}

func TestThePlotInTheFormSelectsTheOffices(t *testing.T) {
	type offices = map[string]directory.OfficeCode
	for name, c := range map[string]struct {
		commune  string
		inCharge directory.OfficeCode
		want     offices
	}{
		"with a branch":     {"22736", landOffice, offices{"check": landOffice, "survey": landBranch}},
		"without a branch":  {"22366", landOffice, offices{"check": landOffice}},
		"nothing to select": {"22366", "", nil},
	} {
		answers := fmt.Appendf(nil, `{%q: {"code": %q, "name": "Xã"}}`, meaning.PlotCommune, c.commune)
		got := Of(landRegistration(c.inCharge), Situation{Answers: answers})
		if got.Case == nil {
			t.Fatalf("%s: the form has selected no case", name)
		}

		if !reflect.DeepEqual(got.Case.Offices, c.want) {
			t.Errorf("%s: offices = %#v, want %#v", name, got.Case.Offices, c.want)
		}
		if got.InCharge() != c.inCharge {
			t.Errorf("%s: in charge = %q, want %q", name, got.InCharge(), c.inCharge)
		}
	}
}

func TestNobodyIsInChargeOfAnUnknownProcedure(t *testing.T) {
	if got := Of(Definition{}, Situation{}).InCharge(); got != "" {
		t.Errorf("in charge = %q, want none", got)
	}
}
