package tables

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"motcua/directory/server/atrest"
	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/disk"
)

// Names in the folder of the tables.
const (
	BadgerFolder = "db"
	suspectFile  = "suspect" // is there once damage was found while the tables were in use
)

// DB is the Badger that holds the tables. The first failed write or damaged row ends its use.
type DB struct {
	*badger.DB
	dir     string
	failure *badgerfiles.Failure
	files   badgerfiles.Tables
	merges  *badgerfiles.Merges
}

// OpenDB opens the database of the tables. Single changed bytes are set right first; worse damage is an error.
func OpenDB(dir string, key atrest.Key, log *slog.Logger) (*DB, error) {
	lost, err := badgerfiles.Mend(dir, key.Tables(), log)
	if err == nil && len(lost) > 0 {
		err = fmt.Errorf("%s: %w: %s", lost[0].File, badgerfiles.ErrDamaged, lost[0].Detail)
	}
	if err != nil {
		return nil, fmt.Errorf("open tables in %s: %w", dir, err)
	}
	db, err := openBadger(dir, settings(filepath.Join(dir, BadgerFolder)).WithEncryptionKey(key.Tables()), log)
	if err != nil {
		return nil, err
	}
	db.files = badgerfiles.Tables{Dir: dir, Secret: key.Tables(), Log: log}
	if err := errors.Join(db.clearSuspicion(key, log), disk.SyncDir(dir)); err != nil {
		return nil, errors.Join(fmt.Errorf("open tables in %s: %w", dir, err), db.Close())
	}
	return db, nil
}

// settings are those of the database in a folder.
//
// SyncWrites is on although the log could replay what is lost. Badger without it may, after a power cut, keep a later
// memtable and lose the tail of an earlier one: tables with a hole that stand, by their own account, at the end.
func settings(dir string) badger.Options {
	b := badger.DefaultOptions(dir).WithSyncWrites(true).WithDetectConflicts(false).WithMetricsEnabled(false)
	b = b.WithMemTableSize(8 << 20).WithNumMemtables(2).WithNumCompactors(2)
	// Pieces of editions are overwritten again and again: kept out of the value log, compaction takes the old ones.
	b = b.WithValueThreshold(32 << 10).WithValueLogFileSize(16 << 20)
	b = b.WithVerifyValueChecksum(true).WithChecksumVerificationMode(options.OnBlockRead)
	// All indexes must fit their cache: one that does not is decrypted whole for each row that is looked up.
	return b.WithBlockCacheSize(8 << 20).WithIndexCacheSize(128 << 20).WithCompression(options.None)
}

func openBadger(dir string, b badger.Options, log *slog.Logger) (db *DB, err error) {
	// A process may have been killed between making a log and giving it its size, which the first attempt does.
	for range 2 {
		db = &DB{dir: dir, failure: badgerfiles.NewFailure(dir)}
		db.merges = badgerfiles.NewMerges(db.failure.Logger(log))
		if db.DB, err = badger.Open(b.WithLogger(db.merges)); err == nil {
			db.merges.Start(db.DB)
			return db, nil
		}
		if strings.Contains(err.Error(), "Another process is using this Badger database") {
			err = ErrBusy
		}
	}
	return nil, fmt.Errorf("open tables in %s: %w", dir, err)
}

// Close closes the database.
func (db *DB) Close() error {
	db.merges.Close()
	return db.DB.Close()
}

// update is one durable transaction. It fails also where Badger only logs that a sync has failed.
func (db *DB) update(f func(txn *badger.Txn) error) error {
	if err := db.failure.Err(); err != nil {
		return err
	}
	if err := db.Update(f); err != nil {
		db.failure.Set(disk.Full(err))
	}
	return db.failure.Err()
}

// value appends the value of a row to b[:0].
func (db *DB) value(item *badger.Item, b []byte) ([]byte, error) {
	b, err := item.ValueCopy(b)
	if err == nil && badgerfiles.Unreadable(item, b) {
		return nil, db.damaged("a row cannot be read")
	}
	return b, err
}

// damaged ends the use of the database, and leaves word for the next start.
func (db *DB) damaged(what string) error {
	err := fmt.Errorf("the tables are %w: %s", badgerfiles.ErrDamaged, what)
	db.failure.Set(errors.Join(err, disk.WriteFile(filepath.Join(db.dir, suspectFile), nil)))
	return err
}

// clearSuspicion mends the older value logs, too, of tables that were found damaged, and audits them.
func (db *DB) clearSuspicion(key atrest.Key, log *slog.Logger) error {
	if !Suspect(db.dir) {
		return nil
	}
	if err := badgerfiles.Check(context.Background(), db.dir, key.Tables(), log, db.failure); err != nil {
		return err
	}
	if err := db.Audit(nil); err != nil {
		return err
	}
	return os.Remove(filepath.Join(db.dir, suspectFile))
}

// Err returns the failed write or the damage that ended the use of the database, nil if there was none.
func (db *DB) Err() error { return db.failure.Err() }

// Suspect tells whether damage was found in the tables of a folder while they were in use.
func Suspect(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, suspectFile))
	return !errors.Is(err, fs.ErrNotExist)
}
