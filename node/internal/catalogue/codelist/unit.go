package codelist

import (
	"slices"
	"strings"
)

// A Unit is a present or former commune.
type Unit struct {
	// Key is its folded name with that of its district or province. It stays the same when the commune ends.
	Key string
	// Codes are its own code, or those of its successors.
	Codes  []string
	Former bool
}

// Units returns every commune that a text may mean, where [List.Resolve] wants a single one. Marks are not compared.
// If some lie in the home province, the others are left out.
func (l *List) Units(text string) []Unit {
	if it, ok := l.item(strings.TrimSpace(text)); ok {
		text = it.Name.VI
	}
	q, ok := newQuery(text)
	if !ok {
		return nil
	}
	var home, away []Unit
	for _, n := range l.names() {
		if n.in == nil || !strings.Contains(q.key, n.key) {
			continue
		}
		if _, whole := q.whole(n); !whole {
			continue
		}
		u := Unit{n.key + "in " + keyOf(n.in.name), strings.Fields(n.codes), n.former}
		if n.in.within(l.home) {
			home = append(home, u)
		} else {
			away = append(away, u)
		}
	}
	if len(home) > 0 {
		return home
	}
	return away
}

// BareName returns the folded name of a place without its kind: "nha trang" for "P. Nha Trang".
func BareName(text string) string {
	q, _ := newQuery(text)
	var starts []int
	for _, k := range kinds {
		starts = append(starts, place{kind: k}.starts(q.key)[0])
	}
	return strings.TrimSpace(q.key[slices.Max(starts):])
}
