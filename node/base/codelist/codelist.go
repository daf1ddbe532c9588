// Package codelist holds the code lists that forms share: provinces, communes, ethnic groups and countries. It is
// pure.
//
// A list finds its entries by code and by name, also by former names back to 2004. [List.Search] offers
// entries to a person; [List.Resolve] takes a text for an entry only if it can mean no other.
//
// The lists are embedded and read when they are first used. lists/README.md gives their format and sources. The
// province publishes later changes as a dated annex: see [Book].
//
// The lists lack communes that ended before 2004, and business lines. Countries are those of ISO 3166, not
// the State's list of nationalities. When an officer corrects a dossier, a commune that has ended becomes its
// successor.
package codelist

import (
	"slices"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/node/base/sorting"
)

// The names of the lists.
const (
	Provinces    = "provinces"
	Communes     = "communes"
	EthnicGroups = "ethnic_groups"
	Countries    = "countries"
)

// An Entry is one item of a list. The name of a commune includes its province. The code of a country is its ISO
// 3166-1 alpha-3 code.
type Entry struct {
	Code string
	Name directory.Text
}

// A List is a set of entries. It never changes and is safe for concurrent use.
type List struct {
	items   []item // in the order of their codes
	names   func() []name
	index   func() index
	earlier func() []earlierUnit
	home    string // the province whose communes come first
}

// An item is an entry with the parts of its name.
type item struct {
	Entry
	own    place
	others []place // other and former names
	in     *area   // the province of a commune
}

var lists = map[string]func() *List{
	Provinces:    provinces,
	Communes:     sync.OnceValue(readCommunes),
	EthnicGroups: sync.OnceValue(func() *List { return readPlain(ethnicGroupsFile) }),
	Countries:    sync.OnceValue(func() *List { return readPlain(countriesFile) }),
}

// Names returns the names of all lists.
func Names() []string { return []string{Provinces, Communes, EthnicGroups, Countries} }

// Named returns the list with this name.
func Named(name string) (*List, bool) {
	read, ok := lists[name]
	if !ok {
		return nil, false
	}
	return read(), true
}

// newList makes a list of the items. former gives more names, and may be nil.
func newList(items []item, former func() []name) *List {
	sorting.SortFunc(items, func(a, b item) int { return strings.Compare(a.Code, b.Code) })
	names := sync.OnceValue(func() []name {
		if former == nil {
			return namesOf(items)
		}
		return slices.Concat(namesOf(items), former())
	})
	return &List{
		items:   items,
		names:   names,
		index:   sync.OnceValue(func() index { return indexOf(names()) }),
		earlier: sync.OnceValue(func() []earlierUnit { return earlierUnits(names()) }),
	}
}

// All returns the entries in the order of their codes.
func (l *List) All() []Entry {
	all := make([]Entry, len(l.items))
	for i, it := range l.items {
		all[i] = it.Entry
	}
	return all
}

// ByCode returns the entry with exactly this code.
func (l *List) ByCode(code string) (Entry, bool) {
	it, ok := l.item(code)
	return it.Entry, ok
}

func (l *List) item(code string) (item, bool) {
	i, ok := slices.BinarySearchFunc(l.items, code, func(it item, c string) int { return strings.Compare(it.Code, c) })
	if !ok {
		return item{}, false
	}
	return l.items[i], true
}
