package badgerfiles_test

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"motcua/replication/storage/badgerfiles"
)

// killedBeforeItsKey leaves a manifest, a registry without a data key, and a first log.
func killedBeforeItsKey(t *testing.T, log []byte) (dir string, o badger.Options) {
	dir = t.TempDir()
	o = badger.DefaultOptions(filepath.Join(dir, "db")).WithLogger(nil).
		WithEncryptionKey(make([]byte, 32)).WithIndexCacheSize(1 << 20).WithValueLogFileSize(1 << 20)
	db, err := badger.Open(o)
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(
		db.Close(),
		os.Remove(filepath.Join(o.Dir, "000001.vlog")),
		badger.WriteKeyRegistry(&badger.KeyRegistry{},
			badger.KeyRegistryOptions{Dir: o.Dir, EncryptionKey: o.EncryptionKey}),
		os.WriteFile(filepath.Join(o.Dir, "00001.mem"), log, 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}
	return dir, o
}

func TestAKillBeforeTheFirstKeyIsNoDamage(t *testing.T) {
	dir, o := killedBeforeItsKey(t, make([]byte, 4096))
	lost, err := badgerfiles.Mend(dir, o.EncryptionKey, slog.New(slog.DiscardHandler))
	if err != nil || len(lost) > 0 {
		t.Errorf("lost %v: %v", lost, err)
	}
	db, err := badger.Open(o)
	if err != nil {
		t.Fatal(err)
	}
	db.Close()
}

func TestAWrittenLogWithoutItsKeyIsDamage(t *testing.T) {
	dir, o := killedBeforeItsKey(t, append(make([]byte, 4096), "a row"...))
	if lost, _ := badgerfiles.Mend(dir, o.EncryptionKey, slog.New(slog.DiscardHandler)); len(lost) != 1 {
		t.Errorf("lost = %v, want the log", lost)
	}
}
