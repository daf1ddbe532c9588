package store

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
)

// A start checks all tables, which takes a second or more for each GiB. A large store opens first and checks them
// meanwhile, also after a crash: Badger syncs a table before its manifest names it, so a crash tears none. After a
// failure, or a crash during that check, all are checked first. Only then can they be mended.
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
	switch err := engineOf(s).files.Check(s.closing); {
	case errors.Is(err, ErrDamaged):
		engineOf(s).failure.Set(err)
		s.unchecked = s.Err()
	case err != nil:
		s.options.Log.Warn("tables of the database not checked", "err", err)
	}
	select {
	case <-s.closing:
		s.unchecked = ErrClosed
	default:
		s.markSound()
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

// markSound notes that a large store knows of no damage. Without the note the next start is only slower, so it is
// not synced. A note that outlives a failure costs one more start, whose check finds the damage again.
func (s *Store) markSound() {
	place, err := s.Place()
	if err == nil && tableBytes(s.dir) >= cmp.Or(s.options.large, largeTables) && s.Err() == nil {
		_ = os.WriteFile(filepath.Join(s.dir, soundFile), []byte(place), 0o600)
	}
}

// hasOpenLog tells whether a folder has the log of a memtable. Badger removes those when it closes.
func hasOpenLog(dir string) bool {
	files, _ := os.ReadDir(filepath.Join(dir, "db")) // a new folder has none
	return slices.ContainsFunc(files, func(f os.DirEntry) bool { return filepath.Ext(f.Name()) == ".mem" })
}

// Crashed tells whether the run before this one has ended without closing the store.
func (c Care) Crashed() bool { return c.s.crashed }

// dropSound removes the note, and tells whether it was there.
func dropSound(dir string) bool { return os.Remove(filepath.Join(dir, soundFile)) == nil }

// takeSound removes the note, and tells whether it was of this very folder: a copy may have been damaged on its way.
func takeSound(dir string) bool {
	noted, err := os.ReadFile(filepath.Join(dir, soundFile))
	if err != nil || !dropSound(dir) {
		return false
	}
	place, err := placeOf(dir)
	return err == nil && string(noted) == place
}
