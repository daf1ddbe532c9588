package disposal

import (
	"slices"

	"motcua/node/internal/records/retention"
	"motcua/node/store"
)

// walks returns the walks of the tables that declare a class of the schedule, and of those inherited from others.
func (s *Service) walks(t *store.Tx, class retention.Book) ([]store.Walk, error) {
	keepers, err := t.WithInherited()
	if err != nil {
		return nil, err
	}
	all := slices.Clone(s.Books[class])
	for _, table := range s.LifeCycles.All() {
		if table.Kept.Class != class {
			continue
		}
		for _, walk := range table.Kept.Walks {
			all = append(all, walk)
			if !table.Place.IsBook() {
				continue
			}
			for _, inherited := range keepers[1:] {
				all = append(all, walkInherited(walk, inherited.InheritedFrom()))
			}
		}
	}
	return all, nil
}

func walkInherited(walk store.Walk, office string) store.Walk {
	return func(t *store.Tx, from string, fn func(string, store.Aged) bool) error {
		return walk(t.Inherited(office), from, fn)
	}
}
