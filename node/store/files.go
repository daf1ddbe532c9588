package store

import (
	"bytes"
	"context"
	"log/slog"
	"path/filepath"
	"time"

	"motcua/node/base/atom"
	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/disk"
)

var (
	// ErrFailed is returned for every update after a write to the disk has failed. The process must start again.
	ErrFailed = badgerfiles.ErrFailed
	// ErrDamaged is returned for a record that the disk has lost, or that cannot be had without it.
	ErrDamaged = badgerfiles.ErrDamaged
)

// Failed is closed when a write to the disk has failed: [Store.Err] says why. The process must then end, and start
// again.
func (s *Store) Failed() <-chan struct{} { return engineOf(s).failure.Done() }

// Err says why the store takes no more updates, nil while it does.
func (s *Store) Err() error { return engineOf(s).failure.Err() }

// WatchSyncs makes a failed sync of any file in a folder a failure of the store, until stop is called.
func (s *Store) WatchSyncs(dir string) (stop func()) { return engineOf(s).failure.Watch(dir) }

// failedCloseTime is how long a database may take to close after the disk has failed.
const failedCloseTime = 10 * time.Second

// closeDatabase closes Badger. That tries for ever to write its last table, and must not keep the process from ending.
func (s *Store) closeDatabase() error {
	engineOf(s).opening.end()

	closed := make(chan error, 1)
	go func() {
		engineOf(s).merges.Close()
		closed <- engineOf(s).db.Close()
	}()
	select {
	case err := <-closed:
		return err
	case <-s.Failed():
	}
	select {
	case err := <-closed:
		return err
	case <-time.After(failedCloseTime):
		return s.Err()
	}
}

// mendFiles makes the database fit to be opened, and writes its key back if a byte of that was set right.
func mendFiles(dir string, secret []byte, log *slog.Logger, butTables bool) error {
	found := bytes.Clone(secret)
	mend := badgerfiles.Mend
	if butTables {
		mend = badgerfiles.MendButTables
	}
	_, err := mend(dir, secret, log)
	if err == nil && !bytes.Equal(found, secret) {
		err = disk.WriteFile(filepath.Join(dir, secretFile), secret)
	}
	return err
}

// Patrol makes the store fail soon after it has read from a damaged table. It returns then, or when ctx ends.
func (c Care) Patrol(ctx context.Context) {
	for {
		if err := c.patrol(ctx); err != nil {
			engineOf(c.s).failure.Set(err)
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(badgerfiles.PatrolEvery):
		}
	}
}

// patrol also ends when the database is to be replaced.
func (c Care) patrol(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	c.s.inPlace.RLock()
	defer c.s.inPlace.RUnlock()
	atom.Store(&c.s.stopPatrol, &stop)
	return engineOf(c.s).files.Patrol(ctx.Done(), engineOf(c.s).db)
}
