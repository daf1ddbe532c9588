package store

import (
	"context"
	"slices"

	"motcua/node/base/atom"
)

// The bounds of what waits in memory for the next commit.
const (
	maxUnsyncedKeys  = 256
	maxUnsyncedBytes = 64 << 10
)

// UpdateUnsynced is [Store.Update] for what a crash may take: a cursor, or a note of work that is simply done again.
// Every reader sees its writes at once. They cost no sync, and reach the disk with the next other update, or when the
// store closes. They are not counted as work, and start no backup.
func UpdateUnsynced(ctx context.Context, s *Store, fn func(*Tx) error) error {
	return s.await(ctx, &job{fn: fn, unsynced: true})
}

// mayStayInMemory reports whether nobody in a batch has been promised the disk.
func (b *batch) mayStayInMemory() bool {
	small := len(b.all.writes) <= maxUnsyncedKeys && b.all.bytes+b.all.long <= maxUnsyncedBytes
	promised := len(b.jobs) == 0 || slices.ContainsFunc(b.jobs, func(j *job) bool { return !j.unsynced })
	return small && !promised && b.full == nil && !b.s.waitsForRoom()
}

// writeUnsynced commits what is held in memory, as far as the disk has room. No batch is open or being written.
func (c *committer) writeUnsynced() {
	if atom.Load(&c.s.held) != nil {
		c.open = c.s.newBatch(nil)
		c.flush()
		c.awaitWrite()
	}
}

// waitsForRoom reports whether a full disk has held writes back.
func (s *Store) waitsForRoom() bool {
	held := atom.Load(&s.held)
	return held != nil && held.forRoom
}
