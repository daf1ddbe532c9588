package spool

import (
	"errors"
	"fmt"
	"os"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// Keep makes a parcel that has come in whole one that goes out, for whoever keeps it on behalf of its recipient. Its
// chunks are durable when Keep returns, and stay until Drop; a crash before the caller has noted it leaves an orphan
// that Sweep removes.
func (s *Spool) Keep(id digest.Digest) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.partials[id]
	if t == nil || !t.Complete() {
		return fmt.Errorf("keep parcel %s: it has not come whole", id.Short())
	}
	if err := s.moveOut(id, t); err != nil {
		return fmt.Errorf("keep parcel %s: %w", id.Short(), noRoom(err))
	}
	return s.dropIn(id)
}

// moveOut puts the chunks of a whole partial among those that go out.
func (s *Spool) moveOut(id digest.Digest, t *Partial) error {
	if t.file == nil {
		return s.smalls.put(id, t.memory)
	}
	if err := disk.Sync(t.file); err != nil {
		return err
	}
	if err := os.Link(s.files[id], s.outPath(id)); err != nil && !errors.Is(err, os.ErrExist) {
		return err
	}
	// A crash here leaves the chunks under both names: the parcel is not noted as kept, and Sweep removes one of them.
	return disk.SyncDir(s.outDir())
}
