package tables

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"motcua/directory/directorytest"
)

var quiet = slog.New(slog.DiscardHandler)

// putRows writes short rows and one that goes to the value log, as the entry at an index.
func putRows(tab *Tables, index uint64) error {
	o := newBatch(nil)
	for i := range 30 {
		o.Set(fmt.Sprint("short/", index, i), bytes.Repeat([]byte{'s'}, 500))
	}
	o.Set(fmt.Sprint("long/", index), bytes.Repeat([]byte{'l'}, 33<<10))
	return errors.Join(tab.add(o, index), tab.Flush(index))
}

// filledTables is a folder with rows in every kind of file, as a power cut leaves them.
func filledTables(t *testing.T) (left string, want map[string]string) {
	dir := t.TempDir()
	for round := range uint64(2) {
		db := openDB(t, dir)
		tab, shut, _ := openTables(t, db)
		noError(t, putRows(tab, 2*round+1), putRows(tab, 2*round+2))
		left, want = t.TempDir(), rows(t, db)
		directorytest.CopyFolder(t, left, dir)
		shut()
		noError(t, db.Close())
	}
	for _, name := range []string{"00001.mem", "000002.vlog"} { // fewer zeros, for quick copies
		noError(t, os.Truncate(filepath.Join(left, BadgerFolder, name), 200<<10))
	}
	return left, want
}

// TestDamagedFilesOfTheTables: one changed bit costs nothing, and more is found at the start or by the first audit.
func TestDamagedFilesOfTheTables(t *testing.T) {
	whole, want := filledTables(t)
	for _, name := range []string{"00001.mem", "000001.vlog", "000002.vlog", "000001.sst", "MANIFEST", "KEYREGISTRY"} {
		for _, size := range []int{1, 8} {
			dir := t.TempDir()
			directorytest.CopyFolder(t, dir, whole)
			directorytest.Alter(t, filepath.Join(dir, BadgerFolder, name), func(b []byte) {
				for i := range size {
					b[min(100, len(b)/2)+i] ^= 0x10
				}
			})
			got, err := auditedRows(t, dir)
			if Suspect(dir) { // the server stops, and is started again
				got, err = auditedRows(t, dir)
			}
			if err != nil && size == 1 || err == nil && !maps.Equal(got, want) {
				t.Errorf("%d bytes of %s: %d rows of %d, %v", size, name, len(got), len(want), err)
			}
		}
	}
}

func auditedRows(t *testing.T, dir string) (map[string]string, error) {
	db, err := OpenDB(dir, testKey, quiet)
	if err != nil {
		return nil, err
	}
	defer db.Close()
	if err := db.Audit(nil); err != nil {
		return nil, err
	}
	return rows(t, db), nil
}
