package store

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/replication/storage/disk"
)

// version is what the file VERSION says of data that this program has begun to migrate. No earlier program opens them.
const version = "motcua store 3\n"

// earlierVersions are those of release 0.1, and of 0.2 to 0.7.
var earlierVersions = []string{"motcua store 1\n", "motcua store 2\n"}

const versionFile = "VERSION"

// IsOfEarlierRelease tells whether an earlier release still opens the store in a folder.
func IsOfEarlierRelease(dir string) bool {
	b, err := os.ReadFile(filepath.Join(dir, versionFile))
	return err == nil && slices.Contains(earlierVersions, string(b))
}

// checkVersion tells whether the folder is new, and refuses one it cannot read.
func checkVersion(dir string) (fresh bool, err error) {
	b, err := os.ReadFile(filepath.Join(dir, versionFile))
	if errors.Is(err, os.ErrNotExist) {
		if _, err := os.Stat(filepath.Join(dir, "db")); err == nil {
			return false, fmt.Errorf("%s holds a database but no VERSION: restore the folder whole from the backup", dir)
		}
		return true, nil
	}
	if err != nil {
		return false, err
	}
	if slices.Contains(earlierVersions, string(b)) {
		return false, nil
	}
	if disk.Garbled(b, version) {
		return false, markVersion(dir)
	}
	if string(b) != version {
		return false, fmt.Errorf("%s is of format %q, this program reads %q: %w: "+
			"install the version that wrote it or a later one",
			dir, strings.TrimSpace(string(b[:min(len(b), 64)])), strings.TrimSpace(version), ErrNewer)
	}
	return false, nil
}

func markVersion(dir string) error {
	return disk.WriteFile(filepath.Join(dir, versionFile), []byte(version))
}

type migratingKey struct{}

// BeginMigration keeps earlier releases out of the folder. Updates in the context that it returns acknowledge nothing
// to anybody, so they wait for no standby.
func (s *Store) BeginMigration(ctx context.Context) (context.Context, error) {
	ctx = context.WithValue(ctx, migratingKey{}, true)
	if !IsOfEarlierRelease(s.dir) {
		return ctx, nil
	}
	return ctx, markVersion(s.dir)
}

// Migrated returns how many steps of the migration the rows have passed. The number is a row, so backups and standbys
// have it too.
func (s *Store) Migrated() (steps int, err error) {
	err = s.View(func(t *Tx) (err error) {
		steps, _, err = load[int](t, tMigrated.key())
		return err
	})
	return steps, err
}

// SetMigrated notes that number.
func (s *Store) SetMigrated(ctx context.Context, steps int) error {
	return s.UpdateEvenIfFull(ctx, func(t *Tx) error { return t.put(tMigrated.key(), steps) })
}
