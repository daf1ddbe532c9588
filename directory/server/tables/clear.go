package tables

import (
	"errors"
	"log/slog"
)

// OpenClear opens the unencrypted tables of a folder of format 1, and reads them through.
func OpenClear(dir string, log *slog.Logger) (*DB, error) {
	db, err := openBadger(dir, settings(dir).WithNumCompactors(0), log) // merging would hide damage
	if err != nil {
		return nil, err
	}
	err = errors.Join(db.VerifyChecksum(), db.each(func(_, _ []byte) error { return nil }), db.failure.Err())
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

// CopyTo copies all rows into an empty database, and audits the copy.
func (db *DB) CopyTo(to *DB, after Steps) error {
	index, err := db.Applied()
	if err != nil {
		return err
	}
	if err := fill(to, db.each, index, after); err != nil {
		return err
	}
	return to.Audit(nil)
}
