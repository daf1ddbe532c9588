package formfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/replication/storage/disk"
)

// ErrNotHere means that a file has not reached this office yet.
var ErrNotHere = errors.New("the form's file has not reached this office yet")

// Folder is the path of a node's files. Nothing of them is held in memory.
type Folder string

// Of returns the folder beside an office's store. A blank office has neither.
func Of(s *store.Store) Folder {
	if s == nil {
		return ""
	}
	return Folder(filepath.Join(s.Dir(), "..", "formfiles"))
}

func (f Folder) path(id digest.Digest) string { return filepath.Join(string(f), id.String()) }

// Has tells whether a file is here, without reading it.
func (f Folder) Has(id digest.Digest) bool {
	_, err := os.Stat(f.path(id))
	return err == nil
}

// Read returns a file, or ErrNotHere. It removes a damaged one, which is then fetched again.
func (f Folder) Read(id digest.Digest) ([]byte, error) {
	b, err := os.ReadFile(f.path(id))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, ErrNotHere
	case err != nil:
		return nil, err
	case digest.Of(b) != id:
		return nil, errors.Join(ErrNotHere, os.Remove(f.path(id)))
	}
	return b, nil
}

// Put stores a file under its digest, whole or not at all.
func (f Folder) Put(file []byte) error {
	if err := os.MkdirAll(string(f), 0o700); err != nil {
		return disk.Full(err)
	}
	return disk.WriteFile(f.path(digest.Of(file)), file)
}
