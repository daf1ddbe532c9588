package finder

import (
	"log/slog"
	"reflect"
	"slices"
	"sync"

	"motcua/directory"
)

// recent lets the offices of one process share a catalogue, and so build its search index once. It holds only what
// follows from the content of the tables, so no office can tell that it is there.
var recent sharedCatalogues

// maxShared allows for the offices of a host getting an edition one after another.
const maxShared = 2

type sharedCatalogues struct {
	mu  sync.Mutex
	all []sharedCatalogue // the last used first
}

type sharedCatalogue struct {
	procedures []directory.Procedure // in the order of the tables
	catalogue  *Catalogue
}

// prepared returns a recent catalogue with the content of read. If there is none, it prepares and returns read.
func (s *sharedCatalogues) prepared(read *Catalogue, on directory.Date, log *slog.Logger) *Catalogue {
	s.mu.Lock()
	defer s.mu.Unlock()

	for i, shared := range s.all {
		// Two provinces can have different procedures under one code and version.
		if shared.catalogue.equal(read) && reflect.DeepEqual(shared.procedures, read.Procedures) {
			s.all[0], s.all[i] = s.all[i], s.all[0]
			return shared.catalogue
		}
	}

	added := sharedCatalogue{slices.Clone(read.Procedures), read}
	read.prepare(on, log)

	kept := s.all[:min(len(s.all), maxShared-1)]
	s.all = append([]sharedCatalogue{added}, kept...)
	return read
}
