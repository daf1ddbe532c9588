package store

import (
	"cmp"
	"os"
	"path/filepath"

	"motcua/crypto/disk"
)

// A start checks all tables, which takes seconds for each GiB. A large store that was closed in good order leaves that
// to [Care.Patrol], as it does while it runs. After a crash, a failure or a failed start, all are checked first.

const (
	soundFile   = "sound"
	largeTables = 128 << 20 // bytes
)

// markSound notes that a large store was closed in good order. Without the note the next start is only slower.
func (s *Store) markSound() {
	files, _ := os.ReadDir(filepath.Join(s.dir, "db"))
	size := int64(0)
	for _, f := range files {
		if info, err := f.Info(); err == nil && filepath.Ext(f.Name()) == ".sst" {
			size += info.Size()
		}
	}
	if place, err := s.Place(); err == nil && size >= cmp.Or(s.options.large, largeTables) && s.Err() == nil {
		_ = disk.WriteFile(filepath.Join(s.dir, soundFile), []byte(place))
	}
}

// takeSound removes the note, and tells whether it was of this very folder: a copy may have been damaged on its way.
func takeSound(dir string) bool {
	path := filepath.Join(dir, soundFile)
	noted, err := os.ReadFile(path)
	if err != nil || os.Remove(path) != nil {
		return false
	}
	place, err := placeOf(dir)
	return err == nil && string(noted) == place
}
