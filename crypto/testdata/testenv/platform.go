package testenv

import (
	"os"
	"runtime"
	"testing"

	"motcua/crypto/disk"
)

// HasModes tells whether the mode of a file says who may read it. On Windows an access list does.
const HasModes = runtime.GOOS != "windows"

// SocketDir is t.TempDir with a path that is short enough for sockets.
func SocketDir(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp(disk.ShortTempDir(), "mc")
	must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}
