package main

import (
	"strings"
	"testing"

	"motcua/cmd/internal/doctor"
	"motcua/directory/health"
	"motcua/directory/server"
	"motcua/directory/server/s3"
	"motcua/node/backup"
)

func TestAMissingBackupDiskIsAnErrorInVietnameseToo(t *testing.T) {
	dir := t.TempDir()
	problem := s3.Folder(dir).Present().Error()
	s := directoryOf("dir-1", true, true, true)
	s.Stores = []server.StoreStatus{{Name: "s3:main", Folder: dir, Problem: problem}}
	store := findingOf(t, "guardian", doctor.Directory(s, checkedAt))
	if store.Grade != health.Wrong || !strings.Contains(store.In("vi").Do, "setup --backups "+dir) {
		t.Errorf("%+v", store)
	}

	daily := doctor.DirectoryBackup(health.Backup{Folder: dir, Problem: problem}, checkedAt)
	node := healthyNode()
	node.Backup = backup.Status{Problem: problem}
	office := findingOf(t, "backup", doctor.Node(node, checkedAt))
	for _, f := range []doctor.Finding{store, daily, office} {
		if said := f.In("vi").Words + f.In("vi").Do; !strings.Contains(said, "thay ổ khác") {
			t.Error(said)
		}
	}
}
