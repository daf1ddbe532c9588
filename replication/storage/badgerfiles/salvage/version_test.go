package salvage

import (
	"os"
	"strings"
	"testing"
)

// TestTheFormatsAreThoseOfThisBadger fails when Badger's version changes. Then compare with the version before:
//
//   - memtable.go, value.go (safeRead, iterate, encodeEntry, logFile.open) and structs.go (header): package salvage
//     reads logs as they do;
//   - value.go (valueLog.open): only the newest value log is cut, and another is begun; one of 20 bytes is removed
//     (mender.valueLog);
//   - table/builder.go and table/table.go: blocks, index and checksums (MendTable, table.replace);
//   - manifest.go and key_registry.go: heads and records (MendManifest, MendRegistry);
//   - iterator.go (yieldItemValue): a value that cannot be read is returned as none, without an error
//     (badgerfiles.Unreadable);
//   - db.go (stopCompactions, startCompactions): neither takes an argument or needs a lock (badgerfiles.Merges);
//   - each call of Errorf and Warningf: which of them tell of a failed write (dbfiles: logger).
//
// Then run the tests of node/store and directory/server/tables, and write the version here.
func TestTheFormatsAreThoseOfThisBadger(t *testing.T) {
	const read = "github.com/dgraph-io/badger/v4 v4.9.6\n"
	mod, err := os.ReadFile("../../../../go.mod")
	if err != nil || !strings.Contains(string(mod), read) {
		t.Errorf("go.mod has another version of Badger than %q (%v): compare what the comment of this test lists", read, err)
	}
}
