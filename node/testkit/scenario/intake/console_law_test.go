package intake_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/law"
	"motcua/node/office/console"
)

func repealing(number string, acts ...string) law.Act {
	a := law.Act{Number: number, Title: "Thử", From: "2030-01-01"}
	for _, n := range acts {
		a = a.With(law.Change{Number: n, How: law.Repeals})
	}
	return a
}

func TestPrintedSheetsAndRulesAreWatched(t *testing.T) {
	b := law.Book{Acts: []law.Act{repealing("900/2029/NĐ-CP", "13/2026/TT-BTP", "123/2015/NĐ-CP", "24/CT-TTg")}}
	var annexes []string
	for _, m := range console.WatchLaw(b, twoTiers(), nil).Impacts {
		for _, u := range m.Uses {
			annexes = append(annexes, u.Annex)
		}
	}
	if got := slices.Compact(annexes); !slices.Equal(got, []string{"forms", "", "documents", "channels"}) {
		t.Errorf("found in %q", got)
	}
}

func TestADraftKeepsTheActThatAnotherEditorPublishedMeanwhile(t *testing.T) {
	var d console.Draft
	d.Law.Enter(repealing("900/2029/NĐ-CP", "123/2015/NĐ-CP"))
	d.Law.Remove("NĐ 217/2026")
	tables := twoTiers()
	tables.Annexes = []directory.Annex{law.Parse(nil).With(repealing("901/2029/NĐ-CP")).Annex()}
	r := console.ReviewLaw(d.Book(tables), tables, nil)
	if len(r.Entered) != 1 || len(r.Removed) != 1 || r.Removed[0].Number != "217/2026/NĐ-CP" {
		t.Fatalf("enters %v, removes %v", r.Entered, r.Removed)
	}
	if all := r.Report.Impacts; len(all) != 1 || all[0].Standing != law.WillEnd || len(all[0].Uses) == 0 {
		t.Errorf("touches %+v", all)
	}
	if d.Remove(law.Annex); !d.Law.Empty() {
		t.Error("the acts cannot be taken out of the draft")
	}
}
