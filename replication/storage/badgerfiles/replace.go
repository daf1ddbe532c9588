package badgerfiles

import (
	"errors"
	"os"
	"path/filepath"

	"motcua/replication/storage/disk"
)

// A second database is made beside the first, and takes its place by one rename. From that rename on, the rest can be
// repeated until it is done.
const (
	makingFolder   = "next.tmp" // the second database, while it is written
	madeFolder     = "next"     // the same, whole: it is the database
	replacedFolder = "replaced" // the first database and its spares, until they are removed
)

// BeginReplacement returns an empty folder for a database that is to replace that of dir.
func BeginReplacement(dir string) (string, error) {
	making := filepath.Join(dir, makingFolder)
	if err := DropLeftovers(dir); err != nil {
		return "", err
	}
	return making, os.Mkdir(making, 0o700)
}

// Replace puts the second database in the place of the first. Both are closed. Call [DropLeftovers] afterwards.
func Replace(dir string) error {
	making := filepath.Join(dir, makingFolder)
	if err := errors.Join(disk.SyncDir(filepath.Join(making, "db")), disk.SyncDir(making)); err != nil {
		return err
	}
	if err := os.Rename(making, filepath.Join(dir, madeFolder)); err != nil {
		return err
	}
	return FinishReplacement(dir)
}

// FinishReplacement does what a crash has left of [Replace]. Call it before [Mend].
func FinishReplacement(dir string) error {
	next, replaced := filepath.Join(dir, madeFolder, "db"), filepath.Join(dir, replacedFolder)
	if _, err := os.Stat(next); errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err := errors.Join(disk.SyncDir(dir), os.MkdirAll(replaced, 0o700)); err != nil {
		return err
	}
	for _, name := range []string{headsFile, registryCopy, damagedFolder, "db"} {
		err := os.Rename(filepath.Join(dir, name), filepath.Join(replaced, name))
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	if err := disk.SyncDir(dir); err != nil { // no spare of the first may come back beside the second
		return err
	}
	if err := os.Rename(next, filepath.Join(dir, "db")); err != nil {
		return err
	}
	return errors.Join(disk.SyncDir(filepath.Dir(next)), disk.SyncDir(dir))
}

// DropLeftovers removes a database that was replaced, and one that was not finished.
func DropLeftovers(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, madeFolder, "db")); !errors.Is(err, os.ErrNotExist) {
		return err // the replacement is not done
	}
	var err error
	for _, name := range []string{makingFolder, madeFolder, replacedFolder} {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, name)))
	}
	return err
}
