package packfile

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// Reader reads one file. It is not safe for concurrent use.
type Reader struct {
	*io.SectionReader
	source *source
	place  place
}

// Close implements io.Closer.
func (r *Reader) Close() error { return r.source.close() }

// source reads a pack. Passing files are mostly read while their pack is still written, so it borrows the writer's
// descriptor for as long as that is open. Other packs are opened by name, which shows whether the disk still has them.
type source struct {
	store         *Store
	pack          uint32
	titled        bool
	borrowed, own *os.File
}

// sourceOf is called with the lock held.
func (s *Store) sourceOf(n uint32) *source {
	r := &source{store: s, pack: n, titled: s.packs[n].titled}
	if n == s.last && s.format.Passing {
		r.borrowed = s.current
	}
	return r
}

func (r *source) ReadAt(b []byte, at int64) (n int, err error) {
	if r.borrowed != nil {
		if n, err = r.borrowed.ReadAt(b, at); !errors.Is(err, os.ErrClosed) {
			return n, err
		}
		r.borrowed = nil
	}
	if r.own == nil {
		if r.own, err = disk.Open(r.store.path(r.pack)); err != nil {
			return 0, err
		}
	}
	return r.own.ReadAt(b, at)
}

func (r *source) head(at uint32) (Head, error) {
	h, err := r.store.format.readHead(r, int64(at), r.titled)
	if errors.Is(err, fs.ErrNotExist) {
		err = ErrNotFound
	}
	return h, err
}

func (r *source) close() error {
	if r.own == nil {
		return nil
	}
	return r.own.Close()
}

// Open opens a file. Close it.
func (s *Store) Open(name digest.Digest) (*Reader, error) {
	s.mu.Lock()
	p, ok := s.places[keyOf(name)]
	if !ok {
		s.mu.Unlock()
		return nil, ErrNotFound
	}
	r := s.sourceOf(p.pack)
	s.mu.Unlock()
	h, err := r.head(p.at)
	switch {
	case err == ErrNotFound: // it was erased just now, or the disk has lost it; it may come again
		s.mu.Lock()
		s.leave(keyOf(name), p)
		s.mu.Unlock()
	case err == nil && h.Name != name:
		err = ErrOtherName
	case err == nil:
		return &Reader{io.NewSectionReader(r, int64(p.at)+h.Length, h.Size), r, p}, nil
	}
	return nil, errors.Join(err, r.close())
}

// Each calls fn for every file, pack by pack, until it fails. fn may use the store.
func (s *Store) Each(fn func(Head) error) error {
	heads, sources := map[uint32][]uint32{}, []*source{}
	s.mu.Lock()
	for _, p := range s.places {
		heads[p.pack] = append(heads[p.pack], p.at)
	}
	for n := range heads {
		sources = append(sources, s.sourceOf(n))
	}
	s.mu.Unlock()
	for _, r := range sources {
		if err := r.each(heads[r.pack], fn); err != nil {
			return err
		}
	}
	return nil
}

func (r *source) each(heads []uint32, fn func(Head) error) error {
	defer r.close()
	slices.Sort(heads)
	for _, at := range heads {
		h, err := r.head(at)
		if err == ErrNotFound {
			continue
		}
		if err == nil {
			err = fn(h)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
