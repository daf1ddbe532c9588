package tables

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"motcua/directory/state"
)

// Keys in Badger: the tables' own behind one letter, where they stand in the log, and the sum of their rowSums.
const (
	tablePrefix = "s/"
	appliedKey  = "c/applied"
	sumKey      = "c/sum"
)

// bulkSize is how many bytes of bulk rows go into a transaction: below the 15 % of a memtable that Badger allows.
const bulkSize = 1 << 20

// Steps is told of every durable write: tests look at what a crash behind it leaves.
type Steps func(step string)

// Done reports a step, unless s is nil.
func (s Steps) Done(step string) {
	if s != nil {
		s(step)
	}
}

// writeRows makes the newest versions of a memtable durable, and the rows on disk stand at its end. The base is the
// rows on disk before that.
func writeRows(b *base, m *memtable, after Steps) error {
	bulk, others := splitRows(m)
	for _, rows := range bulk {
		if err := commitRows(b, rows, b.index); err != nil {
			return err
		}
	}
	// A crash here leaves bulk rows without their head; the entry is applied again and writes the same.
	after.Done("bulk")
	return commitRows(b, others, m.last)
}

// splitRows parts the rows that mean nothing by themselves, in as many transactions as they take, from the others.
func splitRows(m *memtable) (bulk [][]*row, others []*row) {
	room := 0
	for r := m.head[0].Load(); r != nil; r = r.next[0].Load() {
		if !strings.HasPrefix(r.key, state.BulkPrefix) {
			others = append(others, r)
			continue
		}
		cost := len(r.key) + len(r.newest.Load().value) + rowCost
		if room -= cost; room < 0 {
			bulk, room = append(bulk, nil), bulkSize-cost
		}
		bulk[len(bulk)-1] = append(bulk[len(bulk)-1], r)
	}
	return bulk, others
}

// commitRows writes rows in one transaction with the place in the log that the tables then stand at.
func commitRows(b *base, rows []*row, stands uint64) error {
	return b.db.update(func(txn *badger.Txn) error {
		sum, err := readNumber(txn, sumKey)
		if err != nil {
			return err
		}
		for _, r := range rows {
			key, value := []byte(tablePrefix+r.key), r.newest.Load().value
			before, err := b.get(r.key)
			if err := errors.Join(err, writeRow(txn, key, value)); err != nil {
				return err
			}
			sum += rowSum(key, value) - rowSum(key, before)
		}
		return setStanding(txn, stands, sum)
	})
}

func writeRow(txn *badger.Txn, key, value []byte) error {
	if value == nil {
		return txn.Delete(key)
	}
	return txn.Set(key, value)
}

// fill writes the rows that each gives into an empty database, and only then where they stand.
func fill(db *DB, each func(func(key, value []byte) error) error, stands uint64, after Steps) error {
	batch, sum := db.NewWriteBatch(), uint64(0)
	defer batch.Cancel()
	err := each(func(key, value []byte) error {
		sum += rowSum(key, value)
		return batch.Set(key, value)
	})
	if err == nil {
		err = batch.Flush()
	}
	if err != nil {
		return err
	}
	after.Done("loaded")
	return db.update(func(txn *badger.Txn) error { return setStanding(txn, stands, sum) })
}

// Scan calls f with the rows on disk whose keys have a prefix, in order, until f fails.
func (db *DB) Scan(prefix string, f func(key string, value []byte) error) error {
	v := &view{base: newBase(db, 0, nil)}
	defer v.base.give()
	return v.Scan(prefix, f)
}

// each calls f with a copy of each row of the tables, under its key in Badger.
func (db *DB) each(f func(key, value []byte) error) error {
	return db.Scan("", func(key string, value []byte) error { return f([]byte(tablePrefix+key), value) })
}

// Applied returns where the rows stand in the log, 0 if they are new or a restore was cut off.
func (db *DB) Applied() (index uint64, err error) {
	err = db.View(func(txn *badger.Txn) (err error) {
		index, err = readNumber(txn, appliedKey)
		return err
	})
	return index, err
}

// readNumber returns one of this package's own rows, 0 if it is not there.
func readNumber(txn *badger.Txn, key string) (uint64, error) {
	item, err := txn.Get([]byte(key))
	if errors.Is(err, badger.ErrKeyNotFound) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	b, err := item.ValueCopy(nil)
	if err == nil && len(b) != 8 {
		err = fmt.Errorf("row %s has %d bytes", key, len(b))
	}
	if err != nil {
		return 0, err
	}
	return binary.BigEndian.Uint64(b), nil
}

func setStanding(txn *badger.Txn, index, sum uint64) error {
	return errors.Join(
		txn.Set([]byte(appliedKey), binary.BigEndian.AppendUint64(nil, index)),
		txn.Set([]byte(sumKey), binary.BigEndian.AppendUint64(nil, sum)),
	)
}

// isTableKey tells the tables' rows from this package's own.
func isTableKey(key []byte) bool { return bytes.HasPrefix(key, []byte(tablePrefix)) }
