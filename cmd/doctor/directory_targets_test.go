package doctor

import (
	"strings"
	"testing"

	"motcua/directory/bucket"
	"motcua/directory/health"
	"motcua/directory/server"
	"motcua/node/guardian"
)

func TestAMissingBackupDiskIsAnErrorInVietnameseToo(t *testing.T) {
	dir := t.TempDir()
	problem := bucket.Folder(dir).Present().Error()
	store := storeDown(server.StoreStatus{Name: "s3:main", Folder: dir, Problem: problem})
	if store.Grade != Wrong || !strings.Contains(store.In("vi").Do, "setup --backups "+dir) {
		t.Errorf("%+v", store)
	}

	daily := DirectoryBackup(health.Backup{Folder: dir, Problem: problem}, now)
	office := backup(guardian.Status{Problem: problem}, now)
	for _, f := range []Finding{store, daily, office} {
		if said := f.In("vi").Words + f.In("vi").Do; !strings.Contains(said, "thay ổ khác") {
			t.Error(said)
		}
	}
}
