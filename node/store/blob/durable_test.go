package blob

import (
	"strings"
	"testing"

	"motcua/replication/storage/disk/disktest"
)

func TestKeepWaitsForTheDisk(t *testing.T) {
	for _, size := range []int{100, 2 << 20} {
		for _, needs := range []func(testing.TB, string, func() error){
			disktest.NeedsFileSync, disktest.NeedsFolderSync,
		} {
			dir := t.TempDir()
			f := folder(t, dir)
			needs(t, dir, func() error { return keep(t, f, named(1), strings.Repeat("a", size)) })
		}
	}
}
