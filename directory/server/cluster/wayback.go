package cluster

import (
	"errors"
	"fmt"
	"io"
	"os"

	"motcua/directory/state"
	"motcua/replication/storage/disk"
)

// WayBackFile is the backup of a lone server's tables from before its last upgrade, in its folder. Nobody holds the
// level of such a server back, so its earlier program never opens the tables again.
const WayBackFile = "before-upgrade.backup"

// keepWayBack writes that file, before the server takes part.
func (c *Cluster) keepWayBack() error {
	isLone := len(c.roster.servers()) == 1 && !c.roster.founding().IsZero()
	if !isLone || c.Level() >= c.cfg.Level || len(c.cfg.Genesis.Recovery) == 0 {
		return nil
	}

	c.log.Info("the tables are backed up before their upgrade", "file", c.folder.path(WayBackFile))
	err := disk.WriteFrom(c.folder.path(WayBackFile), func(w io.Writer) error {
		return c.Backup(nil, func(int64) {}, w)
	})
	if err != nil {
		return fmt.Errorf("back up the tables before their upgrade: %w", err)
	}
	return nil
}

// SetAside moves the log, the tables and the memory of a stopped server into a folder.
func (f Folder) SetAside(aside string) error {
	lock, err := disk.Lock(f.Dir)
	if err != nil {
		return err
	}
	defer lock.Close()

	to := Folder{Dir: aside}
	if err := os.MkdirAll(aside, 0o700); err != nil {
		return err
	}
	for _, name := range []string{logFolder, tablesFolder, witnessFile} {
		if err := os.Rename(f.path(name), to.path(name)); err != nil && exists(f.path(name)) {
			return err
		}
	}
	return errors.Join(disk.SyncDir(aside), disk.SyncDir(f.Dir))
}

// Level is the upgrade level of a stopped server's tables.
func (f Folder) Level() (level uint32, _ error) {
	o, err := openOffline(f)
	if err != nil {
		return 0, err
	}

	err = o.m.view(func(r state.Reader, _ uint64) (err error) {
		level, err = state.Level(r)
		return err
	})
	return level, errors.Join(err, o.closeFiles())
}
