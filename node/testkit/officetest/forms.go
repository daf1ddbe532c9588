package officetest

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

// WithOfficialForms gives the province one procedure for each form of the State of 2025. Each has the field, route and
// papers of the province's own procedure, which keeps its form.
func (p *Province) WithOfficialForms() *Province {
	own, _ := p.Tables().Procedure("1.001776", 1)
	own.Field = "civil_status"
	p.Procedures = []directory.Procedure{own}
	for _, x := range khanhhoa.TwoTiers.Procedures() {
		has := func(y directory.Procedure) bool { return y.Code == x.Code || slices.Equal(y.Form, x.Form) }
		if !slices.ContainsFunc(p.Procedures, has) || slices.Contains(wellKnown, x.Code) {
			next := own
			next.Code, next.Name, next.Form = x.Code, x.Name, x.Form
			p.Procedures = append(p.Procedures, next)
		}
	}
	return p
}

// Procedures that tests name, with WithOfficialForms.
const (
	Birth             = "1.001193"
	Marriage          = "1.000894"
	HouseholdBusiness = "1.001612"
	FirstLandTitle    = "1.013978"
)

var wellKnown = []string{Birth, Marriage, HouseholdBusiness, FirstLandTitle}
