package server

import (
	"os"
	"path/filepath"

	"motcua/crypto/digest"
	"motcua/directory/datadir"
	"motcua/directory/server/s3"
)

// A lone server notes each backup before it adds it to a store. So a later one in the store shows that its data folder
// is an old disk image, however far its log has grown since.

func lastBackupFile(dir, store string) datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(dir, "store-"+digest.Of([]byte(store)).Short()+".last"), Required: true}
}

// IsOldImage tells whether a lone server's data folder has forgotten the newest backup in the store at an address.
func IsOldImage(dir, store string, newest s3.Backup) bool {
	var last s3.Backup
	if lastBackupFile(dir, store).Load(&last) != nil {
		return false
	}
	return newest.Epoch == last.Epoch && newest.Index > last.Index
}

// forgetLastBackup deletes the note while other servers add backups too.
func (w *storeWatch) forgetLastBackup(store string) error {
	if len(w.policy.serverAddrs()) <= 1 {
		return nil
	}
	return os.RemoveAll(lastBackupFile(w.policy.dir, store).Path)
}

// noteBackup comes before the backup is added. A crash leaves the note ahead of the store, which raises no alarm.
func (w *storeWatch) noteBackup(v s3.Backup, from s3.Origin) error {
	if len(from.Servers) > 1 {
		return nil
	}
	return lastBackupFile(w.policy.dir, from.Store).Save(v)
}
