package tables

import (
	"errors"
	"path/filepath"
	"testing"

	"motcua/directory/directorytest"
	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/badgerfiles/badgertest"
)

// TestAFailedSyncOfTheTablesIsTheLast: the rows do not count as written, so the log keeps their entries.
func TestAFailedSyncOfTheTablesIsTheLast(t *testing.T) {
	for _, kind := range []string{".mem", ".vlog"} {
		dir, left := t.TempDir(), t.TempDir()
		tab, _, stopped := openTables(t, openDB(t, dir))
		noError(t, putRows(tab, 1))
		badgertest.BreakSync(t, filepath.Join(dir, BadgerFolder), kind)
		if err := putRows(tab, 2); !errors.Is(err, badgerfiles.ErrFailed) {
			t.Fatalf("%s: %v", kind, err)
		}
		if <-stopped; tab.onDisk != 1 {
			t.Errorf("%s: the rows count as written up to %d", kind, tab.onDisk)
		}
		directorytest.CopyFolder(t, left, dir)
		if got, err := auditedRows(t, left); err != nil || got["long/1"] == "" {
			t.Errorf("%s: started again it has %d rows: %v", kind, len(got), err)
		}
	}
}
