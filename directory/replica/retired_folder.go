package replica

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/replication/storage/disk"
)

// retiredName is the folder of the retired rows. Each is a file, named by its digest. An empty file with wishMark and
// an office's code behind the digest says that this office lacks the row; no code stands for this node.
const (
	retiredName = "retired"
	wishMark    = ".wanted-"
)

const (
	unusedLife = 180 * 24 * time.Hour // drafts and copies of other offices' dossiers seldom last longer
	wishLife   = 30 * 24 * time.Hour
	maxOpened  = 1 << 20 // bytes of the rows that stay in memory
)

// retiredFolder holds the retired rows of a node. It is safe for concurrent use.
type retiredFolder struct {
	dir string

	mu         sync.Mutex
	opened     map[digest.Digest]directory.Procedure
	openedSize int
	files      []digest.Digest // of the catalogue, that rows name
	hasFiles   bool
}

// retiredFile is a row, or the wish for one.
type retiredFile struct {
	path   string
	id     digest.Digest
	isWish bool
	office directory.OfficeCode
}

// written is when the file was made, zero if it is not there.
func (f retiredFile) written() time.Time {
	info, err := os.Stat(f.path)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

func (rf *retiredFolder) fileOf(id digest.Digest) retiredFile {
	return retiredFile{path: filepath.Join(rf.dir, id.String()), id: id}
}

func (rf *retiredFolder) has(id digest.Digest) bool { return !rf.fileOf(id).written().IsZero() }

// read returns a row, nil if it is not here. It removes a damaged one, which is then fetched again.
func (rf *retiredFolder) read(id digest.Digest) []byte {
	path := rf.fileOf(id).path
	b, err := os.ReadFile(path)
	if err != nil {
		return nil
	}

	if digest.Of(b) != id {
		os.Remove(path) // if it stays, the next reader finds the same
		return nil
	}
	return b
}

// open decodes a row.
func (rf *retiredFolder) open(id digest.Digest) (row directory.Procedure, ok bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if row, ok = rf.opened[id]; ok {
		return row, true
	}

	b := rf.read(id)
	if b == nil || cbor.UnmarshalKept(b, &row) != nil {
		return directory.Procedure{}, false
	}

	if rf.opened == nil || rf.openedSize+len(b) > maxOpened {
		rf.opened, rf.openedSize = map[digest.Digest]directory.Procedure{}, 0
	}
	rf.opened[id] = row
	rf.openedSize += len(b)
	return row, true
}

// write stores rows durably. It writes all before it syncs any: a province that upgrades retires thousands at once.
func (rf *retiredFolder) write(rows ...[]byte) error {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if err := os.MkdirAll(rf.dir, 0o700); err != nil {
		return disk.Full(err)
	}

	const unfinished = ".new"
	paths := map[string]bool{}
	for _, b := range rows {
		path := rf.fileOf(digest.Of(b)).path
		if err := os.WriteFile(path+unfinished, b, 0o600); err != nil {
			return disk.Full(err)
		}
		paths[path] = true
		rf.files = append(rf.files, edition.FilesIn(b)...)
	}

	// A crash here leaves unfinished files, which the next attempt overwrites.
	for path := range paths {
		if err := syncFile(path + unfinished); err != nil {
			return disk.Full(err)
		}
	}
	for path := range paths {
		if err := os.Rename(path+unfinished, path); err != nil {
			return err
		}
		os.Remove(path + wishMark) // a wish that stays is for a row that is here, and expires
	}
	return errors.Join(disk.SyncDir(rf.dir), disk.SyncDir(filepath.Dir(rf.dir)))
}

func syncFile(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return errors.Join(disk.Sync(f), f.Close())
}

// want notes that an office lacks a row, and tells whether that was not known. A wish that is lost is made again.
func (rf *retiredFolder) want(id digest.Digest, office directory.OfficeCode) bool {
	path := rf.fileOf(id).path + wishMark + string(office)
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return false
	}
	return os.MkdirAll(rf.dir, 0o700) == nil && os.WriteFile(path, nil, 0o600) == nil
}

// list returns the rows and wishes, none if the folder cannot be read.
func (rf *retiredFolder) list() (all []retiredFile) {
	entries, _ := os.ReadDir(rf.dir)
	for _, entry := range entries {
		name, office, isWish := strings.Cut(entry.Name(), wishMark)
		if id, err := digest.Parse(name); err == nil {
			all = append(all, retiredFile{filepath.Join(rf.dir, entry.Name()), id, isWish, directory.OfficeCode(office)})
		}
	}
	return all
}

func (rf *retiredFolder) remove(f retiredFile) error {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	delete(rf.opened, f.id)
	rf.hasFiles = rf.hasFiles && f.isWish
	return os.Remove(f.path)
}

// namedFiles returns the files of the catalogue that the rows name. It reads the rows at its first call.
func (rf *retiredFolder) namedFiles() []digest.Digest {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !rf.hasFiles {
		rf.files, rf.hasFiles = nil, true
		for _, f := range rf.list() {
			if !f.isWish {
				rf.files = append(rf.files, edition.FilesIn(rf.read(f.id))...)
			}
		}
	}
	return rf.files
}
