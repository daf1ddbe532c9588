package store

import (
	"bufio"
	"errors"
	"sync"

	"github.com/dgraph-io/badger/v4"

	"motcua/node/base/sorting"
)

// maxRecent bounds the keys that recentKeys remembers.
const maxRecent = 2048

// recentKeys remembers what the last commits have written. Badger finds the rows after a version only by reading its
// whole memtable, and the backup asks for them after each action.
type recentKeys struct {
	mu      sync.Mutex
	base    uint64     // the version before the first commit
	commits [][]change // one for each version
	keys    int
}

type change struct {
	key     string
	deleted bool
}

// reset begins again at the version of a database that was opened.
func (r *recentKeys) reset(version uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.base, r.commits, r.keys = version, nil, 0
}

// note remembers a commit. If another was not noted, it forgets all.
func (r *recentKeys) note(version uint64, l *layer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if version != r.base+uint64(len(r.commits))+1 {
		r.base, r.commits, r.keys = version, nil, 0
		return
	}

	changes := make([]change, 0, len(l.writes))
	for k, v := range l.writes {
		changes = append(changes, change{k, v == nil})
	}
	r.commits = append(r.commits, changes)
	r.keys += len(changes)

	for r.keys > maxRecent {
		r.keys -= len(r.commits[0])
		r.commits[0] = nil
		r.commits = r.commits[1:]
		r.base++
	}
}

// between tells for each key that was written between two versions whether it is deleted; nil if that is unknown.
func (r *recentKeys) between(since, until uint64) map[string]bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if since < r.base || since > until || until > r.base+uint64(len(r.commits)) {
		return nil
	}

	deleted := map[string]bool{}
	for _, changes := range r.commits[since-r.base : until-r.base] {
		for _, c := range changes {
			deleted[c.key] = c.deleted
		}
	}
	return deleted
}

// dumpRecent writes the rows after a version, if the store remembers their keys. Otherwise it writes nothing.
func (s *Store) dumpRecent(w *bufio.Writer, since uint64) (until uint64, rows int, known bool, err error) {
	now := s.snapshots.take()
	defer now.release()

	until = now.txn.ReadTs()
	deleted := s.recent.between(since, until)
	for _, k := range sorting.Keys(deleted) {
		if table(k[0]) == tFiller {
			continue
		}

		rows++
		if deleted[k] {
			dumpDeletion(w, []byte(k))
			continue
		}
		item, err := now.txn.(*badger.Txn).Get([]byte(k))
		if err == nil {
			err = dumpRow(w, item)
		}
		if err != nil && !errors.Is(err, badger.ErrKeyNotFound) { // the disk has lost it, as in dumpRow
			return 0, 0, true, err
		}
	}
	return until, rows, deleted != nil, nil
}
