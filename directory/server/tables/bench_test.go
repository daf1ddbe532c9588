package tables

import (
	"errors"
	"fmt"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory/state"
)

// These benchmarks show what the memtable and the row cache save, which stand above Badger.

func benchKey(i int) string { return fmt.Sprintf("track/H32.22327-261124-%06d", i) }

// applyRows applies one entry that writes some rows of 300 bytes.
func applyRows(tab *Tables, from, n int) (index uint64, err error) {
	err = tab.Update(func(b *Batch, last uint64) (uint64, error) {
		for i := range n {
			b.Set(benchKey(from+i), make([]byte, 300))
		}
		index = last + 1
		return index, nil
	})
	return index, err
}

// BenchmarkApply applies entries of four rows. Without the memtable each is a synced transaction: see settings.
func BenchmarkApply(b *testing.B) {
	for _, way := range []string{"memtable", "badger"} {
		b.Run(way, func(b *testing.B) {
			tab, _, _ := openTables(b, openDB(b, b.TempDir()))
			for i := 0; b.Loop(); i++ {
				index, err := applyRows(tab, 4*i%200_000, 4)
				if way == "badger" {
					err = errors.Join(err, tab.Flush(index))
				}
				noError(b, err)
			}
		})
	}
}

// BenchmarkGet reads the 16,000 dossiers in progress among 200,000.
func BenchmarkGet(b *testing.B) {
	const rows, hot = 200_000, 16_000
	tab, _, _ := openTables(b, openDB(b, b.TempDir()))
	for from := 0; from < rows; from += 1000 {
		noError(b, tab.Flush(must(applyRows(tab, from, 1000))))
	}
	read := func(get func(v *view, key string) error) func(*testing.B) {
		return func(b *testing.B) {
			chance := testenv.Rand(0)
			for b.Loop() {
				key := benchKey(chance.IntN(hot) * (rows / hot))
				noError(b, tab.Read(func(r state.Reader, _ uint64) error { return get(r.(*view), key) }))
			}
		}
	}
	b.Run("cache", read(func(v *view, key string) error { _, err := v.Get(key); return err }))
	b.Run("badger", read(func(v *view, key string) error {
		item, err := v.base.txn.Get([]byte(tablePrefix + key))
		if err == nil {
			_, err = v.base.db.value(item, nil)
		}
		return err
	}))
}
