package store

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"

	"motcua/node/base/atom"
	"motcua/replication/storage/disk"
)

// Badger writes through memory maps, where a full disk kills the process instead of failing the write. So the store
// asks for room before it writes.

// Reserve is how many bytes of the disk updates leave free: enough for the tables that Badger still has to write.
const Reserve = 64 << 20

// HasRoom tells whether so many bytes are free on the store's disk.
func (s *Store) HasRoom(bytes uint64) bool {
	return !errors.Is(disk.Room(s.dir, bytes, s.options.Free), ErrFull)
}

// UpdateEvenIfFull is Update for the little that signing in and reading write: a look, a copy of an account. It may
// use half of the reserve. Below that, its writes are held in memory, where every reader sees them, and go to the disk
// with the next commit that has room; they are lost if the process ends before. It fails with ErrFull when as much is
// held as fits one commit.
func (s *Store) UpdateEvenIfFull(ctx context.Context, fn func(*Tx) error) error {
	return s.await(ctx, &job{fn: fn, evenIfFull: true})
}

// writeHeld makes room for closing, and writes what is held in memory. The committer has ended.
func (s *Store) writeHeld() error {
	if err := makeRoom(s.dir); err != nil {
		return err
	}
	return (&batch{s: s, all: atom.Load(&s.held).clone()}).write()
}

// clone copies the writes of a layer, which may be nil.
func (l *layer) clone() *layer {
	if l == nil {
		return newLayer()
	}
	return &layer{writes: maps.Clone(l.writes), bytes: l.bytes, long: l.long}
}

// The ballast is a file that only takes room. It gives that back when another program has filled the disk to its last
// byte, so that the database can still be closed and opened.
const (
	ballastFile = "ballast"
	ballastSize = 32 << 20
	ballastStep = 1 << 20
	flushRoom   = 10 << 20 // for writing a memtable as a table
)

// keepBallast gives the ballast its whole size, where the disk has plenty of room.
func keepBallast(dir string, o Options) {
	if !o.Ballast || disk.Room(dir, 2*Reserve, nil) != nil {
		return
	}
	if err := allocate(filepath.Join(dir, ballastFile), ballastSize); err != nil {
		o.Log.Debug("no room is kept for a start on a full disk", "err", err)
	}
}

// retakeBallast takes back what closing has not used, before the program that fills the disk does.
func retakeBallast(dir string) {
	path := filepath.Join(dir, ballastFile)
	info, err := os.Stat(path)
	if err != nil {
		return
	}
	for size := info.Size() + ballastStep; size <= ballastSize && err == nil; size += ballastStep {
		err = allocate(path, size)
	}
}

func allocate(path string, bytes int64) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return disk.Full(err)
	}
	return errors.Join(disk.Allocate(f, bytes), f.Close())
}

// makeRoom gives up as much of the ballast as it takes to open or close the database.
func makeRoom(dir string) error {
	if disk.Room(dir, Reserve, nil) == nil {
		return nil
	}
	need := int64(ballastStep)
	if hasOpenLog(dir) {
		need += flushRoom
	}
	return shrinkBallast(dir, func() error {
		probe := filepath.Join(dir, ballastFile+".probe")
		defer os.Remove(probe)
		if err := allocate(probe, need); !errors.Is(err, errors.ErrUnsupported) {
			return err
		}
		return disk.Room(dir, uint64(need), nil)
	})
}

// shrinkBallast shortens the ballast step by step, while try fails with ErrFull.
func shrinkBallast(dir string, try func() error) error {
	path := filepath.Join(dir, ballastFile)
	for {
		full := try()
		if !errors.Is(full, ErrFull) {
			return full
		}
		info, err := os.Stat(path)
		if err != nil || info.Size() == 0 {
			return fmt.Errorf("%s: %w", dir, full)
		}
		if err := os.Truncate(path, max(0, info.Size()-ballastStep)); err != nil {
			return errors.Join(full, err)
		}
	}
}
