//go:build e2e

package web

import (
	"errors"
	"maps"

	"motcua/node/oversight/complaint"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

const trialIndex store.Book[int] = "trial/complaints"

// declareTrialIndex is all that an index needs. This one has the number of actions on each complaint.
func declareTrialIndex(n *node) {
	count := func(_ *store.Tx, id string, c complaint.Case) ([]lifecycle.Entry, error) {
		return []lifecycle.Entry{lifecycle.EntryIn(trialIndex, id, len(c.Entries))}, nil
	}

	table := lifecycle.Cache(store.BookPlace("trial/indexed"))
	table.Indexes = []lifecycle.Index{
		lifecycle.IndexOf(store.Book[complaint.Case]("complaint/cases"), count, lifecycle.Book(trialIndex)),
	}
	n.Declare(module.Module{Name: "trial", Tables: []lifecycle.Table{table}})
}

// checkIndexes drops every index of every office, makes it again, and expects the same bytes.
func (w *fullProvince) checkIndexes() {
	w.t.Helper()
	ctx := w.t.Context()
	for code, n := range w.nodes {
		for _, index := range n.LifeCycles.Indexes() {
			before := n.dropEntries(index)
			_, err := index.Repair(ctx, n.Store)
			must(w.t, err)

			if after := n.dropEntries(index); !maps.Equal(before, after) {
				w.t.Errorf("%s has in %v:\n%q\nand makes again:\n%q", code, index.Places, before, after)
			}
			_, err = index.Repair(ctx, n.Store)
			must(w.t, err)
		}
	}
}

// dropEntries deletes those of an index, own and inherited, and returns them.
func (n *node) dropEntries(index *lifecycle.Index) map[string]string {
	dropped := map[string]string{}
	must(n.p.t, n.Store.Update(n.p.t.Context(), func(tx *store.Tx) error {
		all, err := tx.WithInherited()
		for _, books := range all {
			for _, place := range index.Places {
				err = errors.Join(err, place.Each(books, "", func(entry store.Stored) (bool, error) {
					value, err := entry.Bytes()
					dropped[books.InheritedFrom()+" "+place.Name()+" "+entry.Name] = string(value)
					return true, errors.Join(err, entry.Delete())
				}))
			}
		}
		return err
	}))
	return dropped
}
