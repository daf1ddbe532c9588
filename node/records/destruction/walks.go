package destruction

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/retention"
)

// bookWalk is the walk of a book that was inherited from an office, or of this office's own for "".
type bookWalk struct {
	walk store.Walk
	from directory.OfficeCode
}

func (w bookWalk) each(t *store.Tx, start string, fn func(string, store.Aged) bool) error {
	return w.walk(t.Inherited(string(w.from)), start, fn)
}

// walks returns the walks of the tables that declare a class of the schedule, and of those inherited from others.
func (s *Service) walks(t *store.Tx, class retention.Book) (all []bookWalk, _ error) {
	keepers, err := t.WithInherited()
	if err != nil {
		return nil, err
	}
	for _, walk := range s.Books[class] {
		all = append(all, bookWalk{walk: walk})
	}
	for _, table := range s.LifeCycles.All() {
		if table.Kept.Class != class {
			continue
		}
		for _, walk := range table.Kept.Walks {
			all = append(all, bookWalk{walk: walk})
			if !table.Place.IsBook() {
				continue
			}
			for _, inherited := range keepers[1:] {
				all = append(all, bookWalk{walk, directory.OfficeCode(inherited.InheritedFrom())})
			}
		}
	}
	return all, nil
}
