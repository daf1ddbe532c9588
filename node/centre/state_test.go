package centre_test

import (
	"fmt"
	"strings"
	"testing"

	"motcua/crypto/testdata/testenv"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/directory/search"
	"motcua/node/centre"
	"motcua/node/form"
)

func twoTiers() catalogue.Tables {
	s := khanhhoa.TwoTiers
	return catalogue.Tables{
		Levels: s.Levels(), Offices: s.Offices(), Fields: s.Fields(), Procedures: s.Procedures(), Annexes: s.Annexes(),
		On: "2026-11-25",
	}
}

func TestTwoTiersPassTheEditorsLint(t *testing.T) {
	tables := twoTiers()
	var c catalogue.Catalogue
	for _, p := range tables.Procedures {
		c.Entries = append(c.Entries, catalogue.Entry{Procedure: p})
		for _, q := range p.Requirements {
			if catalogue.Clean(q.Name.VI) != q.Name.VI {
				t.Errorf("%s: %q would come back from a workbook as a change", p.Code, q.Name.VI)
			}
		}
		if words := fmt.Sprint(p.Name, p.Route); strings.Contains(words, " huyện") {
			t.Errorf("%s speaks of a district: %s", p.Code, words)
		}
	}
	if len(c.Entries) < 600 {
		t.Errorf("%d procedures", len(c.Entries))
	}
	found := catalogue.Lint(c, tables, form.Lint, nil)
	for _, k := range centre.AnnexKinds() {
		if k.Name != search.Annex || testenv.Long() { // that one asks a thousand questions
			a := directory.Annex{Name: k.Name, From: tables.On, Body: k.BodyOn(tables, tables.On)}
			found = append(found, centre.AnnexFindings([]centre.AnnexFile{{Annex: a, Kind: k}}, tables)...)
		}
	}
	for _, f := range found {
		if f.Code.Severity() == catalogue.Error || f.Code == catalogue.NotInCatalogue {
			t.Error(f.Procedure, f.Path, f.Words("en"))
		}
	}
}

func TestTwoTiersAreSearchedInEverydayWords(t *testing.T) {
	tables := twoTiers()
	index := search.New(search.Source{
		Procedures: tables.Procedures, Fields: tables.Fields, Words: search.WordsOf(tables),
	})
	for question, want := range map[string]string{
		"khai sinh": "1.001193", "xin phép xây nhà": "1.013225", "tach so do": "1.012784", "giải chấp": "1.011443",
		"người lớn đổi tên": "1.004859", "sang tên sổ đỏ": "1.013831", "giải thể hợp tác xã": "1.004982",
	} {
		if got := index.Search(question, "").Procedures[0]; got.Code != want {
			t.Errorf("%q finds %s %s, want %s", question, got.Code, got.Name.VI, want)
		}
	}
}
