package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/badger/v4"

	"motcua/directory/directorytest"
	"motcua/directory/server/tables"
	"motcua/replication/storage/badgerfiles"
)

// filledTables is a folder whose rows lie in a sorted file of Badger.
func filledTables(t *testing.T) (dir string, want map[string]string) {
	dir = t.TempDir()
	db := openDB(t, dir)
	m, shut := openMachine(t, db)
	noError(t, m.t.Update(func(b *tables.Batch, _ uint64) (uint64, error) {
		for i := range 60 {
			b.Set(fmt.Sprint("row/", i), bytes.Repeat([]byte{'s'}, 500))
		}
		return 1, nil
	}), m.t.Flush(1))
	want = seen(t, m)
	shut()
	noError(t, db.Close())
	return dir, want
}

// TestDamageWhileTheTablesAreInUse stops the server, and gets into no backup. Where other servers have tables these
// are given up; the only server keeps them if they can be mended.
func TestDamageWhileTheTablesAreInUse(t *testing.T) {
	whole, want := filledTables(t)
	flip := func(db *tables.DB) error {
		f, b := must(os.OpenFile(filepath.Join(db.Opts().Dir, "000001.sst"), os.O_RDWR, 0)), []byte{0}
		must(f.ReadAt(b, 10<<10))
		must(f.WriteAt([]byte{b[0] ^ 1}, 10<<10))
		return f.Close()
	}
	drop := func(db *tables.DB) error { // what merging a damaged table leaves: whole files with fewer rows
		return db.Update(func(txn *badger.Txn) error { return txn.Delete([]byte("s/row/1")) })
	}
	for i, c := range []struct {
		harm   func(*tables.DB) error
		within time.Duration // 0: a backup finds it
		others bool
		rows   int
	}{
		{flip, badgerfiles.PatrolEvery, false, len(want)}, {drop, time.Minute, false, 0},
		{flip, 0, true, 0}, {drop, 0, false, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			u := &unlocked{Dir: t.TempDir(), Log: quiet, key: testKey}
			directorytest.CopyFolder(t, u.path(tablesFolder), whole)
			harmed := openDB(t, u.path(tablesFolder))
			s, m, shut := openBoth(t, u.path(logFolder), harmed)
			noError(t, c.harm(harmed))
			if c.within > 0 {
				time.Sleep(c.within)
			} else if _, _, _, err := s.writeOut(); !errors.Is(err, badgerfiles.ErrDamaged) {
				t.Errorf("case %d: written out with %v", i, err)
			}
			synctest.Wait()
			if _, _, err := m.state(); !errors.Is(err, badgerfiles.ErrDamaged) {
				t.Errorf("case %d: the server goes on: %v", i, err)
			}
			shut()
			db := must(u.openTables(c.others))
			defer db.Close()
			if n := len(rows(t, db)); n != c.rows || exists(u.path(damagedFolder)) != (n == 0) {
				t.Errorf("case %d: it starts again with %d rows, want %d", i, n, c.rows)
			}
		})
	}
}
