package badgerfiles

import (
	"bytes"
	"fmt"
	"log/slog"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/badger/v4"
)

func TestCompactorsRunOnlyWhileThereIsWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := NewMerges(NewFailure("").Logger(slog.New(slog.DiscardHandler)))
		o := badger.DefaultOptions(t.TempDir()).WithMemTableSize(64 << 10).WithValueThreshold(8 << 10)
		db, err := badger.Open(o.WithNumCompactors(2).WithLogger(m))
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		m.Start(db)
		defer m.Close()
		want := func(when string, compactors int) {
			synctest.Wait()
			stacks := make([]byte, 1<<20)
			if n := bytes.Count(stacks[:runtime.Stack(stacks, true)], []byte(".runCompactor(")); n != compactors {
				t.Fatalf("%s: %d compactors run, want %d", when, n, compactors)
			}
		}
		for round := range 2 {
			want("at rest", 0)
			for i := range 150 { // nine tables
				key := fmt.Append(nil, round, i)
				if err := db.Update(func(t *badger.Txn) error { return t.Set(key, make([]byte, 4<<10)) }); err != nil {
					t.Fatal(err)
				}
			}
			want("after writes", 2)
			time.Sleep(3 * mergeLinger)
			if n := db.Levels()[0].NumTables; n >= o.NumLevelZeroTables {
				t.Fatalf("%d tables are not merged", n)
			}
		}
	})
}
