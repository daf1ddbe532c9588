package builtin

import (
	"encoding/json"
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
)

// TestNoStateHasRubbish lints as for a province that has published nothing, where no old fault is excused.
func TestNoStateHasRubbish(t *testing.T) {
	for _, s := range []khanhhoa.State{khanhhoa.ThreeTiers, khanhhoa.TwoTiers} {
		tables := published(s)
		var c catalogue.Catalogue
		for _, p := range tables.Procedures {
			c.Entries = append(c.Entries, catalogue.Entry{Procedure: p})
			if text, _ := json.Marshal(p); s == khanhhoa.TwoTiers && strings.Contains(string(text), "để trình diễn") {
				t.Errorf("%s speaks of a demonstration", p.Code)
			}
		}
		tables.Procedures, tables.On = nil, someDay
		for _, f := range catalogue.Lint(c, tables, nil, nil) {
			if f.Code.Severity() == catalogue.Error {
				t.Errorf("%s: %s %s: %s", s, f.Procedure, f.Path, f.Words("en"))
			}
		}
	}
}
