package badgertest

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"motcua/replication/storage/badgerfiles/salvage"
)

// Remains is all that somebody with the secret can read in the databases below a folder: every version of every row,
// deleted or not, and every entry of every log. The databases must be closed. It works on copies.
func Remains(t testing.TB, dir string, secret []byte) []byte {
	t.Helper()
	var all bytes.Buffer
	found := false
	must(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.Name() == badger.ManifestFilename {
			db := t.TempDir()
			must(t, os.CopyFS(db, withoutLock{os.DirFS(filepath.Dir(path))}))
			readLogs(t, db, secret, &all)
			readTables(t, db, secret, &all)
			must(t, os.RemoveAll(db))
			found = true
		}
		return err
	}))
	if !found {
		t.Fatalf("no database below %s", dir)
	}
	return all.Bytes()
}

// withoutLock hides the lock of a database, which Windows lets nobody read while the database is open.
type withoutLock struct{ fs.FS }

func (w withoutLock) ReadDir(name string) ([]fs.DirEntry, error) {
	all, err := fs.ReadDir(w.FS, name)
	return slices.DeleteFunc(all, func(e fs.DirEntry) bool { return e.Name() == "LOCK" }), err
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readLogs(t testing.TB, db string, secret []byte, to *bytes.Buffer) {
	keys, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{ReadOnly: true, Dir: db, EncryptionKey: secret})
	must(t, err)
	files, err := os.ReadDir(db)
	must(t, err)
	for _, f := range files {
		if !strings.HasSuffix(f.Name(), ".vlog") && !strings.HasSuffix(f.Name(), ".mem") {
			continue
		}
		b, err := os.ReadFile(filepath.Join(db, f.Name()))
		must(t, err)
		key, err := keys.DataKey(salvage.KeyNumber(b[:salvage.HeadSize]))
		must(t, err)
		log, err := salvage.OpenLog(bytes.NewReader(b), int64(len(b)), key.Data)
		must(t, err)
		_, err = log.Walk(func(e salvage.Entry) error {
			to.Write(e.Key)
			to.Write(e.Value)
			return nil
		}, func(salvage.Hole) error { return nil })
		must(t, err)
	}
}

func readTables(t testing.TB, db string, secret []byte, to *bytes.Buffer) {
	o := badger.DefaultOptions(db).WithEncryptionKey(secret).WithLogger(nil).WithNumCompactors(0)
	o = o.WithMemTableSize(8 << 20).WithValueThreshold(1 << 10).WithBlockCacheSize(1 << 20).WithIndexCacheSize(1 << 20)
	d, err := badger.Open(o.WithValueLogFileSize(1 << 20))
	must(t, err)
	defer d.Close()
	must(t, d.View(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{AllVersions: true})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			v, err := it.Item().ValueCopy(nil)
			must(t, err)
			to.Write(it.Item().Key())
			to.Write(v)
		}
		return nil
	}))
}
