// Package disktest tests durability: it lets a test check that a write is synced before it is acknowledged.
package disktest

import (
	"errors"
	"os"
	"syscall"
	"testing"

	"motcua/replication/storage/disk"
)

// NeedsFileSync fails the test unless write fails while no file below dir can be synced.
func NeedsFileSync(t testing.TB, dir string, write func() error) {
	t.Helper()
	if err := withoutSync(dir, false, write); !errors.Is(err, syscall.EIO) {
		t.Errorf("no file could be synced, and the write returned %v", err)
	}
}

// NeedsFolderSync fails the test unless write fails while neither dir nor a folder below it can be synced.
func NeedsFolderSync(t testing.TB, dir string, write func() error) {
	t.Helper()
	if err := withoutSync(dir, true, write); !errors.Is(err, syscall.EIO) {
		t.Errorf("no folder could be synced, and the write returned %v", err)
	}
}

func withoutSync(dir string, ofFolders bool, write func() error) error {
	defer disk.Watch(dir, func(path string, err error) error {
		if info, missing := os.Stat(path); (missing == nil && info.IsDir()) == ofFolders {
			return syscall.EIO
		}
		return err
	})()
	return write()
}
