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
	// Earlier is set for a name from before 30 June 2025. Into is the Key of the commune of that day that had
	// absorbed it, if that has another name.
	Earlier bool
	Into    string
	// Away is set outside the home province.
	Away bool
	// Unsure is set if the text has other marks than the name, or if Codes may lack a successor.
	Unsure bool
}

func unitKey(commune, area string) string { return keyOf(commune) + "in " + keyOf(area) }

// Units returns every commune that a text may mean, where [List.Resolve] wants a single one.
func (l *List) Units(text string) (out []Unit) {
	if it, ok := l.item(strings.TrimSpace(text)); ok {
		text = it.Name.VI
	}
	q, ok := newQuery(text)
	if !ok {
		return nil
	}
	for _, n := range l.beginning(q) {
		f, whole := q.whole(n)
		if n.in == nil || !whole {
			continue
		}
		u := n.unit()
		u.Away = !n.in.within(l.home)
		u.Unsure = n.unsure || !f.exact && !f.bare
		if !u.Earlier || !slices.ContainsFunc(out, func(o Unit) bool { return o.Key == u.Key && !o.Unsure }) {
			out = append(out, u)
		}
	}
	return out
}

// Earlier yields the communes from before 30 June 2025, each with its name, kind and district as a paper has them.
// Do not modify their codes.
func (l *List) Earlier(yield func(string, Unit) bool) {
	for _, e := range l.earlier() {
		if !yield(e.name, e.unit) {
			return
		}
	}
}

type earlierUnit struct {
	name string
	unit Unit
}

func earlierUnits(names []name) (all []earlierUnit) {
	for _, n := range names {
		if n.became != "" {
			all = append(all, earlierUnit{n.asFormer(), n.unit()})
		}
	}
	return all
}

func (n name) unit() Unit {
	u := Unit{Key: unitKey(n.name, n.in.name), Codes: strings.Fields(n.codes), Former: n.former, Earlier: n.became != ""}
	if strings.HasPrefix(n.became, n.key+"in ") {
		u.Key = n.became
	} else {
		u.Into = n.became
	}
	return u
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
