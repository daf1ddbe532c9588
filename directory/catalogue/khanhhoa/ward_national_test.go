//go:build national

package khanhhoa

import (
	"encoding/csv"
	"os"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory/catalogue/summary"
)

// The list has no usable codes, so its rows are found by their names.
func TestAWardFindsNineInTenOfItsProcedures(t *testing.T) {
	f, err := os.Open(testenv.National(t, "ward-procedures.csv"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	rows, err := csv.NewReader(f).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	book, procedures, found := Cards(TwoTiers.Annexes(), today), TwoTiers.Procedures(), map[string]string{}
	note := func(as, name string, c summary.Summary) {
		for _, name := range append([]string{name}, c.AlsoNamed...) {
			found[summary.NameKey(name)] = as
		}
	}
	for _, l := range book.Listed(procedures) {
		note(map[bool]string{true: "name only", false: "agency"}[l.Agency == ""], l.Name.VI, l.Card)
	}
	for _, p := range procedures {
		note("full", p.Name.VI, book.Of(p))
	}
	rows = rows[1:]
	count := map[string]int{}
	for _, row := range rows {
		as := found[summary.NameKey(row[1])]
		if count[as]++; as == "" {
			t.Logf("missing: %s", row[1])
		}
	}
	t.Logf("of %d: %d full, %d of a vertical agency, %d name only, %d missing", len(rows), count["full"],
		count["agency"], count["name only"], count[""])
	if 10*count[""] > len(rows) {
		t.Errorf("%d of %d are missing, want at most one in ten", count[""], len(rows))
	}
}
