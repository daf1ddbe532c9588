package web

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/node/store"
)

// bookInSource finds the name of a store.Book or a numbering.Book where it is defined.
var bookInSource = regexp.MustCompile(`(?:(store|numbering)\.Book\[.*\](?:\(| +?= )|Marks: +)"([^"]+)"`)

// booksInSource returns the files that define tables, by the tables' names.
func booksInSource(t *testing.T) map[string]string {
	found := map[string]string{}
	must(t, filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		for _, m := range bookInSource.FindAllStringSubmatch(string(source), -1) {
			if m[1] == "numbering" {
				m[2] += "/entries"
			}
			found[m[2]] = path
		}
		return err
	}))
	return found
}

func TestEveryTableDeclaresItsLifeCycle(t *testing.T) {
	t.Parallel()
	n := newProvince(t).nodes[commune]
	books := booksInSource(t)
	if len(books) < 160 {
		t.Fatalf("found only %d tables in the source", len(books))
	}
	for name, file := range books {
		if _, declared := n.LifeCycles.Find(store.BookPlace(name)); !declared {
			t.Errorf("%s: the table %q has no life cycle: add it to its service's Module", file, name)
		}
	}
	for _, place := range store.CorePlaces() {
		if _, declared := n.LifeCycles.Find(place); !declared {
			t.Errorf("%s has no life cycle", place)
		}
	}
}

// checkAllDeclared runs after every test of the pages. It finds what the source does not show: settings, printed
// sheets, and tables whose names are computed.
func (n *node) checkAllDeclared(t testing.TB) {
	var places []store.Place
	err := n.Store.View(func(tx *store.Tx) (err error) { places, err = n.LifeCycles.Undeclared(tx); return err })
	if err == nil && len(places) > 0 { // some tests end with the store closed
		t.Errorf("office %s has stored rows without a life cycle: %v", n.Code, places)
	}
}
