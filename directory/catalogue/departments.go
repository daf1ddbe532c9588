package catalogue

import (
	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/reform"
)

// heirs tells who has the work of whom on the day of the tables.
func (t Tables) heirs() reform.Map {
	rules, _ := directory.AnnexOn(t.Annexes, reform.Annex, t.On)
	departments, _ := directory.AnnexOn(t.Annexes, reform.DepartmentsAnnex, t.On)

	return reform.Map{
		Rules: reform.ReadRules(rules), Departments: reform.ReadDepartments(departments), On: t.On, Find: t.office,
	}
}

// listedOffices returns the offices in charge of the listed entries that have one, by code.
func (t Tables) listedOffices() map[string]directory.OfficeCode {
	heirs, offices := t.heirs(), map[string]directory.OfficeCode{}
	for _, l := range summary.Read(t.Annexes, t.On, nil).Listed(t.Current(t.On)) {
		if l.Agency == "" {
			_, offices[l.Code] = heirs.InCharge(directory.Procedure{Code: l.Code, Field: l.Field, Level: l.Level})
		}
	}
	return offices
}
