//go:build e2e

package web

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// operation is something that happens to the commune's records.
type operation struct {
	run func()
	// reaches reads from a declaration whether the operation may change or remove the table's records.
	reaches func(lifecycle.Table) bool
	// writes are the tables in which the operation itself is recorded.
	writes []string
	// removes tells whether a fact must be gone afterwards. All others must stay.
	removes func(fact) bool
	// signsOut is the citizen who can read nothing afterwards.
	signsOut string
}

func (w *fullProvince) table(name string) lifecycle.Table {
	all := w.node.LifeCycles.All()
	i := slices.IndexFunc(all, func(table lifecycle.Table) bool {
		return slices.ContainsFunc(table.Places(), func(p store.Place) bool { return p.Name() == name })
	})
	if i < 0 {
		w.t.Fatalf("no table is called %q", name)
	}
	return all[i]
}

var isGone = regexp.MustCompile(`^(40[34]|410|503) `)

// compare runs an operation between two observations. A source may differ only if it shows a table whose rows have
// changed, and whose declaration allows that.
func (w *fullProvince) compare(op operation) {
	before := w.observerAt(commune).crawl()
	before = w.observerAt(commune).reread(before) // the crawl has marked news as read, and added to access logs
	for _, f := range w.facts {
		w.checkFact("before", f, before[f.source], true)
	}
	rowsBefore := w.rows()
	op.run()
	w.noteFilled()
	changed := w.compareRows(op, rowsBefore, w.rows())
	after := w.observerAt(commune).reread(before)
	for _, f := range w.facts {
		w.checkFact("after", f, after[f.source], !op.removes(f))
	}
	for _, s := range after.sources() {
		tables := tablesShownBy(s)
		declared := slices.ContainsFunc(tables, func(name string) bool { return changed[w.table(name).Place] })
		switch {
		case strings.HasPrefix(after[s], "500 "):
			w.t.Errorf("%v fails: %.200s", s, after[s])
		case before[s] == after[s] || s.reader == op.signsOut:
		case !declared || isGone.MatchString(after[s]) && !changed[w.table(tables[0]).Place]:
			w.t.Errorf("%v shows %q: %s", s, tables, difference(before[s], after[s]))
		}
	}
}

func (w *fullProvince) checkFact(when string, f fact, text string, want bool) {
	if got := strings.Contains(text, f.words); got != want {
		w.t.Errorf("%s: %v shows %q of %s: %v, want %v: %.150q", when, f.source, f.words, f.table, got, want, text)
	}
}

// officeTable is one table at one office.
type officeTable struct {
	office directory.OfficeCode
	place  store.Place
}

// storedRows has the values of rows by their places and names.
type storedRows map[officeTable]map[string]string

func (w *fullProvince) rows() storedRows {
	all := storedRows{}
	for code, n := range w.nodes {
		for _, table := range n.LifeCycles.All() {
			all[officeTable{code, table.Place}] = n.rowsOf(table)
		}
	}
	return all
}

func (n *node) rowsOf(table lifecycle.Table) map[string]string {
	rows := map[string]string{}
	for _, place := range table.Places() {
		must(n.p.t, n.Store.View(func(tx *store.Tx) error {
			return place.Each(tx, "", func(row store.Stored) (bool, error) {
				value, err := row.Bytes()
				rows[place.Name()+" "+row.Name] += string(value) // the store's own parts repeat names
				return true, err
			})
		}))
	}
	return rows
}

// compareRows returns the tables that have changed as declared. Of the others, only operating data may change.
func (w *fullProvince) compareRows(op operation, before, after storedRows) map[store.Place]bool {
	changed := map[store.Place]bool{}
	for at, rows := range before {
		table, _ := w.node.LifeCycles.Find(at.place)
		switch {
		case maps.Equal(rows, after[at]):
		case op.reaches(table) || slices.Contains(op.writes, at.place.Name()):
			changed[at.place] = true
		case table.Loss.Kind != lifecycle.LossRebuilt:
			w.t.Errorf("%v has changed: %d rows before, %d after", at, len(rows), len(after[at]))
		}
	}
	return changed
}
