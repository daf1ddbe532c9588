package pilot

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/server"
	"motcua/replication/storage/disk"
)

// setOldImageAside makes room for a restore on a pilot whose directory is behind its own backup. It deletes nothing.
func (r *restore) setOldImageAside(ctx context.Context, allLost bool) error {
	m := r.m
	isAhead := func(f *find) bool { return server.IsOldImage(m.folder(directoryService), f.store.Server, f.backup) }
	if !slices.ContainsFunc(r.from.found, isAhead) {
		return nil
	}

	if err := m.open(ctx); err != nil {
		return err
	}
	defer m.close(ctx)
	if err := m.stopServices(ctx); err != nil {
		return err
	}
	if err := r.from.checkLost(ctx, allLost); err != nil {
		return err
	}

	aside := filepath.Join(m.root, "set-aside-"+time.Now().In(directory.Zone).Format("060102-150405"))
	if err := os.MkdirAll(aside, 0o700); err != nil {
		return err
	}
	for _, name := range []string{hostService, directoryService} { // after a crash, the directory leads here again
		if err := os.Rename(m.folder(name), filepath.Join(aside, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	m.std.Sayf("The old data are set aside in %s. Delete that folder once all is back.", aside)
	return errors.Join(disk.SyncDir(aside), disk.SyncDir(m.root))
}
