package lifecycle

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"motcua/node/store"
)

// Registry has the tables of one office. It is safe for concurrent use. The zero value is empty.
type Registry struct {
	mu        sync.RWMutex
	byService map[string][]Table
	all       []Table // replaced, never changed
}

// Declare sets the tables of a service, in the place of those that it has declared before. It refuses a table that is
// not valid, or that has rows of another.
func (r *Registry) Declare(service string, tables []Table) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	next := map[string][]Table{}
	maps.Copy(next, r.byService)
	delete(next, service)
	others := flatten(next)
	for _, t := range tables {
		if err := t.Validate(); err != nil {
			return err
		}
		if i := slices.IndexFunc(others, t.collides); i >= 0 {
			return fmt.Errorf("%s and %s declare the same rows, or one name for a merger", t.Place, others[i].Place)
		}
		others = append(others, t)
	}
	next[service] = tables
	r.byService = next
	r.all = flatten(next)
	return nil
}

func flatten(byService map[string][]Table) (all []Table) {
	for _, service := range slices.Sorted(maps.Keys(byService)) {
		all = append(all, byService[service]...)
	}
	return all
}

func (t Table) collides(other Table) bool {
	sameName := t.Merger.Name != "" && t.Merger.Name == other.Merger.Name
	return sameName || t.hasPartOf(other) || other.hasPartOf(t)
}

func (t Table) hasPartOf(other Table) bool {
	return t.contains(other.Place) || slices.ContainsFunc(other.Parts, t.contains)
}

func (t Table) contains(p store.Place) bool {
	return t.Place.Contains(p) || slices.ContainsFunc(t.Parts, func(part store.Place) bool { return part.Contains(p) })
}

// All returns the tables, ordered by the names of their services. Do not modify them.
func (r *Registry) All() []Table {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.all
}

// Find returns the table that has the rows of a place.
func (r *Registry) Find(p store.Place) (Table, bool) {
	for _, t := range r.All() {
		if t.contains(p) {
			return t, true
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
