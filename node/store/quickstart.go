package store

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"

	"motcua/crypto/disk"
)

// A start checks all tables, which takes seconds for each GiB. A large store that was closed in good order opens
// first and checks them meanwhile. After a crash, a failure or a failed start, all are checked first.
//
// Until that check has passed, a row of a damaged table may read as missing or older. So what cannot be taken back
// waits for it: an event on an older head would fork its chain, and a dump would carry the gap into the backup.

const (
	soundFile   = "sound"
	largeTables = 128 << 20 // bytes
)

// checkTables fails the store if a table is damaged. The next start mends it.
func (s *Store) checkTables() {
	s.inCheck.Store(true)
	defer s.inCheck.Store(false)
	switch err := s.files.Check(s.closing); {
	case errors.Is(err, ErrDamaged):
		s.failure.Set(err)
		s.unchecked = s.Err()
	case err != nil:
		s.options.Log.Warn("tables of the database not checked", "err", err)
	}
	select {
	case <-s.closing:
		s.unchecked = ErrClosed
	default:
	}
}

// awaitCheck waits for the check of a quick start, and tells why it has not passed.
func (s *Store) awaitCheck() error {
	s.checking.Wait()
	return s.unchecked
}

// binds tells whether a commit has something that is signed, numbered or sent to others.
func (l *layer) binds() bool {
	for k := range l.writes {
		switch table(k[0]) {
		case tEvent, tFork, tLogLeaf, tCounter, tSubmission, tParcel, tReceipt, tNotice:
			return true
		}
	}
	return false
}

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
