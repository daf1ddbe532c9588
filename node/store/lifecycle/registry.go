package lifecycle

import (
	"fmt"
	"slices"
	"sync"

	"motcua/node/base/sorting"
	"motcua/node/store"
)

// Registry has the tables of one office. It is safe for concurrent use. The zero value is empty.
type Registry struct {
	mu        sync.Mutex
	byService map[string][]Table
	claims    []claim
	all       []Table  // made when it is first read after a declaration; replaced, never changed
	indexes   []*Index // replaced, never changed
}

// claim is a place that a table has taken. It is small, because each later one is compared with it.
type claim struct {
	service string
	place   store.Place
	table   *Table
}

// Declare sets the tables of a service, in the place of those that it has declared before. It refuses a table that is
// not valid, or that has rows of another. The caller must not change the tables afterwards.
func (r *Registry) Declare(service string, tables []Table) error {
	r.mu.Lock()
	defer r.mu.Unlock()

	claims := r.claims
	if len(r.byService[service]) > 0 {
		claims = slices.DeleteFunc(slices.Clone(claims), func(c claim) bool { return c.service == service })
	}

	for i := range tables {
		table := &tables[i]
		if err := table.Validate(); err != nil {
			return err
		}
		if other := rivalOf(table, claims); other != nil {
			return fmt.Errorf("%s and %s declare the same rows, or one name for a merger", table.Place, other.Place)
		}
		for _, place := range table.Places() {
			claims = append(claims, claim{service, place, table})
		}
	}

	if r.byService == nil {
		r.byService = map[string][]Table{}
	}
	r.byService[service] = tables
	r.claims = claims
	r.all = nil

	r.indexes = nil
	for _, c := range claims {
		for i, x := range c.table.Indexes {
			if x.Places[0] == c.place {
				r.indexes = append(r.indexes, &c.table.Indexes[i])
			}
		}
	}
	return nil
}

// Indexes returns those of all tables. Do not modify them.
func (r *Registry) Indexes() []*Index {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.indexes
}

// rivalOf returns a table that has claimed rows of t, or its name for a merger. It returns nil if there is none.
func rivalOf(t *Table, claims []claim) *Table {
	for _, place := range t.Places() {
		for _, c := range claims {
			sameRows := place.Contains(c.place) || c.place.Contains(place)
			sameName := t.Merger.Name != "" && t.Merger.Name == c.table.Merger.Name
			if sameRows || sameName {
				return c.table
			}
		}
	}
	return nil
}

// All returns the tables, ordered by the names of their services. Do not modify them.
func (r *Registry) All() []Table {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.all == nil {
		var sorted [][]Table
		for _, service := range sorting.Keys(r.byService) {
			sorted = append(sorted, r.byService[service])
		}
		r.all = slices.Concat(sorted...)
	}
	return r.all
}

// Find returns the table that has the rows of a place.
func (r *Registry) Find(p store.Place) (Table, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()

	for _, c := range r.claims {
		if c.place.Contains(p) {
			return *c.table, true
		}
	}
	return Table{}, false
}

// OfFact returns the [Deposited] table of a fact.
func (r *Registry) OfFact(f store.Fact) (Table, bool) {
	isPlace := func(p store.Place) bool { return p.String() == f.Place }
	for _, t := range r.All() {
		if t.Loss.Restore != nil && slices.ContainsFunc(t.Places(), isPlace) {
			return t, true
		}
	}
	return Table{}, false
}

// Undeclared lists the places of a store that have rows and no life cycle. No operation touches them.
func (r *Registry) Undeclared(t *store.Tx) ([]store.Place, error) {
	all, err := store.Occupied(t)
	return slices.DeleteFunc(all, func(p store.Place) bool {
		_, declared := r.Find(p)
		return declared
	}), err
}

// IsRebuilt tells whether the rows of a place are declared as [Rebuilt].
func (r *Registry) IsRebuilt(p store.Place) bool {
	t, _ := r.Find(p)
	return t.Loss.Kind == LossRebuilt
}
