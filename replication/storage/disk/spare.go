package disk

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// A small file that nobody else has, and that has no checksum, gets a spare beside it: its SHA-256 and its bytes.
const (
	spareSuffix   = ".spare"
	damagedSuffix = ".damaged"
)

func readSpare(path string) (content []byte, whole bool) {
	b, err := os.ReadFile(path + spareSuffix)
	if err != nil || len(b) < sha256.Size {
		return nil, false
	}
	return b[sha256.Size:], sha256.Sum256(b[sha256.Size:]) == [sha256.Size]byte(b)
}

// KeepSpare makes the spare of a file, unless it has a whole one. Call [DropSpare] before the file is changed.
func KeepSpare(path string) error {
	if _, whole := readSpare(path); whole {
		return nil
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	sum := sha256.Sum256(b)
	return WriteFile(path+spareSuffix, append(sum[:], b...))
}

// DropSpare durably removes the spare of a file, if it has one.
func DropSpare(path string) error {
	err := os.Remove(path + spareSuffix)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, SyncDir(filepath.Dir(path)))
}

// MendFromSpare puts back a file that differs from its whole spare, and keeps what it found under the suffix .damaged.
// A file that was removed, or may not be read, is left alone.
func MendFromSpare(path string) (mended bool, err error) {
	want, whole := readSpare(path)
	found, err := os.ReadFile(path)
	if !whole || errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) || bytes.Equal(found, want) {
		return false, nil
	}
	if err = WriteFile(path+damagedSuffix, found); err == nil {
		err = WriteFile(path, want)
	}
	return err == nil, err
}

// Garbled tells whether the mark of a format was found zeroed or with one byte changed. A digit in the place of
// another is no damage: it is another format.
func Garbled(found []byte, mark string) bool {
	if len(found) != len(mark) {
		return false
	}
	digit := func(c byte) bool { return '0' <= c && c <= '9' }
	changed := 0
	for i, c := range found {
		if c == mark[i] {
			continue
		}
		if digit(c) && digit(mark[i]) {
			return false
		}
		changed++
	}
	return changed == 1 || len(bytes.Trim(found, "\x00")) == 0
}
