package backupserver

import (
	"bytes"
	"testing"

	"motcua/crypto/digest"
	"motcua/replication/storage/disk/disktest"
)

func TestABackupWaitsForTheDisk(t *testing.T) {
	dir, b := t.TempDir(), []byte("sealed")
	f, err := openFolder(dir)
	if err != nil {
		t.Fatal(err)
	}
	fill := func() error { return f.fill(File{Name: digest.Of(b), Size: int64(len(b))}, 0, bytes.NewReader(b)) }
	disktest.NeedsFileSync(t, dir, fill)
	disktest.NeedsFolderSync(t, dir, fill)
}
