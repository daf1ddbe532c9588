package store

import (
	"sync"
	"sync/atomic"
)

// View runs fn on a snapshot of the database, which has every update that has succeeded and none whose sync has
// failed. Writing in it fails. It does not wait for a commit that is under way.
func (s *Store) View(fn func(*Tx) error) error {
	s.open.RLock()
	defer s.open.RUnlock()
	if engineOf(s).db.IsClosed() {
		return ErrClosed
	}
	now := s.snapshots.take()
	defer now.release()
	return fn(&Tx{txn: now.txn, below: now.held, suspects: s.suspects, replays: &s.replays, rowsRead: s.rowCounter()})
}

// Revision grows whenever [Store.View] begins to show a commit. It begins again when the store is opened.
func (s *Store) Revision() uint64 {
	s.snapshots.mu.Lock()
	defer s.snapshots.mu.Unlock()
	return s.snapshots.renewals
}

// snapshot is the database behind one commit. All readers share it, for a transaction of their own would wait in
// Badger until the next commit is on the disk. One that only reads may be used by several at once.
type snapshot struct {
	txn   transaction
	held  *layer // as in Store
	of    *opening
	users atomic.Int64
}

func (sn *snapshot) release() {
	if sn.users.Add(-1) == 0 {
		sn.of.discard(sn.txn)
	}
}

// opening lasts from the opening of a database to its closing. A snapshot can outlive it, but must not be discarded
// then: Badger would wait for room in a queue that nobody empties.
type opening struct {
	mu    sync.Mutex
	ended bool
}

func (o *opening) discard(txn transaction) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.ended {
		txn.Discard()
	}
}

func (o *opening) end() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.ended = true
}

// snapshots holds the newest snapshot.
type snapshots struct {
	mu       sync.Mutex
	newest   *snapshot
	renewals uint64
}

// take returns the newest snapshot. Release it.
func (ss *snapshots) take() *snapshot {
	ss.mu.Lock()
	defer ss.mu.Unlock()
	ss.newest.users.Add(1)
	return ss.newest
}

// renew makes a read-only transaction the newest snapshot.
func (ss *snapshots) renew(txn transaction, of *opening, held *layer) {
	next := &snapshot{txn: txn, held: held, of: of}
	next.users.Store(1)
	ss.mu.Lock()
	defer ss.mu.Unlock()
	if ss.newest != nil {
		ss.newest.release()
	}
	ss.newest = next
	ss.renewals++
}
