package letter

import (
	"testing"
	"time"

	"motcua/directory"
)

// TestAHeadOutlastsARename: the office is renamed and moved from 1 July on, which is entered on 3 July at noon.
func TestAHeadOutlastsARename(t *testing.T) {
	entered := time.Date(2025, 7, 3, 12, 0, 0, 0, directory.Zone)
	before, after := directory.Period{To: "2025-06-30"}, directory.Period{From: "2025-07-01"}
	named := func(place string, p directory.Period) directory.Named {
		return directory.Named{Text: directory.Text{VI: "UBND " + place}, Place: directory.Text{VI: place}, Valid: p}
	}
	offices := map[directory.OfficeCode]directory.Office{
		"P": {Names: []directory.Named{named("tỉnh", directory.Period{})}},
		"D": {Names: []directory.Named{named("huyện", before)}},
		"C": {
			Names:   []directory.Named{named("xã", before), named("phường", after)},
			Parents: []directory.Under{{Parent: "D", Valid: before}, {Parent: "P", Valid: after}},
			Acts: []directory.OfficeAct{
				{Kind: directory.ActRename, On: after.From, Made: entered.Unix()},
				{Kind: directory.ActMove, On: after.From, Made: entered.Unix()},
			},
		},
	}
	find := func(c directory.OfficeCode) (directory.Office, bool) { o, ok := offices[c]; return o, ok }
	old := Head{Code: "C", Name: "UBND xã", Above: "UBND huyện", Place: "xã"}
	for since, want := range map[time.Duration]Head{
		-240 * time.Hour: old,
		-time.Hour:       old,
		time.Hour:        {Code: "C", Name: "UBND phường", Above: "UBND tỉnh", Place: "phường"},
	} {
		if got := HeadAt("C", entered.Add(since), find); got != want {
			t.Errorf("%v after it was entered: %+v, want %+v", since, got, want)
		}
	}
}

func TestADepartmentDatesItsLettersAtItsProvince(t *testing.T) {
	offices := map[directory.OfficeCode]directory.Office{
		"P": {Place: directory.Text{VI: "tỉnh Khánh Hòa"}}, "S": {Parent: "P"},
	}
	find := func(c directory.OfficeCode) (directory.Office, bool) { o, ok := offices[c]; return o, ok }
	if got := HeadAt("S", time.Unix(1_790_000_000, 0), find).Place; got != "Khánh Hòa" {
		t.Errorf("the place is %q", got)
	}
}
