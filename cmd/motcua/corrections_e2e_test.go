//go:build e2e

package main

import (
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/directory/catalogue/law"
)

// twoTakeCorrections proposes the program's corrections and three acts at once. Two of those are the same act.
func twoTakeCorrections(root, hoa, nam terminal) {
	t := root.t
	folder := t.TempDir()
	acts, days := filepath.Join(folder, "law.json"), " --decision QĐ-1 --file "+filepath.Join(folder, "days.json")
	noError(t, os.WriteFile(acts, []byte(`{"annex": "law", "body": {"acts": []}}`), 0o600))
	root.says(0, "", "catalogue publish --yes --author A --decision QĐ-1 "+acts)
	root.says(0, "", "calendar add-year --year 2027"+days)
	root.says(0, "", "calendar publish"+days)

	enter := func(number, title string) string {
		file := filepath.Join(folder, title+".json")
		hoa.says(0, "", "catalogue act --number "+number+" --title "+title+" --out "+file)
		return hoa.proposes("catalogue publish --yes --decision QĐ-2 " + file)
	}
	first, second, rival := enter("901/2030/NĐ-CP", "A"), enter("902/2030/NĐ-CP", "B"), enter("901/2030/NĐ-CP", "C")
	corrections := hoa.proposes("catalogue publish --corrections --yes")
	hasCalendar := time.Now().Year() <= 2027
	if hasCalendar {
		root.appoints("cuc", "editor").says(1, "role calendar", "proposal approve --yes "+corrections)
	}
	for _, id := range []string{second, corrections, first} {
		nam.says(0, "published", "proposal approve --yes "+id)
	}
	nam.says(1, "another version since", "proposal approve --yes "+rival)
	nam.says(0, "returned", "proposal return --reason twice "+rival)

	book := law.Among(publishedCatalogue(t, root.dir).Annexes, "")
	for _, number := range []string{"901/2030/NĐ-CP", "902/2030/NĐ-CP", "351/2025/NĐ-CP"} {
		if _, listed := book.Act(number); !listed {
			t.Errorf("%s is not listed", number)
		}
	}
	if shown := root.says(0, "", "calendar show --year 2027"); hasCalendar && !strings.Contains(shown, "11483") {
		t.Errorf("2027 lacks its notice: %s", shown)
	}
	root.says(0, "has all corrections", "catalogue publish --corrections --lang en")
}
