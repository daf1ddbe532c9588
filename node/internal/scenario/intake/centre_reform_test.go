package intake_test

import (
	"context"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/directory/reform/workbook"
	"motcua/directory/steward"
	"motcua/node/centre"
	ot "motcua/node/office/officetest"
	"motcua/node/text"
)

// afterTheReform is a directory of two tiers that has no plan.
type afterTheReform struct{ steward.Tool }

func (afterTheReform) Get(_ context.Context, _ string, out any) error {
	if c, ok := out.(*steward.Catalogue); ok {
		c.Levels, c.Offices = khanhhoa.TwoTiers.Levels(), khanhhoa.TwoTiers.Offices()
	}
	return nil
}

func TestAProvinceOfTwoTiersGetsTheWholeExample(t *testing.T) {
	b := ot.MustOf(centre.ReformWorkbook(t.Context(), afterTheReform{}, text.VI, "2026-11-25", "2027-07-01", true))
	before := catalogue.Tables{Levels: khanhhoa.Levels(), Offices: khanhhoa.OfficesBeforeReform()}
	plans, err := workbook.Read("a.xlsx", b, before)
	if err != nil || !plans[0].Change("H32.22327").Closes {
		t.Errorf("phường Vĩnh Hòa does not close: %v", err)
	}
}
