package packfile

import (
	"errors"
	"os"
	"runtime"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// How much is written at once.
const (
	BatchFiles = 64
	batchBytes = 4 << 20
)

// File is a file to be written.
type File struct {
	Name  digest.Digest
	Parts [][]byte // its bytes, one part after the other
	At    time.Time
	// Replace writes it even if one of its name is there. Otherwise that one stays.
	Replace bool
	// Note is for Format.Prepare.
	Note any

	// These are written and read by who holds the turn.
	at          int64 // in its pack
	done, again bool  // again: another of its key came first
	err         error
}

// Size is the length of the file in bytes.
func (f *File) Size() (n int) {
	for _, b := range f.Parts {
		n += len(b)
	}
	return n
}

// Put stores a file. It is durable when Put returns nil.
func (s *Store) Put(f File) error {
	for {
		r, err := s.Open(f.Name)
		switch {
		case err == nil && !f.Replace:
			return r.Close()
		case err == nil:
			r.Close()
		case errors.Is(err, ErrOtherName) || !errors.Is(err, ErrNotFound):
			return err
		}
		queued := f
		queued.Replace = err == nil
		if s.await(&queued); !queued.again {
			return queued.err
		}
	}
}

// await waits until a file is done. Whose turn it is writes for all who wait by then.
func (s *Store) await(f *File) {
	s.mu.Lock()
	s.queue = append(s.queue, f)
	s.mu.Unlock()
	s.turn.Lock()
	defer s.turn.Unlock()
	if !f.done {
		runtime.Gosched() // who is about to come shares the wait for the disk
	}
	for !f.done {
		if batch := s.nextBatch(); len(batch) > 0 {
			s.finish(batch, s.write(batch))
		}
	}
}

// nextBatch takes the oldest of the queue. Files whose key is taken are sent back to look again.
func (s *Store) nextBatch() (batch []*File) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n, bytes, keys := 0, 0, map[uint64]bool{}
	for ; n < min(len(s.queue), BatchFiles) && bytes < batchBytes; n++ {
		f, key := s.queue[n], keyOf(s.queue[n].Name)
		if _, there := s.places[key]; there && !f.Replace || keys[key] {
			f.done, f.again = true, true
			continue
		}
		batch, bytes, keys[key] = append(batch, f), bytes+f.Size(), true
	}
	s.queue = slices.Delete(s.queue, 0, n)
	return batch
}

// write writes and syncs a batch.
func (s *Store) write(batch []*File) error {
	if s.format.Prepare != nil {
		if err := s.format.Prepare(batch); err != nil {
			return err
		}
	}
	if s.current == nil || s.size >= s.format.Size {
		if err := s.startPack(); err != nil {
			return err
		}
	}
	b := s.buf[:0]
	for _, f := range batch {
		f.at = s.size + int64(len(b))
		b = s.format.AppendHead(b, f)
		for _, part := range f.Parts {
			b = append(b, part...)
		}
	}
	_, err := s.current.WriteAt(b, s.size)
	// A crash from here on leaves files that nobody was told of. Their owner sweeps those that are whole.
	if err = errors.Join(err, disk.Sync(s.current)); err != nil {
		s.closePack() // what a disk has lost after a failed sync is not known
	}
	s.buf, s.size = b, s.size+int64(len(b))
	return err
}

func (s *Store) finish(batch []*File, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range batch {
		if f.done, f.err = true, disk.Full(err); err == nil {
			s.enter(keyOf(f.Name), place{s.last, uint32(f.at)})
		}
	}
}

// startPack closes the pack being written, and makes the next.
func (s *Store) startPack() error {
	s.closePack()
	f, err := disk.OpenFile(s.path(s.last+1), os.O_CREATE|os.O_EXCL|os.O_RDWR, 0o600)
	if err != nil {
		return err
	}
	title := disk.Title(s.format.Kind, s.format.Version)
	_, err = f.Write(title) // synced with the first file
	err = errors.Join(err, disk.SyncDir(s.dir))
	s.mu.Lock()
	defer s.mu.Unlock()
	s.last++
	s.packs[s.last] = &pack{titled: true}
	if err != nil {
		return errors.Join(err, f.Close(), s.discard(s.last))
	}
	s.current, s.size = f, int64(len(title))
	return nil
}

// closePack closes the pack being written, if there is one. What fails here is made up for by the next start.
func (s *Store) closePack() {
	if s.current == nil {
		return
	}
	s.mu.Lock() // until the index is there: what is erased meanwhile would stay in it
	defer s.mu.Unlock()
	s.current.Close()
	s.current = nil
	if !s.format.Passing {
		var found []indexed
		for key, p := range s.places {
			if p.pack == s.last {
				found = append(found, indexed{key, p.at})
			}
		}
		_ = writeIndex(s.path(s.last)+indexSuffix, found)
	}
	_ = s.discard(s.last)
}

// Close closes the pack being written. Nothing is lost without it.
func (s *Store) Close() {
	s.turn.Lock()
	defer s.turn.Unlock()
	s.closePack()
}
