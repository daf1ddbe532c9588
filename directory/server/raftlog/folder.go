package raftlog

import (
	"errors"
	"io/fs"
	"path/filepath"
	"runtime"
)

// deniedFolderSync tells whether an error is only Windows' refusal to sync a folder. raft-wal tries that as the last
// step when it makes its list, first syncs a file, or deletes one. So the work is done: disk.SyncDir does no more.
func deniedFolderSync(err error, dir string) bool {
	failed, ok := errors.AsType[*fs.PathError](err)
	if !ok || runtime.GOOS != "windows" {
		return false
	}
	return failed.Op == "sync" && filepath.Clean(failed.Path) == filepath.Clean(dir)
}
