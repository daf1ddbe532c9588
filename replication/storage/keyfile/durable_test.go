package keyfile

import (
	"path/filepath"
	"testing"

	"motcua/replication/storage/disk/disktest"
)

func TestSaveWaitsForTheDisk(t *testing.T) {
	dir := t.TempDir()
	save := func() error { return Save(newIdentity(t), filepath.Join(dir, "identity.pem")) }
	disktest.NeedsFileSync(t, dir, save)
	disktest.NeedsFolderSync(t, dir, save)
}
