package intake_test

import (
	"context"
	"testing"

	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/reform/workbook"
	"motcua/node/base/i18n"
	"motcua/node/office/console"
	ot "motcua/node/testkit/officetest"
)

// afterTheReform is a directory of two tiers that has no plan.
type afterTheReform struct{ admin.Tool }

func (afterTheReform) Get(_ context.Context, _ string, out any) error {
	if c, ok := out.(*admin.Catalogue); ok {
		c.Levels, c.Offices = khanhhoa.TwoTiers.Levels(), khanhhoa.TwoTiers.Offices()
	}
	return nil
}

func TestAProvinceOfTwoTiersGetsTheWholeExample(t *testing.T) {
	b := ot.MustOf(console.ReformWorkbook(t.Context(), afterTheReform{}, i18n.VI, "2026-11-25", "2027-07-01", true))
	before := catalogue.Tables{Levels: khanhhoa.Levels(), Offices: khanhhoa.OfficesBeforeReform()}
	plans, err := workbook.Read("a.xlsx", b, before)
	if err != nil || !plans[0].Change("H32.22327").Closes {
		t.Errorf("phường Vĩnh Hòa does not close: %v", err)
	}
}
