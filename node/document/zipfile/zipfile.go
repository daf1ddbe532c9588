// Package zipfile reads untrusted ZIP archives. It is pure.
package zipfile

import (
	"archive/zip"
	"bytes"
	"errors"
)

// The bounds of an archive's list. Each entry, and each folder in a name, takes memory before anything is unpacked.
const (
	maxEntries = 5000
	maxName    = 512 // bytes
)

// ErrTooLarge refuses an archive for its list of entries.
var ErrTooLarge = errors.New("the archive has too many entries, or a name that is too long")

// Open reads the list of entries, and unpacks none. The reader keeps b.
func Open(b []byte) (*zip.Reader, error) {
	if bytes.Count(b, []byte("PK\x01\x02")) > maxEntries { // the number that the archive states may be false
		return nil, ErrTooLarge
	}
	archive, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is written to a disk
		return nil, err
	}
	for _, f := range archive.File {
		if len(f.Name) > maxName {
			return nil, ErrTooLarge
		}
	}
	return archive, nil
}
