package server

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"

	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/disk"
)

// Keys and enrolment have spares. Neither is in a backup, and most changed bytes of a key give another valid key: the
// node would sign acts that nobody can verify.

// mendFromSpares puts back what is damaged. Status and doctor then tell of it as of a mended file of the database.
func mendFromSpares(dir string) error {
	for _, name := range []string{identityFile, enrolmentFile} {
		mended, err := disk.MendFromSpare(filepath.Join(dir, name))
		if mended {
			err = badgerfiles.NoteSetRight(filepath.Join(dir, storeFolder), name)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // there may be no store yet
			return fmt.Errorf("open node %s: mend %s from its spare: %w", dir, name, err)
		}
	}
	return nil
}

// keepSpares only warns where it fails: a node starts on a full disk.
func keepSpares(dir string, log *slog.Logger) {
	for _, name := range []string{identityFile, enrolmentFile} {
		if err := disk.KeepSpare(filepath.Join(dir, name)); err != nil {
			log.Warn("keys or enrolment have no spare", "err", err)
		}
	}
}
