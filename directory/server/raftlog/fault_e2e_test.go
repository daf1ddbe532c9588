//go:build e2e

package raftlog

import (
	"errors"
	"testing"

	"motcua/directory/directorytest"
)

// TestTheLogGoesOnWhereItsEndWasBeingDropped: before that is done its last file is closed, with an index alone, and
// the power may go then.
func TestTheLogGoesOnWhereItsEndWasBeingDropped(t *testing.T) {
	const n = 4
	for what, tear := range tears() {
		dir := batches(t, segmentSize, n)
		w, shut, err := openLog(dir, segmentSize)
		if err == nil {
			err = errors.Join(w.DeleteRange(3*n-1, 3*n), shut())
		}
		if err != nil {
			t.Fatal(err)
		}
		unlist(t, dir, 1)
		path := files(t, dir)[0]
		at := ends(t, path)
		directorytest.Alter(t, path, func(b []byte) { tear(b, at[n-1]+frameHead, at[n]+frameHead) })
		goesOn(t, what, dir, segmentSize, 3*n)
		goesOn(t, what, dir, segmentSize, 3*n+1)
	}
}
