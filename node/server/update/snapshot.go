package update

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"motcua/replication/storage/disk"
)

// dataFolders are what a snapshot brings back. Keys, settings and the backups of other offices stay as they are.
var dataFolders = []string{"store", "blobs", "spool", "relay", "replica", "backup"}

// roomToWork is what a copy leaves free, in bytes.
const roomToWork = 512 << 20

// isPaper tells the files that are never written again, which a copy shares by a hard link. The database's tables are
// not among them: Badger empties a table before it removes it.
func isPaper(name string) bool {
	ok, _ := path.Match("blobs/??/??/*", name)
	return ok
}

// walk visits what a copy holds: the data folders, and the files beside them.
func (f Folder) walk(visit func(name string, info fs.FileInfo) error) error {
	return fs.WalkDir(os.DirFS(string(f)), ".", func(name string, e fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = e.Info()
		}
		top, _, _ := strings.Cut(name, "/")
		isData := slices.Contains(dataFolders, top)
		switch {
		case errors.Is(err, fs.ErrNotExist), name == "store/ballast":
			return nil
		case err != nil:
			return err
		case e.IsDir() && name != "." && !isData:
			return fs.SkipDir
		case e.IsDir(), e.Type().IsRegular():
			return visit(name, info)
		case isData:
			return fmt.Errorf("%s is a link; a snapshot needs the data within the data folder", name)
		}
		return nil
	})
}

// roomForCopy fails where a copy would fill the disk.
func (f Folder) roomForCopy() error {
	need := uint64(roomToWork)
	err := f.walk(func(name string, info fs.FileInfo) error {
		if !isPaper(name) {
			need += uint64(info.Size())
		}
		return nil
	})
	if err == nil {
		err = disk.Room(string(f), need, nil)
	}
	if err != nil {
		return fmt.Errorf("a snapshot needs %d MiB: %w", need>>20, err)
	}
	return nil
}

// copyTo copies the data of a stopped node, durably.
func (f Folder) copyTo(dir string) error {
	if err := errors.Join(os.RemoveAll(dir), f.roomForCopy()); err != nil {
		return err
	}
	var made []string
	err := f.walk(func(name string, info fs.FileInfo) error {
		from, to := filepath.Join(string(f), name), filepath.Join(dir, name)
		if info.IsDir() {
			made = append(made, to)
			return os.Mkdir(to, 0o700)
		}
		if isPaper(name) && os.Link(from, to) == nil {
			return nil
		}
		in, err := os.Open(from)
		if err != nil {
			return err
		}
		defer in.Close()
		return writeFile(to, in, 0o600)
	})
	for i := 0; err == nil && i < len(made); i++ {
		err = disk.SyncDir(made[i])
	}
	return err
}

func writeFile(path string, in io.Reader, mode fs.FileMode) error {
	out, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, mode)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, disk.Sync(out), out.Close())
}

// putBack moves the data aside and the snapshot into their place. Called again after a crash, it does the rest.
func (f Folder) putBack(snapshot, aside string) error {
	if err := errors.Join(os.MkdirAll(aside, 0o700), disk.SyncDir(filepath.Dir(aside))); err != nil {
		return err
	}
	for _, name := range dataFolders {
		kept, live := filepath.Join(snapshot, name), filepath.Join(string(f), name)
		if _, err := os.Stat(kept); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err := move(live, filepath.Join(aside, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if err := move(kept, live); err != nil {
			return err
		}
	}
	return nil
}

func move(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return errors.Join(disk.SyncDir(filepath.Dir(to)), disk.SyncDir(filepath.Dir(from)))
}
