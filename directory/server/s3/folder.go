package s3

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"motcua/replication/storage/disk"
)

// Folder is a store on a mounted disk, named by its path. It has the methods of a [Bucket].
// It does nothing without its mark, so a disk that is not mounted never looks like an empty store.
type Folder string

const (
	markFile    = "motcua-store"
	partsFolder = ".parts" // objects that are being written
	// folderReserve is how many bytes of the disk are left to small objects, without which nothing can be deleted.
	folderReserve = 1 << 30
	smallObject   = 16 << 10 // bytes
	// An object that is named by a digest lies in a subfolder of its first digits, so that no folder grows large.
	digestDigits = 64
	shardDigits  = 2
)

// ErrUnmarked is the error of a folder that is missing, or was never made a store.
var ErrUnmarked = errors.New(
	"no store is there: is its disk mounted? For a replacement disk, repeat motcua guardian store, or setup --backups")

// Mark makes an existing folder a store.
func (f Folder) Mark() error {
	return disk.WriteFile(f.path(markFile), []byte("This folder holds the encrypted backups of a province.\n"))
}

// Present returns nil if the store is there.
func (f Folder) Present() error {
	_, err := os.Stat(f.path(markFile))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: %w", f, ErrUnmarked)
	}
	return err
}

// Disk returns where to ask for the free space, and how many bytes of that the store leaves free.
func (f Folder) Disk() (dir string, reserve uint64) { return string(f), folderReserve }

func (f Folder) path(key string) string {
	dir, name := path.Split(key)
	if len(name) == digestDigits {
		dir += name[:shardDigits]
	}
	return filepath.Join(string(f), dir, name)
}

// keyOf is the reverse of path.
func (f Folder) keyOf(file string) string {
	key, _ := filepath.Rel(string(f), file) // it is below the folder
	if name := filepath.Base(key); len(name) == digestDigits {
		key = filepath.Join(key, "..", "..", name)
	}
	return filepath.ToSlash(key)
}

// makeFolder is a durable [os.MkdirAll] inside the store.
// It never makes the store's own folder, which is missing when its disk has gone.
func (f Folder) makeFolder(dir string) error {
	if dir == f.path("") {
		return f.Present()
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	if err := f.makeFolder(filepath.Dir(dir)); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return cmp.Or(f.Present(), err)
	}
	return disk.SyncDir(filepath.Dir(dir))
}

func (f Folder) newPart(large bool) (*os.File, error) {
	if err := f.Present(); err != nil {
		return nil, err
	}
	if large {
		if err := disk.Room(string(f), folderReserve, nil); err != nil {
			return nil, err
		}
	}
	if err := f.makeFolder(f.path(partsFolder)); err != nil {
		return nil, err
	}
	return os.CreateTemp(f.path(partsFolder), "")
}

// Put stores an object, whole or not at all.
func (f Folder) Put(_ context.Context, key string, r io.Reader, size int64) error {
	part, err := f.newPart(size > smallObject)
	if err != nil {
		return err
	}
	defer os.Remove(part.Name())
	_, err = io.CopyN(part, r, size)
	if err := errors.Join(err, disk.Sync(part), part.Close()); err != nil {
		return disk.Full(err)
	}
	// A crash here leaves a part, which Tend deletes.
	file := f.path(key)
	if err := f.makeFolder(filepath.Dir(file)); err != nil {
		return err
	}
	if err := os.Rename(part.Name(), file); err != nil {
		return err
	}
	return disk.SyncDir(filepath.Dir(file))
}

// Get reads an object from an offset on.
func (f Folder) Get(_ context.Context, key string, from int64) (io.ReadCloser, error) {
	file, err := disk.Open(f.path(key))
	if err != nil {
		return nil, cmp.Or(f.Present(), err)
	}
	if _, err := file.Seek(from, io.SeekStart); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}

// Size returns the size of an object in bytes.
func (f Folder) Size(_ context.Context, key string) (int64, error) {
	info, err := os.Stat(f.path(key))
	if err != nil {
		return 0, cmp.Or(f.Present(), err)
	}
	return info.Size(), nil
}

// List is [Bucket.List] for a prefix that ends with a slash.
func (f Folder) List(ctx context.Context, prefix, after string, each func(key string, size int64) bool) error {
	first := f.path(after)
	err := filepath.WalkDir(f.path(prefix), func(file string, e fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return unlessMissing(err)
		case e.IsDir() && file < first && !strings.HasPrefix(first, file):
			return fs.SkipDir
		case e.IsDir() || file <= first:
			return ctx.Err()
		}
		info, err := e.Info()
		if err == nil && !each(f.keyOf(file), info.Size()) {
			return fs.SkipAll
		}
		return unlessMissing(err)
	})
	return cmp.Or(f.Present(), err)
}

func unlessMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Delete deletes an object, if there is one.
func (f Folder) Delete(_ context.Context, key string) error {
	if err := os.Remove(f.path(key)); err != nil {
		return cmp.Or(f.Present(), unlessMissing(err))
	}
	return disk.SyncDir(filepath.Dir(f.path(key)))
}

// Tend deletes the parts that crashes have left, and checks that the disk takes a large object.
func (f Folder) Tend() error {
	parts, _ := os.ReadDir(f.path(partsFolder)) // the trial below tells what is wrong
	for _, e := range parts {
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > time.Hour {
			os.Remove(f.path(partsFolder + "/" + e.Name()))
		}
	}
	part, err := f.newPart(true)
	if err != nil {
		return err
	}
	return errors.Join(part.Close(), os.Remove(part.Name()))
}
