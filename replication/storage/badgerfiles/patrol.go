package badgerfiles

import (
	"errors"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/dgraph-io/badger/v4"
)

// Badger takes a block that fails its checksum for the end of its table, and tells nobody. A reader then misses rows
// or gets older ones. A merge writes whole tables without those rows, and deletes the file that could be mended.

// Tables are the table files of an open database.
type Tables struct {
	Dir    string
	Secret []byte
	Log    *slog.Logger
}

// Check reads all tables at once, or until stop is closed. Damage is an error that wraps ErrDamaged.
func (t Tables) Check(stop <-chan struct{}) error { return t.check(stop, func(int) {}) }

// check reads all tables, or until stop is closed. It calls pause after each with its size.
func (t Tables) check(stop <-chan struct{}, pause func(bytes int)) error {
	m := newMender(t.Dir, t.Secret, t.Log)
	m.running, m.stop, m.pause = true, stop, pause
	// A table that is merged away while it is read looks damaged, but only once.
	for seen := map[string]bool{}; ; {
		err := m.openKeys()
		if err == nil {
			err = m.tables()
		}
		if err == nil || seen[err.Error()] {
			return err
		}
		seen[err.Error()] = true
	}
}

const (
	// PatrolEvery is the shortest rest of a patrol.
	PatrolEvery = 10 * time.Second
	patrolPace  = 2 << 20 // bytes a second, on average
)

// Patrol checks the tables whenever Badger has read a block from their files since the last time. It returns an error
// that wraps ErrDamaged, or nil when stop is closed.
func (t Tables) Patrol(stop <-chan struct{}, db *badger.DB) error {
	var checked uint64 // so many blocks had been read at the last check
	for size := 0; ; {
		select {
		case <-stop:
			return nil
		case <-time.After(max(PatrolEvery, time.Duration(size/patrolPace)*time.Second)):
		}
		size = 0
		read := db.BlockCacheMetrics().Misses()
		if read == checked {
			continue
		}
		err := t.check(stop, func(bytes int) { size += bytes })
		if errors.Is(err, ErrDamaged) {
			return err
		}
		if checked = read; err != nil {
			t.Log.Warn("tables of the database not checked", "err", err)
		}
	}
}

// GuardMerges returns the logger of a failure, which also checks the tables before a merge replaces any. Damage is
// then the failure, and the merge never ends: the database cannot be closed, and the process must end without that.
func (t Tables) GuardMerges(f *Failure) badger.Logger {
	return &mergeGuard{Logger: f.Logger(t.Log), tables: t, failure: f}
}

const (
	// mergeRead begins what Badger logs when a merge has read its tables and has not yet changed the manifest. Badger
	// has no other hook there. TestAMergeKeepsADamagedTable fails if the words change.
	mergeRead = "Discard stats"
	// mergeRest is for how many times its own duration a check holds. Merges come in bursts.
	mergeRest = 10
)

type mergeGuard struct {
	badger.Logger
	tables  Tables
	failure *Failure

	mu    sync.Mutex
	holds time.Time // until when the last check counts
}

func (g *mergeGuard) Debugf(format string, _ ...any) {
	if !strings.HasPrefix(format, mergeRead) {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	begun := time.Now()
	if begun.Before(g.holds) {
		return
	}
	if err := g.tables.Check(nil); errors.Is(err, ErrDamaged) {
		g.failure.Set(err)
		select {}
	}
	g.holds = time.Now().Add(mergeRest * time.Since(begun))
}
