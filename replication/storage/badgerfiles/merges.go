package badgerfiles

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"
	_ "unsafe" // for go:linkname

	"github.com/dgraph-io/badger/v4"
)

// Badger's compactors look for work 40 times a second, which is most of what an idle node would do. Badger stops and
// starts them around its own Flatten, but exports neither step. A version without the two methods does not link.

//go:linkname stopCompactors github.com/dgraph-io/badger/v4.(*DB).stopCompactions
func stopCompactors(*badger.DB)

//go:linkname startCompactors github.com/dgraph-io/badger/v4.(*DB).startCompactions
func startCompactors(*badger.DB)

const (
	// memtableFull begins what Badger logs before it writes a table. Nothing else makes work for the compactors.
	// TestCompactorsRunOnlyWhileThereIsWork fails if the words change.
	memtableFull = "Flushing memtable"
	// mergeLinger is how long the compactors go on after that. They take up to a second to start.
	mergeLinger = 10 * time.Second
)

// Merges lets Badger's compactors run only while tables are written or wait to be merged. It is the logger to open the
// database with. Flatten, DropAll and DropPrefix must not be called between Start and Close.
type Merges struct {
	badger.Logger
	flushed chan struct{}
	stop    context.CancelFunc
	work    sync.WaitGroup
}

// NewMerges passes all messages on to log.
func NewMerges(log badger.Logger) *Merges {
	return &Merges{Logger: log, flushed: make(chan struct{}, 1), stop: func() {}}
}

// Debugf implements badger.Logger.
func (m *Merges) Debugf(format string, args ...any) {
	if strings.HasPrefix(format, memtableFull) {
		select {
		case m.flushed <- struct{}{}:
		default:
		}
	}
	m.Logger.Debugf(format, args...)
}

// Start takes over a database whose compactors run.
func (m *Merges) Start(db *badger.DB) {
	ctx, stop := context.WithCancel(context.Background())
	m.stop = stop
	m.work.Go(func() {
		for linger := time.Duration(0); m.awaitMerged(ctx, db, linger); linger = mergeLinger {
			stopCompactors(db)
			select {
			case <-m.flushed:
			case <-ctx.Done():
			}
			startCompactors(db)
		}
	})
}

// awaitMerged waits until no level is over its size. It returns false when ctx ends.
func (m *Merges) awaitMerged(ctx context.Context, db *badger.DB, linger time.Duration) bool {
	for ; ; linger = mergeLinger {
		select {
		case <-ctx.Done():
			return false
		case <-m.flushed:
		case <-time.After(linger):
			if !slices.ContainsFunc(db.Levels(), func(l badger.LevelInfo) bool { return l.Score >= 1 }) {
				return true
			}
		}
	}
}

// Close gives the compactors back to Badger. Call it before the database is closed. Start may follow again.
func (m *Merges) Close() {
	m.stop()
	m.work.Wait()
}
