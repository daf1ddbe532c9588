package finder_test

import (
	"log/slog"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/node/catalogue/finder"
)

func TestANodeFollowsThePublishedWords(t *testing.T) {
	g := directorytest.Genesis(3)
	r, err := replica.Open(t.TempDir(), g)
	if err != nil {
		t.Fatal(err)
	}
	f := finder.New(r, slog.New(slog.DiscardHandler))
	install := func(words string) *finder.Catalogue {
		e := edition.Edition{Number: r.Number() + 1, Procedures: khanhhoa.Procedures()}
		if words != "" {
			e.Procedures = append(e.Procedures, edition.AnnexRow(directory.Annex{Name: "words", Body: []byte(words)}))
		}
		if err := r.Install(directorytest.Edition(t, g, e)); err != nil {
			t.Fatal(err)
		}
		return f.At("2026-12-01")
	}
	first := install("")
	if first.Search("get married", "").Near || !first.Search("zorbing", "").Near || len(first.Guides.Events) < 4 {
		t.Error("without annexes the built-in ones do not hold")
	}
	if install("") != first {
		t.Error("an edition with the same catalogue is indexed again")
	}
	c := install(`{"later": 1, "procedures": [{"code": "1.004594", "said": ["zorbing"]}]}`)
	if c.Search("zorbing", "").Procedures[0].Code != "1.004594" || len(c.Procedures) != len(first.Procedures) {
		t.Error("the published word is not found, or the annex is listed as a procedure")
	}
	if install(`{"terms": 1}`).Search("get married", "").Near {
		t.Error("words that cannot be read leave the node without any")
	}
}

func TestOfficesShareOnlyAnEqualCatalogue(t *testing.T) {
	catalogueOf := func(procedures []directory.Procedure) *finder.Catalogue {
		g := directorytest.Genesis(3)
		r, err := replica.Open(t.TempDir(), g)
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Install(directorytest.Edition(t, g, edition.Edition{Number: 1, Procedures: procedures})); err != nil {
			t.Fatal(err)
		}
		return finder.New(r, slog.New(slog.DiscardHandler)).At("2026-12-01")
	}

	first := catalogueOf(khanhhoa.Procedures())
	if catalogueOf(khanhhoa.Procedures()) != first {
		t.Error("a second office prepares the same catalogue again")
	}

	renamed := slices.Clone(khanhhoa.Procedures())
	renamed[0].Name.VI = "Cấp phép zorbing"
	if catalogueOf(renamed).Search("zorbing", "").Near {
		t.Error("an office got the catalogue of another province, which has the same versions")
	}
}
