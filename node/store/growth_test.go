package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// growTo adds the rows from one number until before another. Ten people share each given name.
func growTo(t *testing.T, s *Store, from, to int) {
	const atOnce = 100
	for ; from < to; from += atOnce {
		update(t, s, func(tx *Tx) (err error) {
			for i := from; i < from+atOnce; i++ {
				err = errors.Join(err, tx.Rows().Put(Row{
					Chain: name(fmt.Sprint(i)), Kind: RowRoot, Code: fmt.Sprint("H32-261124-", i), Updated: int64(i),
					Applicant: fmt.Sprintf("Nguyễn Văn X%04d", i/10), Procedure: fmt.Sprint(i % 5),
				}))
			}
			return err
		})
	}
}

// allocated is how many bytes some work allocates: the least of three runs, for Badger allocates beside it. Each key
// that is read is copied, so it also bounds the keys.
func allocated(t *testing.T, work func() error) (least uint64) {
	for run := range 3 {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		if err := work(); err != nil {
			t.Fatal(err)
		}
		runtime.ReadMemStats(&after)
		if n := after.TotalAlloc - before.TotalAlloc; run == 0 || n < least {
			least = n
		}
	}
	return least
}

// With four times the dossiers, a page of a list or search takes the same, and a reading of all takes four times.
func TestWorkGrowsNoFasterThanTheData(t *testing.T) {
	const few, factor = 1000, 4
	s := open(t, quickDir(t))
	page := func(want int, read func(Rows) ([]Row, Cursor, error)) func() error {
		return func() error {
			return s.View(func(tx *Tx) error {
				rows, _, err := read(tx.Rows())
				if err == nil && len(rows) != want {
					err = fmt.Errorf("%d rows, want %d", len(rows), want)
				}
				return err
			})
		}
	}
	search := func(want int, words string) func() error {
		return page(want, func(rs Rows) ([]Row, Cursor, error) { return rs.Found(Search{Name: words}, "", 50) })
	}
	own := page(50, func(rs Rows) ([]Row, Cursor, error) { return rs.List(List{Names: []string{ListOwn}}, "", 50) })
	works := []struct {
		name   string
		growth uint64
		do     func() error
	}{
		{"a list", 1, own},
		{"a common name", 1, search(50, "nguyen van")},
		{"a rare name", 1, search(10, "nguyen van x0007")},
		{"a backup", factor, func() error { _, _, err := s.Dump(context.Background(), io.Discard, 0); return err }},
		{"a reading", factor, func() (err error) {
			for p, first := (Page{}), true; err == nil && (first || p.Next != ""); first = false {
				if p, err = s.Care().Page(p.Next); p.Bytes > 2*pageBytes {
					return fmt.Errorf("a page of %d bytes", p.Bytes)
				}
			}
			return err
		}},
	}
	growTo(t, s, 0, few)
	var small []uint64
	for _, w := range works {
		small = append(small, allocated(t, w.do))
	}
	growTo(t, s, few, factor*few)
	for i, w := range works {
		if large := allocated(t, w.do); large > small[i]*w.growth*3/2 {
			t.Errorf("%s: %d bytes with %d rows, %d with %d times as many", w.name, small[i], few, large, factor)
		}
	}
}

func TestTheCacheOfIndexesFollowsTheTables(t *testing.T) {
	s := open(t, quickDir(t))
	room := func() int64 {
		n, err := engineOf(s).db.CacheMaxCost(badger.IndexCache, -1)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	before := room()
	for size, want := range map[int64]int64{1 << 20: before, 1 << 30: 64 << 20, 8 << 30: 160 << 20} {
		table := filepath.Join(s.dir, "db", "999999.sst") // it has no bytes on the disk, and Badger does not know it
		err := errors.Join(os.WriteFile(table, nil, 0o600), os.Truncate(table, size), s.Care().Tend(t.Context()))
		if got := room(); err != nil || got != want {
			t.Errorf("tables of %d MiB: a cache of %d MiB, want %d: %v", size>>20, got>>20, want>>20, err)
		}
	}
}

// The memory of a merge goes by the size of the tables that it builds. Here a level is full at a few kilobytes.
func TestTablesDoNotGrowWithTheStore(t *testing.T) {
	o := settings(quickDir(t), make([]byte, keySize), Options{memtable: 1 << 20, threshold: threshold})
	o = o.WithBaseLevelSize(4 << 10).WithCompactL0OnClose(true).WithLogger(nil)
	db, err := badger.Open(o)
	if err != nil {
		t.Fatal(err)
	}
	rows := db.NewWriteBatch()
	for i := range uint64(2000) {
		err = errors.Join(err, rows.Set(tRow.key().number(i), make([]byte, 100)))
	}
	if err := errors.Join(err, rows.Flush(), db.Close()); err != nil {
		t.Fatal(err)
	}
	if db, err = badger.Open(o); err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if last := db.Levels()[o.MaxLevels-1]; last.IsBaseLevel || last.TargetFileSize != o.BaseTableSize {
		t.Errorf("want several levels, and tables of %d bytes in the last: %+v", o.BaseTableSize, last)
	}
}
