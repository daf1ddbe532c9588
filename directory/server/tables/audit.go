package tables

import (
	"errors"
	"hash/crc32"
	"time"

	"github.com/dgraph-io/badger/v4"
)

// Badger takes a block that fails its checksum for one without rows. It tells nobody. When it merges that table the
// damage is gone together with the rows. So each transaction stores the sum of the checksums of all rows, and an audit
// adds them up again: soon after the start, every hour, and whenever the tables are sent or backed up.
const (
	firstAudit = time.Minute
	auditEvery = time.Hour
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// rowSum is what a row adds to the sum; a nil value is no row. The key is Badger's.
func rowSum(key, value []byte) uint64 {
	if value == nil {
		return 0
	}
	return 1<<32 | uint64(crc32.Update(crc32.Checksum(key, castagnoli), castagnoli, value))
}

// Audit reads all rows on disk. If they are not those that were written, the database fails. It gives up with
// ErrClosed when stop is closed.
func (db *DB) Audit(stop <-chan struct{}) error {
	return db.View(func(txn *badger.Txn) error {
		rest, err := readNumber(txn, sumKey)
		if err != nil {
			return err
		}
		it := txn.NewIterator(badger.IteratorOptions{Prefix: []byte(tablePrefix)})
		defer it.Close()
		value := []byte{}
		for it.Rewind(); it.Valid(); it.Next() {
			select {
			case <-stop:
				return ErrClosed
			default:
			}
			if value, err = db.value(it.Item(), value); err != nil {
				return err
			}
			rest -= rowSum(it.Item().Key(), value)
		}
		if rest != 0 {
			return db.damaged("rows are missing or have changed")
		}
		return nil
	})
}

// Audit checks that the rows on disk are those that were written.
func (t *Tables) Audit() error {
	t.auditing.RLock()
	defer t.auditing.RUnlock()
	v, err := t.pin()
	if err != nil {
		return err
	}
	defer v.base.give()
	// The sum may be lost with the rows that it counts. The place in the log lies beside it, and is known here.
	if stands, err := t.db.Applied(); err != nil || stands < v.base.index {
		return errors.Join(err, t.db.damaged("they have lost their place in the log"))
	}
	return t.db.Audit(t.closed)
}

// keepAuditing audits from time to time, until the tables are closed or have failed.
func (t *Tables) keepAuditing() {
	for wait := firstAudit; ; wait = auditEvery {
		select {
		case <-t.closed:
			return
		case <-time.After(wait):
		}
		if err := t.Audit(); err != nil && !errors.Is(err, ErrClosed) {
			t.fail(err)
			return
		}
	}
}

// patrol ends the use of the tables soon after a reader has met a damaged file, long before the next audit.
func (t *Tables) patrol() {
	if err := t.db.files.Patrol(t.closed, t.db.DB); err != nil {
		t.fail(t.db.damaged(err.Error()))
	}
}
