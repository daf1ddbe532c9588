package tables

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"pgregory.net/rapid"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/server/atrest"
	"motcua/directory/state"
)

var testKey = atrest.Key{1, 2, 3}

func openDB(t testing.TB, dir string) *DB {
	t.Helper()
	db, err := OpenDB(dir, testKey, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return db
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func noError(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// openTables returns tables that are closed with the test, or by shut, and the channel that tells why they stopped.
func openTables(t testing.TB, db *DB) (tab *Tables, shut func(), stopped <-chan error) {
	errs := make(chan error, 3) // of the writer, the audit and the patrol
	tab = must(New(db, func(err error) { errs <- err }))
	shut = sync.OnceFunc(tab.Close)
	t.Cleanup(shut)
	return tab, shut, errs
}

func writtenOut(t *testing.T) ([]byte, map[string]string) {
	db := openDB(t, t.TempDir())
	tab, _, _ := openTables(t, db)
	var b bytes.Buffer
	noError(t, putRows(tab, 3), tab.Read(func(r state.Reader, index uint64) error {
		_, err := WriteSnapshot(&b, r, index)
		return err
	}))
	return b.Bytes(), rows(t, db)
}

func rows(t testing.TB, db *DB) map[string]string {
	t.Helper()
	out := map[string]string{}
	if err := db.Scan("", func(k string, v []byte) error { out[k] = string(v); return nil }); err != nil {
		t.Fatal(err)
	}
	return out
}

// TestALogWithoutAByteDamagesNoTables: a process may be killed between the making of a file and its first byte.
func TestALogWithoutAByteDamagesNoTables(t *testing.T) {
	for _, name := range []string{"00099.mem", "000099.vlog"} {
		dir := t.TempDir()
		noError(t, openDB(t, dir).Close(), os.WriteFile(filepath.Join(dir, BadgerFolder, name), nil, 0o600))
		if db, err := OpenDB(dir, testKey, slog.New(slog.DiscardHandler)); err != nil {
			t.Errorf("with an empty %s: %v", name, err)
		} else if err := db.Close(); err != nil {
			t.Error(err)
		}
	}
}

// TestABatchIsAMap compares a batch with a plain map under random changes.
func TestABatchIsAMap(t *testing.T) {
	db := openDB(t, t.TempDir())
	err := db.Update(func(txn *badger.Txn) error {
		for i := range 20 {
			if err := txn.Set(fmt.Appendf(nil, "%sk/%02d", tablePrefix, i*2), []byte("under")); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	start := rows(t, db)
	testenv.Property(t, func(t *rapid.T) {
		v := &view{base: newBase(db, 0, newRowCache(0))}
		defer v.base.give()
		o, model := newBatch(v), maps.Clone(start)
		for range rapid.IntRange(0, 30).Draw(t, "changes") {
			key := fmt.Sprintf("k/%02d", rapid.IntRange(0, 45).Draw(t, "key"))
			if rapid.Bool().Draw(t, "delete") {
				o.Delete(key)
				delete(model, key)
			} else {
				v := rapid.StringN(0, 3, -1).Draw(t, "value")
				o.Set(key, []byte(v))
				model[key] = v
			}
		}
		var keys []string
		if err := o.Scan("k/", func(k string, v []byte) error {
			keys = append(keys, k)
			if model[k] != string(v) {
				t.Errorf("%s is %q, want %q", k, v, model[k])
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		if want := slices.Sorted(maps.Keys(model)); !slices.Equal(keys, want) {
			t.Errorf("keys %v, want %v", keys, want)
		}
		for i := range 46 {
			key := fmt.Sprintf("k/%02d", i)
			v, err := o.Get(key)
			if want, ok := model[key]; err != nil || ok != (v != nil) || want != string(v) {
				t.Errorf("get %s: %q, %v", key, v, err)
			}
		}
	})
}

func TestASnapshotIsRestoredWholeOrNotAtAll(t *testing.T) {
	b, want := writtenOut(t)
	db := openDB(t, t.TempDir())
	if err := db.Update(func(txn *badger.Txn) error {
		return txn.Set([]byte(tablePrefix+"old"),
			[]byte("row"))
	}); err != nil {
		t.Fatal(err)
	}
	stands := func() (n uint64) {
		n, err := db.Applied()
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	for _, cut := range []int{len(b) - 1, len(b) - 40, len(b) / 2} {
		if _, err := db.Restore(bytes.NewReader(b[:cut]), nil); err == nil || stands() != 0 {
			t.Errorf("cut after %d bytes: %v, tables stand at %d", cut, err, stands())
		}
	}
	altered := slices.Clone(b)
	altered[len(b)/2]++
	if _, err := db.Restore(bytes.NewReader(altered), nil); err == nil || stands() != 0 {
		t.Errorf("altered: %v, tables stand at %d", err, stands())
	}
	if at, err := db.Restore(bytes.NewReader(b), nil); err != nil || at != 3 || stands() != 3 ||
		!maps.Equal(rows(t, db), want) {
		t.Errorf("restored: %v, tables stand at %d", err, stands())
	}
	later := slices.Clone(b)
	later[len(SnapshotMagic)-2] = '2'
	if _, err := db.Restore(bytes.NewReader(later), nil); directory.CodeOf(err) != directory.Newer || stands() != 3 {
		t.Errorf("a snapshot of a later format: %v, tables stand at %d", err, stands())
	}
}

func FuzzReadSnapshot(f *testing.F) {
	f.Add([]byte(SnapshotMagic))
	whole, _ := hex.DecodeString(hex.EncodeToString([]byte(SnapshotMagic)) + "0000000000000003" + "00000000" +
		strings.Repeat("00", 32))
	f.Add(whole)
	f.Fuzz(func(t *testing.T, b []byte) {
		s, _, err := openSnapshot(bytes.NewReader(b))
		if err != nil {
			return
		}
		for s.err == nil {
			if key := s.sized(maxKey); len(key) == 0 {
				return
			}
			s.sized(maxValue)
		}
	})
}
