package store

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

func TestAStoreOpensAfterAKillDuringItsCreation(t *testing.T) {
	for leftover, opens := range map[string]bool{"REWRITE-KEYREGISTRY": true, "00001.mem": false, "000001.sst": false} {
		dir := t.TempDir()
		if _, err := loadKey(dir, true); err != nil {
			t.Fatal(err)
		}

		// A key of a wrong size stops Badger where the kill did: after the manifest, and before the data keys.
		wrong := settings(dir, []byte("short"), Options{memtable: 8 << 20}).WithLogger(nil)
		if _, err := badger.Open(wrong); err == nil {
			t.Fatal("Badger has taken the key")
		}
		if _, err := os.Stat(filepath.Join(dir, "db", badger.ManifestFilename)); err != nil {
			t.Fatal(err)
		}
		for name, content := range map[string]string{"VERSION": version, "db/" + leftover: "x"} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}

		s, err := Open(dir, Options{})
		if err == nil {
			err = s.Close()
		}
		if (err == nil) != opens {
			t.Errorf("beside %s: error = %v, want to open: %t", leftover, err, opens)
		}
	}
}
