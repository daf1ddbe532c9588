package builtin

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/search"
	"motcua/node/integration/migrate"
	"motcua/node/office/console"
)

func officesOfDakLak(t *testing.T) []directory.Office {
	file, err := os.ReadFile("../../../node/integration/migrate/testdata/co-quan-dak-lak.csv")
	if err != nil {
		t.Fatal(err)
	}
	offices, _, err := migrate.Founding("a.csv", file, khanhhoa.ReformDay)
	if err != nil {
		t.Fatal(err)
	}
	return offices
}

// foundedWith publishes the State for some offices, and lints its routes and tables.
func foundedWith(t *testing.T, offices []directory.Office) *province {
	p := &province{t: t, On: someDay, Offices: offices}
	u, err := UpdateOf(p.Tables, someDay)
	if err != nil {
		t.Fatal(err)
	}
	p.publish(u.Publication)
	if len(p.Offices) != len(offices) {
		t.Errorf("offices = %d, want %d", len(p.Offices), len(offices))
	}

	var c catalogue.Catalogue
	for _, v := range p.Procedures {
		c.Entries = append(c.Entries, catalogue.Entry{Procedure: v})
	}
	found := catalogue.Lint(c, p.Tables, nil, nil)
	for _, k := range console.AnnexKinds() {
		if a, ok := directory.AnnexOn(p.Annexes, k.Name, someDay); ok && k.Name != search.Annex {
			a.From = someDay
			found = append(found, console.AnnexFindings([]console.AnnexFile{{Annex: a, Kind: k}}, p.Tables)...)
		}
	}
	for _, f := range found {
		if f.Code.Severity() == catalogue.Error || f.Code == catalogue.NotInCatalogue {
			t.Error(f.Procedure, f.Path, f.Words("en"))
		}
	}
	return p
}

func TestUnderTheNationalCodesTheSameOfficesDoTheWork(t *testing.T) {
	p := foundedWith(t, khanhhoa.NationalOffices())
	workers := func(v directory.Procedure, offices []directory.Office) (names []string) {
		for _, s := range append([]directory.Step{{Office: v.Office}}, v.Route...) {
			if i := slices.IndexFunc(offices, func(o directory.Office) bool { return o.Code == s.Office }); i >= 0 {
				names = append(names, offices[i].Names[0].Text.VI)
			}
		}
		return names
	}

	newest := p.Newest()
	for _, v := range carriedNow().Procedures {
		if got, want := workers(newest[v.Code], p.Offices), workers(v, carriedNow().Offices); !slices.Equal(got, want) {
			t.Errorf("%s is done by %q, want %q", v.Code, got, want)
		}
	}
	if got := newest["1.002425"].Office; got != "H32.19" {
		t.Errorf("the Department of Health = %s, want H32.19", got)
	}
	if got := p.line("branches", "branches[H32.24.19.03]"); !strings.Contains(got, "H32.229") {
		t.Errorf("the branch of Diên Khánh = %s, want its commune", got)
	}
}

func TestAnotherProvinceHasNothingOfKhanhHoaAndTakesCorrections(t *testing.T) {
	p := foundedWith(t, officesOfDakLak(t))
	all := textOf(p.Procedures) + textOf(p.Annexes)
	for _, name := range []string{"H32", "Khánh", "Nha Trang", "Trường Sa", "Ninh Thuận", "NQ-HĐND", "22736", "{vi}"} {
		for _, text := range regexp.MustCompile(regexp.QuoteMeta(name)+`.{0,60}`).FindAllString(all, 3) {
			t.Errorf("the catalogue has %q", text)
		}
	}
	if lists, _ := directory.AnnexOn(p.Annexes, "lists", someDay); !mentions(string(lists.Body), "66") {
		t.Errorf("lists = %s, want the home 66", lists.Body)
	}

	// One procedure is as an earlier program had it, and an office of a missing kind has opened.
	isMortgage := func(v directory.Procedure) bool { return v.Code == mortgage }
	old := khanhhoa.ProvinceOf(p.Offices).Procedures(earlier()[0].Procedures)
	p.Procedures[slices.IndexFunc(p.Procedures, isMortgage)] = old[slices.IndexFunc(old, isMortgage)]
	p.Offices = append(p.Offices, directory.Office{
		Code: "H15.01", Valid: directory.Period{From: someDay},
		Names: []directory.Named{{Text: directory.Text{VI: "Ban Quản lý Khu kinh tế"}}},
	})

	u, err := UpdateOf(p.Tables, someDay)
	if err != nil || len(u.Procedures) != 1 {
		t.Fatalf("procedures = %d, %v, want 1", len(u.Procedures), err)
	}
	if got := u.Procedures[0].Office; got != "H15.06" {
		t.Errorf("mortgages go to %s, want H15.06", got)
	}
	if len(u.Kept)+len(u.Offices) > 0 {
		t.Errorf("kept = %s and offices = %d, want none", kept(u), len(u.Offices))
	}
}

func TestAProvinceWithoutADepartmentGetsNoProcedures(t *testing.T) {
	offices := slices.DeleteFunc(officesOfDakLak(t), func(o directory.Office) bool { return o.Code == "H15.08" })
	_, err := UpdateOf(catalogue.Tables{Offices: offices}, someDay)
	if err == nil || !strings.Contains(err.Error(), "Sở Y tế") {
		t.Errorf("error = %v, want the Department of Health named", err)
	}
}
