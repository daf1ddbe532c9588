package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"github.com/dgraph-io/badger/v4"

	"motcua/node/base/atom"
	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/disk"
)

// Badger keeps the bytes of deleted rows in its files, those of the value log for ever. So the rows that are left are
// copied to a second database, with data keys of its own, which then takes the place of the first. They keep their
// versions. The desk works on meanwhile; updates and views wait only while the two databases change places.

const (
	lastRows     = 2000 // a pass that has copied fewer is followed by the last one, for which updates wait
	mostPasses   = 10
	readersTime  = 250 * time.Millisecond // how long a rewrite waits for a moment without readers
	readersTries = 20
	readersRest  = 3 * time.Second
)

// What bounds the memory of a rewrite.
const (
	// batchBytes is how much is copied at a time. Badger's own limit does not count the values of the value log.
	batchBytes = 1 << 20
	// copyMemtable is the size of one table. A larger one is split by a merge, with all parts in memory at once.
	copyMemtable = 2 << 20
	// copyIndexCache is for the few tables that are being merged. Nothing else reads the second database.
	copyIndexCache = 4 << 20
)

var errReaders = errors.New("the files are being read, by a backup or a check")

// Rewrite writes the database anew, so that no file has deleted rows, and their room is free. It needs as much free
// room as the database takes. A crash leaves the old database or the new one, whole. It refuses a database that has
// lost rows, or has a damaged value that no admin has settled: their repair needs the old files.
func (s *Store) Rewrite(ctx context.Context) error {
	s.rewriting.Lock()
	defer s.rewriting.Unlock()
	if err := s.rewrite(ctx); err != nil {
		return errors.Join(fmt.Errorf("rewrite the database: %w", err), badgerfiles.DropLeftovers(s.dir))
	}
	return badgerfiles.DropLeftovers(s.dir)
}

func (s *Store) rewrite(ctx context.Context) error {
	c := &copier{s: s}
	err := s.View(func(t *Tx) (err error) { c.before, err = t.erasures(); return err })
	if err = cmp.Or(err, s.awaitCheck(), s.Err(), s.mayRewrite()); err != nil {
		return err
	}
	if err := c.begin(); err != nil {
		return err
	}
	defer c.to.Close()
	begun := s.snapshots.take() // no merge drops a deletion that came after a snapshot in use
	defer begun.release()

	c.forgotten.floor = min(c.before.Version, begun.txn.ReadTs()) // a restored store counts its versions anew
	if s.forgotten != nil {
		c.forgotten = forgotten{s.forgotten.floor, slices.Clone(s.forgotten.marks)}
	}
	for range readersTries {
		if err = c.catchUp(ctx); err != nil {
			return err
		}
		if err = c.swapSoon(ctx); !errors.Is(err, errReaders) {
			return err
		}
		select {
		case <-time.After(readersRest):
		case <-s.closing:
		case <-ctx.Done():
		}
	}
	return err
}

func (s *Store) mayRewrite() error {
	if s.Care().MayLackRows() {
		return fmt.Errorf("rows were lost, and no admin has settled that: %w", ErrDamaged)
	}
	need := s.options.Reserve
	err := filepath.WalkDir(filepath.Join(s.dir, "db"), func(_ string, e fs.DirEntry, err error) error {
		if info, errInfo := e.Info(); err == nil && errInfo == nil && !e.IsDir() { // else it was merged away
			need += uint64(min(info.Size(), valueLogSize)) // the newest log has twice the size, and is mostly empty
		}
		return nil
	})
	return cmp.Or(err, disk.Room(s.dir, need, s.options.Free))
}

// copier fills the second database.
type copier struct {
	s       *Store
	before  erasures
	to      *badger.DB
	failure *badgerfiles.Failure
	until   uint64 // the version of the first that the second has reached

	forgotten forgotten
}

func (c *copier) begin() (err error) {
	dir, err := badgerfiles.BeginReplacement(c.s.dir)
	if err != nil {
		return err
	}
	c.failure = badgerfiles.NewFailure("")
	o := c.s.options
	o.NoMerging, o.memtable = false, min(o.memtable, copyMemtable)
	b := settings(dir, engineOf(c.s).files.Secret, o).WithIndexCacheSize(copyIndexCache)
	c.to, err = badger.OpenManaged(b.WithLogger(c.failure.Logger(o.Log)))
	return err
}

// catchUp copies until little is left. Then it checks the tables, for Badger reads a damaged one as a shorter one.
func (c *copier) catchUp(ctx context.Context) error {
	c.s.open.RLock()
	defer c.s.open.RUnlock()
	for range mostPasses {
		if rows, err := c.pass(ctx); err != nil {
			return err
		} else if rows < lastRows {
			break
		}
	}
	err := engineOf(c.s).files.Check(c.s.closing)
	if errors.Is(err, ErrDamaged) {
		engineOf(c.s).failure.Set(err)
	}
	if err == nil {
		_, err = c.pass(ctx)
	}
	return err
}

