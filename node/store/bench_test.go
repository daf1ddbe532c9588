package store

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"
)

// BenchmarkUpdate compares updates that share commits with updates that have one each, 64 writers in either case, and
// one writer alone.
func BenchmarkUpdate(b *testing.B) {
	b.Run("1-writer", func(b *testing.B) { benchmarkUpdate(b, 1, new(noLock)) })
	b.Run("64-writers-one-commit-each", func(b *testing.B) { benchmarkUpdate(b, 64, new(sync.Mutex)) })
	b.Run("64-writers-group-commit", func(b *testing.B) { benchmarkUpdate(b, 64, new(noLock)) })
}

type noLock struct{}

func (*noLock) Lock()   {}
func (*noLock) Unlock() {}

func benchmarkUpdate(b *testing.B, writers int, turn sync.Locker) {
	s, value := open(b, b.TempDir()), make([]byte, 1500)
	var next atomic.Int64
	var all sync.WaitGroup
	b.ResetTimer()
	for range writers {
		all.Go(func() {
			for n := next.Add(1); n <= int64(b.N); n = next.Add(1) {
				turn.Lock()
				err := s.Update(context.Background(), func(tx *Tx) error { return tx.Set(fmt.Sprint(n), value) })
				turn.Unlock()
				if err != nil {
					b.Error(err)
				}
			}
		})
	}
	all.Wait()
}

// BenchmarkWhereRecordsAre compares the value log, where signed records are, with the tables: 120 dossiers a day at
// the counter, with some ten acts each, one after the other, and the same as a burst.
func BenchmarkWhereRecordsAre(b *testing.B) {
	for _, where := range []struct {
		name      string
		threshold int64
	}{{"log", threshold}, {"tables", 64 << 10}} {
		b.Run(where.name+"-day", func(b *testing.B) { benchmarkActs(b, where.threshold, 1) })
		b.Run(where.name+"-burst", func(b *testing.B) { benchmarkActs(b, where.threshold, 64) })
	}
}

func benchmarkActs(b *testing.B, threshold int64, writers int) {
	o := quiet()
	o.threshold = threshold
	s, err := Open(b.TempDir(), o)
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	const acts = 1200
	day := 0
	for b.Loop() {
		day++
		var next atomic.Int64
		var all sync.WaitGroup
		for range writers {
			all.Go(func() {
				for n := next.Add(1); n <= acts; n = next.Add(1) {
					if err := oneOfTheDay(s, fmt.Sprint(day, " ", n), fmt.Sprint(day, " ", n/10)); err != nil {
						b.Error(err)
					}
				}
			})
		}
		all.Wait()
	}
	if err := s.Close(); err != nil {
		b.Fatal(err)
	}
	tables, _ := filepath.Glob(filepath.Join(s.dir, "db", "*.sst"))
	size := int64(0)
	for _, path := range tables {
		if info, err := os.Stat(path); err == nil {
			size += info.Size()
		}
	}
	b.ReportMetric(float64(size)/1e6/float64(day), "table-MB/op")
}

// oneOfTheDay writes what an act does: a signed record, the dossier's row, and entries of lists.
func oneOfTheDay(s *Store, act, dossier string) error {
	record := make([]byte, 3900)
	rand.Read(record)
	return s.Update(context.Background(), func(tx *Tx) error {
		for i := range 12 {
			if err := tx.Set(fmt.Sprint("list ", i, act), []byte{1}); err != nil {
				return err
			}
		}
		return errors.Join(tx.Set(act, record), tx.Set("row "+dossier, record[:900]))
	})
}

// BenchmarkRewrite reports the heap before a rewrite and at its peak, garbage included. Run it with -benchtime 1x.
func BenchmarkRewrite(b *testing.B) {
	for _, dossiers := range []int{2000, 20000} {
		b.Run(fmt.Sprint(dossiers, "-dossiers"), func(b *testing.B) {
			s := withDossiers(b, b.TempDir(), dossiers)
			defer debug.SetGCPercent(debug.SetGCPercent(100)) // as in a node
			runtime.GC()
			before := heapBytes()
			peak := before
			for b.Loop() {
				done := make(chan error, 1)
				go func() { done <- s.Rewrite(b.Context()) }()
				for ; len(done) == 0; time.Sleep(2 * time.Millisecond) {
					peak = max(peak, heapBytes())
				}
				if err := <-done; err != nil {
					b.Fatal(err)
				}
			}

			b.ReportMetric(float64(before>>20), "MiB-before")
			b.ReportMetric(float64(peak>>20), "MiB-peak")
			b.ReportMetric(float64(tableBytes(s.dir)>>20), "MiB-tables")
		})
	}
}

func heapBytes() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// withDossiers returns a store that was just opened, and has no tables to merge. It has 50 KB for each dossier: ten
// signed records, which lie side by side, and forty small rows.
func withDossiers(tb testing.TB, dir string, dossiers int) *Store {
	const atOnce = 50
	s := open(tb, dir)
	for from := 0; from < dossiers; from += atOnce {
		err := s.Update(tb.Context(), func(tx *Tx) (err error) {
			for n := from; n < from+atOnce; n++ {
				for i := range 10 {
					err = errors.Join(err, tx.Set(fmt.Sprintf("record %032d %d", n, i), make([]byte, 4200)))
				}
				for i := range 40 {
					err = errors.Join(err, tx.Set(fmt.Sprintf("row %d %032d", i, n), make([]byte, 160)))
				}
			}
			return err
		})
		if err != nil {
			tb.Fatal(err)
		}
	}

	isTooLarge := func(l badger.LevelInfo) bool { return l.Score >= 1 }
	for range 2 { // the first closing writes a last table
		for slices.ContainsFunc(engineOf(s).db.Levels(), isTooLarge) {
			time.Sleep(10 * time.Millisecond)
		}
		if err := s.Close(); err != nil {
			tb.Fatal(err)
		}
		s = open(tb, dir)
	}
	if err := s.awaitCheck(); err != nil {
		tb.Fatal(err)
	}
	return s
}
