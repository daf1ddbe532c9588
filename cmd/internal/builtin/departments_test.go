package builtin

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/reform"
	"motcua/node/office/console"
)

func TestEveryListedProcedureOfADepartmentNamesOne(t *testing.T) {
	for quarantine, offices := range map[directory.OfficeCode][]directory.Office{
		"H32.10": khanhhoa.Offices2025(), "H32.24": khanhhoa.NationalOffices(), "H15.06": officesOfDakLak(t),
	} {
		p := foundedWith(t, offices)
		table, _ := directory.AnnexOn(p.Annexes, reform.DepartmentsAnnex, someDay)
		m := reform.Map{Departments: reform.ReadDepartments(table), On: someDay}
		m.Find = func(code directory.OfficeCode) (directory.Office, bool) {
			i := slices.IndexFunc(offices, func(o directory.Office) bool { return o.Code == code })
			return offices[max(i, 0)], i >= 0
		}

		named := map[string]directory.OfficeCode{}
		for _, l := range khanhhoa.Cards(p.Annexes, someDay).Listed(p.Procedures) {
			if l.Agency != "" || !slices.Contains(l.Levels, "department") {
				continue
			}
			_, named[l.Code] = m.InCharge(directory.Procedure{Code: l.Code, Field: l.Field, Level: "department"})
			if _, known := m.Find(named[l.Code]); !known {
				t.Errorf("%s of the field %s goes to %q", l.Code, l.Field, named[l.Code])
			}
		}
		if got := named["1.002571"]; got != quarantine {
			t.Errorf("animal quarantine goes to %q, want %s", got, quarantine)
		}
	}
}

func TestADraftFromARecordKeepsTheDepartmentOfTheListedEntry(t *testing.T) {
	p := foundedWith(t, khanhhoa.Offices2025())
	const record = `[{"code": "2.000063", "name": "Cấp Giấy phép thành lập Văn phòng đại diện",
		"field": "Thương mại quốc tế", "level": [%q], "agency": {"executing": %q}}]`

	for _, c := range []struct {
		level, agency string
		want          directory.OfficeCode
	}{
		{"Cấp tỉnh", "", "H32.09"},
		{"Cấp tỉnh", "Ủy ban nhân dân cấp tỉnh", "H32.09"},
		{"Cấp bộ", "Cục Xúc tiến thương mại", "H32.09"},
		{"Cấp tỉnh", "Sở Tài chính, Sở Công Thương", "H32.09"},
		{"Cấp tỉnh", "Sở Tài chính", "H32.08"}, // a record that names a department knows better
	} {
		file := fmt.Appendf(nil, record, c.level, c.agency)
		read, err := catalogue.Read("records.json", file, catalogue.NewMap(p.Tables), nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := read.Entries[0].Office; got != c.want {
			t.Errorf("%s, %q: office = %q, want %s", c.level, c.agency, got, c.want)
		}
	}
}

func TestTheTableOfDepartmentsIsChecked(t *testing.T) {
	p := foundedWith(t, khanhhoa.Offices2025())
	kind, err := console.AnnexKindOf(reform.DepartmentsAnnex)
	if err != nil {
		t.Fatal(err)
	}

	const trade = `{"code": "H32.09", "fields": ["trade"]}`
	for lines, want := range map[string]string{
		`{"code": "H32.09", "fields": ["kites"]}`: "no such field",
		`{"code": "H32.99", "fields": ["trade"]}`: "no such office",
		trade + "," + trade:                       "named twice",
	} {
		a := directory.Annex{Name: kind.Name, Body: []byte(`{"level": "department", "offices": [` + lines + `]}`)}
		found := console.AnnexFindings([]console.AnnexFile{{Annex: a, Kind: kind}}, p.Tables)
		if len(found) != 1 || !strings.Contains(found[0].Words("en"), want) {
			t.Errorf("%s: findings = %v, want %q", lines, found, want)
		}
	}
}
