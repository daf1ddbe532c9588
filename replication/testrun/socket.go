package testrun

import (
	"os"
	"testing"

	"motcua/replication/storage/disk"
)

// SocketDir is t.TempDir with a path that is short enough for sockets.
func SocketDir(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp(disk.ShortTempDir(), "mc")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}
