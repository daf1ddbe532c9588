package office_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	ot "motcua/node/testkit/officetest"
)

// The office's day stays the same, so only the first sweep lists all files.
func TestFilesWithoutAnOwnerGoWithinHours(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, n := t.Context(), ot.NewProvince(t).Offices[xa]
		put := func() digest.Digest { return ot.MustOf(n.Blobs.Put(ctx, strings.NewReader("a scan"), 100)).Blob }
		sweepLater := func() {
			time.Sleep(2 * time.Hour)
			must(t, n.SweepHourly(ctx))
		}

		held, released := put(), put()
		for _, file := range []digest.Digest{held, released} {
			must(t, n.Store.Update(ctx, func(tx *store.Tx) error { return tx.HoldBlob(file, "draft") }))
		}
		sweepLater()

		neverHeld := put()
		must(t, n.Store.Update(ctx, func(tx *store.Tx) error { return tx.ReleaseBlob(released, "draft") }))
		sweepLater()
		justPut := put()
		must(t, n.SweepHourly(ctx))

		for name, c := range map[string]struct {
			file digest.Digest
			want bool
		}{
			"held": {held, true}, "just put": {justPut, true},
			"released": {released, false}, "never held": {neverHeld, false},
		} {
			if here := ot.MustOf(n.Blobs.Has(ctx, c.file)); here != c.want {
				t.Errorf("the file that was %s is here: %t, want %t", name, here, c.want)
			}
		}
	})
}