// pass copies what was written since the pass before.
func (c *copier) pass(ctx context.Context) (rows int, err error) {
	batch := c.to.NewManagedWriteBatch()
	defer func() { batch.Cancel() }()
	var inBatch int64
	first := c.until == 0
	c.until, err = eachSince(engineOf(c.s).db, c.until, func(item *badger.Item) error {
		select {
		case <-c.s.closing:
			return ErrClosed
		default:
		}
		if inBatch += item.KeySize() + item.ValueSize(); inBatch > batchBytes {
			if err := batch.Flush(); err != nil {
				return err
			}
			batch, inBatch = c.to.NewManagedWriteBatch(), 0
		}
		if rows++; !item.IsDeletedOrExpired() {
			return cmp.Or(ctx.Err(), c.copy(batch, item))
		}
		if first {
			c.forgotten.add(deletion{item.KeyCopy(nil), item.Version()})
			return nil
		}
		return batch.DeleteAt(item.KeyCopy(nil), item.Version())
	})
	if err != nil {
		return rows, err
	}
	return rows, cmp.Or(batch.Flush(), c.failure.Err())
}

func (c *copier) copy(to *badger.WriteBatch, item *badger.Item) error {
	k := key(item.KeyCopy(nil))
	v, err := item.ValueCopy(nil)
	switch {
	case err != nil || badgerfiles.LostBlock(v):
		return err
	case !badgerfiles.Unreadable(item, v):
		return to.SetEntryAt(badger.NewEntry(k, v), item.Version())
	case c.s.givenUp(k):
		return nil
	}
	return c.s.suspects.report(k)
}

// swapSoon waits for a moment without readers. Updates go on between its tries.
func (c *copier) swapSoon(ctx context.Context) error {
	for begun := time.Now(); time.Since(begun) < readersTime; time.Sleep(time.Millisecond) {
		if err := c.s.await(ctx, &job{alone: c.swap}); !errors.Is(err, errReaders) {
			return err
		}
	}
	return errReaders
}

// swap runs while no update does. It copies the rest, and puts the second database in the place of the first.
func (c *copier) swap() error {
	s := c.s
	if atom.Load(&s.held) != nil {
		return ErrFull
	}
	if !s.takeFiles() {
		return errReaders
	}
	defer s.inPlace.Unlock()
	defer s.open.Unlock()
	if err := cmp.Or(s.Err(), c.finish()); err != nil {
		return err
	}
	s.forgotten = new(c.forgotten)
	err := errors.Join(s.closeDatabase(), engineOf(s).last.Close())
	if err == nil {
		err = badgerfiles.Replace(s.dir)
	}
	if err == nil {
		err = s.openDatabase(true)
	}
	if err != nil {
		engineOf(s).failure.Set(err) // the next start finds one of the two
		return err
	}
	if err := badgerfiles.KeepHeads(s.dir, false); err != nil {
		s.options.Log.Warn("heads of the logs have no spares", "err", err)
	}
	return nil
}

// finish copies the last rows, counts the rewrite in the second database, and closes that.
func (c *copier) finish() error {
	if _, err := c.pass(context.Background()); err != nil {
		return err
	}
	now := c.s.snapshots.take()
	defer now.release()
	e, err := (&Tx{txn: now.txn}).erasures()
	if err != nil {
		return err
	}
	e.Covered, e.Rewrites, e.Version = c.before.Wanted, e.Rewrites+1, c.until
	v, err := EncodeBytes(e)
	if err != nil {
		return err
	}
	txn := c.to.NewTransactionAt(c.until, true)
	defer txn.Discard()
	return errors.Join(txn.Set(tErasures.key(), v), txn.CommitAt(c.until+1, nil), c.to.Close(), c.failure.Err())
}

// takeFiles takes the locks inPlace and open, if both are free. It never makes a reader wait for a slower one.
func (s *Store) takeFiles() bool {
	if stop := atom.Load(&s.stopPatrol); stop != nil {
		(*stop)()
	}
	if !s.inPlace.TryLock() {
		return false
	}
	if s.open.TryLock() {
		return true
	}
	s.inPlace.Unlock()
	return false
}

// givenUp tells whether an admin has settled the damage of a key.
func (s *Store) givenUp(k key) bool {
	now := s.snapshots.take()
	defer now.release()
	all, _ := (&Tx{txn: now.txn}).Damages()
	for _, d := range all {
		if Subject(d.Key) == subjectOf(k) && !d.Settled.At.IsZero() {
			return true
		}
	}
	return false
}
