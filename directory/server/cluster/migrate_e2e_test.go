//go:build e2e

package cluster

import (
	"slices"
	"testing"

	"motcua/directory/datadir"
)

func TestACrashBehindAnyStepOfTheMigrationLosesNothing(t *testing.T) {
	dir, want := clearFolder(t)
	var f frozen
	u, err := Folder{Dir: dir}.unlock(nil, f.after(t, dir))
	noError(t, err)
	noError(t, u.lock.Close())
	if len(f.dirs) != 12 {
		t.Fatalf("steps: %v", f.step)
	}
	for i, left := range f.dirs {
		t.Run(f.step[i], func(t *testing.T) {
			if i < slices.Index(f.step, "marked") {
				noError(t, datadir.Prepare(left, datadir.ClearServer)) // the earlier version can still go on
			}
			migrated(t, left, want)
		})
	}
}
