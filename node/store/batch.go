package store

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/dgraph-io/badger/v4"

	"motcua/node/base/atom"
	"motcua/replication/storage/disk"
)

// batch is a group of updates that share one commit.
type batch struct {
	s      *Store
	base   *snapshot         // what they run on
	read   map[string][]byte // what they have read of it
	before *layer            // what the batch before wrote, if base does not have it
	all    *layer            // what those that succeeded wrote, and what was held in memory
	jobs   []*job            // all that have run, in order
	full   error             // why the disk takes no ordinary update, nil if it does
	short  bool              // the disk is full, or something was held in memory

	inMemory bool // it is held, and not written: see [UpdateUnsynced]

	written chan struct{} // closed when all are answered
	err     error         // of the commit
}

// newBatch begins a batch behind the one that is being written, which may be nil.
func (s *Store) newBatch(writing *batch) *batch {
	b := &batch{s: s, base: s.snapshots.take(), read: map[string][]byte{}, written: make(chan struct{})}
	room := s.options.Reserve
	if writing != nil {
		b.before = writing.all
		room += uint64(b.before.bytes + b.before.long)
	}
	b.all, b.full = b.base.held.clone(), disk.Room(s.dir, room, s.options.Free)
	b.short = b.full != nil || b.base.held != nil
	return b
}

func (b *batch) call(j *job) (own *layer, a answer) {
	own = newLayer()
	t := &Tx{
		txn: b.base.txn, read: b.read, before: b.before, below: b.all, own: own, suspects: b.s.suspects,
		replays: &b.s.replays, indexer: atom.Load(&b.s.indexer), rowsRead: j.rowsRead,
	}
	defer func() {
		t.txn, t.read = nil, nil // a Tx kept beyond its function fails at once
		if p := recover(); p != nil {
			a.panic = p
		}
	}()
	if err := j.fn(t); err != nil {
		return own, answer{err: err}
	}
	if t.failed != nil {
		return own, answer{err: t.failed}
	}
	if !j.unsynced {
		if err := countWork(b.s, t); err != nil {
			return own, answer{err: err}
		}
	}
	return own, answer{err: t.Feed().number(b.s.feed.id)}
}

func (b *batch) join(j *job, own *layer) {
	b.all.merge(own)
	b.jobs = append(b.jobs, j)
}

// commit writes the batch and answers everyone in it. One batch at a time does.
func (b *batch) commit() {
	b.base.release()
	err := b.write()
	if err == nil {
		b.publish()
	}
	b.answer(err)
}

// publish shows the batch to readers. Badger may have one whose sync has failed, too: whoever read that would confirm
// it, or send it to another office.
func (b *batch) publish() {
	if len(b.all.writes) > 0 {
		txn := engineOf(b.s).db.NewTransaction(false)
		held := atom.Load(&b.s.held)
		if held == nil { // otherwise the next commit has these writes
			b.s.recent.note(txn.ReadTs(), b.all)
		}
		b.s.snapshots.renew(txn, engineOf(b.s).opening, held)
	}
	b.s.live.note(b.all)
	for _, f := range b.all.then {
		f(b.s)
	}
}

func (b *batch) answer(err error) {
	b.err = err
	for _, j := range b.jobs {
		j.done <- answer{err: cmp.Or(err, j.refused)}
	}
	close(b.written)
}

func (b *batch) write() error {
	if len(b.all.writes) == 0 {
		return nil
	}
	if err := engineOf(b.s).failure.Err(); err != nil {
		return fmt.Errorf("store: %w", err)
	}
	if b.inMemory {
		atom.Store(&b.s.held, b.all.clone())
		return nil
	}
	if b.all.binds() {
		if err := b.s.awaitCheck(); err != nil {
			return fmt.Errorf("store: %w", err)
		}
	}
	if b.full != nil && !b.s.HasRoom(b.s.options.Reserve/2) {
		held := b.all.clone()
		held.forRoom = true
		atom.Store(&b.s.held, held)
		return nil
	}
	txn := engineOf(b.s).db.NewTransaction(true)
	defer txn.Discard()
	if err := writeLayer(txn, b.all); err != nil {
		return fmt.Errorf("store: %w", err)
	}
	err := txn.Commit()
	// A crash before Commit returns leaves either the whole batch or nothing: Badger drops a transaction whose end
	// mark is missing. Nobody has been told yes.
	if errors.Is(err, badger.ErrTxnTooBig) || errors.Is(err, badger.ErrBlockedWrites) { // nothing was written
		return fmt.Errorf("store: %w", err)
	}
	if err := disk.Synced(b.s.dir, err); err != nil {
		engineOf(b.s).failure.Set(disk.Full(err))
	}
	if err := engineOf(b.s).failure.Err(); err != nil { // Badger does not return that of the value log
		return fmt.Errorf("store: %w: %w", ErrUnsure, err)
	}
	atom.Store(&b.s.held, nil)
	engineOf(b.s).last.Advance(engineOf(b.s).db)
	return nil
}

func writeLayer(txn *badger.Txn, l *layer) error {
	for k, v := range l.writes {
		if err := write(txn, []byte(k), v); err != nil {
			return err
		}
	}
	if l.onlyDeletes() {
		return txn.Set(tFiller.key(), mark)
	}
	return nil
}

func write(txn *badger.Txn, k, v []byte) error {
	if v == nil {
		return txn.Delete(k)
	}
	return txn.Set(k, v)
}
