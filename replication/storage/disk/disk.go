// Package disk provides durable files and locks for a data folder. It locks the folder for one process, writes a file
// whole or not at all, and tells how much space is free.
//
// Locks are advisory and end with the process. A durable write syncs both the file and its folder.
package disk

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
)

// The errors a caller tells apart.
var (
	ErrInUse = errors.New("folder is in use by another process")
	ErrFull  = errors.New("disk is full")
)

// Lock takes a folder for this process until the file is closed. It fails with ErrInUse when another has it.
func Lock(dir string) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(dir, "LOCK"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	taken, err := lock(f)
	if err == nil && taken {
		err = fmt.Errorf("%s: %w: stop the other one, or give this one its own folder", dir, ErrInUse)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// Room fails with ErrFull when fewer than reserve bytes are left on the disk of a folder. Free tells how many are; nil
// asks the operating system.
func Room(dir string, reserve uint64, free func(string) (uint64, error)) error {
	if free == nil {
		free = Free
	}
	n, err := free(dir)
	if err != nil {
		return err
	}
	if n < reserve {
		return fmt.Errorf("%s has %d MiB left, %d MiB are kept in reserve: %w: free some space and try again",
			dir, n>>20, reserve>>20, ErrFull)
	}
	return nil
}

// Full marks the errors of a full disk with ErrFull.
func Full(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) || fullOnWindows(err) {
		return fmt.Errorf("%w: free some space and try again: %w", ErrFull, err)
	}
	return err
}

// WriteFile makes a file of mode 0600, or replaces it, durably and whole or not at all.
func WriteFile(path string, b []byte) error {
	return WriteFrom(path, func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	})
}

// WriteFrom is [WriteFile] for what a function writes.
func WriteFrom(path string, write func(io.Writer) error) error {
	f, err := os.CreateTemp(filepath.Dir(path), ".new-*") // mode 0600
	if err != nil {
		return Full(err)
	}
	defer os.Remove(f.Name())
	if err := errors.Join(write(f), Sync(f), f.Close()); err != nil {
		return Full(err)
	}
	if err := replace(f.Name(), path); err != nil {
		return Full(err)
	}
	return SyncDir(filepath.Dir(path))
}

// Open is os.Open for a file that may be removed or renamed while it is read. After os.Open, Windows refuses both.
func Open(path string) (*os.File, error) { return openFile(path, os.O_RDONLY, 0) }

// OpenFile is to os.OpenFile what [Open] is to os.Open.
func OpenFile(path string, flag int, mode os.FileMode) (*os.File, error) {
	return openFile(path, flag, mode)
}

// SyncDir makes the names in a folder durable.
func SyncDir(dir string) error {
	if runtime.GOOS == "windows" { // it refuses to sync a folder that is open for reading
		return Synced(dir, nil)
	}
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(Sync(d), d.Close())
}

// OpenToOthers tells whether a mode lets others than the owner in. On Windows a mode says nothing about that: the
// access list of the data folder keeps them out.
func OpenToOthers(mode os.FileMode) bool { return runtime.GOOS != "windows" && mode.Perm()&0o077 != 0 }

// ShortTempDir is os.TempDir for a folder that will hold sockets. A socket's path has at most 103 bytes on macOS, and
// 107 on Linux. Where the temporary folder takes more than half of that, the result is /tmp.
func ShortTempDir() string {
	if dir := os.TempDir(); len(dir) <= 103/2 || runtime.GOOS == "windows" {
		return dir
	}
	return "/tmp"
}
