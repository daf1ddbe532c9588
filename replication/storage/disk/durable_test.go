package disk_test

import (
	"path/filepath"
	"testing"

	"motcua/replication/storage/disk"
	"motcua/replication/storage/disk/disktest"
)

func TestWriteFileWaitsForTheDisk(t *testing.T) {
	dir := t.TempDir()
	write := func() error { return disk.WriteFile(filepath.Join(dir, "file"), []byte("text")) }
	disktest.NeedsFileSync(t, dir, write)
	disktest.NeedsFolderSync(t, dir, write)
}
