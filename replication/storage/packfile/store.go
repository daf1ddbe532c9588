package packfile

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk"
)

// ErrNotFound is returned for a file that is in no pack.
var ErrNotFound = errors.New("file is in no pack")

// ErrOtherName is returned for a name that begins like that of another file. It is an ErrNotFound, too.
var ErrOtherName = fmt.Errorf("%w: the name of another begins alike", ErrNotFound)

// Store is the packs of one format in one folder. It is safe for concurrent use.
type Store struct {
	dir    string
	format Format

	turn sync.Mutex // held while writing; guards size and buf
	size int64      // how much of current is good
	buf  []byte

	mu     sync.Mutex
	queue  []*File
	places map[uint64]place // by keyOf
	packs  map[uint32]*pack
	// current is the pack being written, nil if there is none; last is the highest number, and thus that of current.
	// They change with both locks held.
	current *os.File
	last    uint32
}

type pack struct {
	files  int
	titled bool
}

// place is where the head of a file is.
type place struct{ pack, at uint32 }

func keyOf(name digest.Digest) uint64 { return binary.BigEndian.Uint64(name[:]) }

// Open finds what earlier processes have left in a folder, which must exist.
func Open(dir string, f Format) (*Store, error) {
	s := &Store{dir: dir, format: f, places: map[uint64]place{}, packs: map[uint32]*pack{}}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		var n uint32
		if _, bad := fmt.Sscanf(e.Name(), f.Prefix+"%d", &n); bad != nil || e.Name() != filepath.Base(s.path(n)) {
			continue
		}
		s.last = max(s.last, n)
		if err := s.load(n); err != nil {
			return nil, fmt.Errorf("pack %s: %w", s.path(n), err)
		}
	}
	for n := range s.packs {
		err = errors.Join(err, s.discard(n))
	}
	return s, err
}

func (s *Store) path(n uint32) string {
	return filepath.Join(s.dir, fmt.Sprintf("%s%08d", s.format.Prefix, n))
}

// load learns what is in a pack: from its index if there is one, else from the pack.
func (s *Store) load(n uint32) error {
	f, err := os.Open(s.path(n))
	if err != nil {
		return err
	}
	defer f.Close()
	start, err := disk.ReadTitle(f, s.format.Kind, s.format.Version)
	if err != nil {
		return err
	}
	_, noHead := s.format.readHead(f, 0, false)
	s.packs[n] = &pack{titled: noHead != nil} // a damaged title is a title
	found, ok := readIndex(s.path(n) + indexSuffix)
	if !ok {
		if found, err = s.format.scan(f, start, s.packs[n].titled); err == nil && !s.format.Passing {
			err = writeIndex(s.path(n)+indexSuffix, found)
		}
	}
	for _, k := range found {
		s.enter(k.key, place{n, k.at})
	}
	return err
}

// enter notes where a file is. Of two with one name the later counts.
func (s *Store) enter(key uint64, p place) {
	if old, twice := s.places[key]; twice {
		s.packs[old.pack].files--
	}
	s.places[key] = p
	s.packs[p.pack].files++
}

// leave notes that a file is not at a place, and tells whether it was thought to be there.
func (s *Store) leave(key uint64, p place) bool {
	if known, ok := s.places[key]; !ok || known != p {
		return false
	}
	delete(s.places, key)
	s.packs[p.pack].files--
	return true
}

// discard deletes a pack that is not written to and holds nothing. After a crash before it, the next start does.
func (s *Store) discard(n uint32) error {
	if p := s.packs[n]; p == nil || p.files > 0 || n == s.last && s.current != nil {
		return nil
	}
	delete(s.packs, n)
	for _, path := range []string{s.path(n) + indexSuffix, s.path(n)} {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// Forget gives up a file without a write: until its pack is deleted, a start finds it again.
func (s *Store) Forget(name digest.Digest) error {
	r, err := s.Open(name)
	if err != nil {
		return err
	}
	r.Close()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.leave(keyOf(name), r.place)
	return s.discard(r.place.pack)
}

// Erase removes a file, and gives its bytes back to the disk where the system can. One that is not there is no error.
func (s *Store) Erase(name digest.Digest) error {
	r, err := s.Open(name)
	if errors.Is(err, ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	r.Close()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.leave(keyOf(name), r.place) {
		return nil
	}
	if err := s.erase(r); err != nil {
		s.enter(keyOf(name), r.place)
		return err
	}
	return s.discard(r.place.pack)
}

// erase drops the index first. A crash after any step leaves the file wholly there or not at all: without the index
// the next start scans the pack.
func (s *Store) erase(r *Reader) error {
	path := s.path(r.place.pack)
	if err := os.Remove(path + indexSuffix); !errors.Is(err, fs.ErrNotExist) {
		if err := errors.Join(err, disk.SyncDir(s.dir)); err != nil {
			return err
		}
	}
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	if _, err = f.WriteAt([]byte{erased}, int64(r.place.at)); err == nil {
		_, at, size := r.Outer()
		err = disk.Punch(f, at, size)
	}
	return errors.Join(err, f.Close())
}
