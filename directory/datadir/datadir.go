// Package datadir manages the small files of a data folder. [JSONFile] loads and saves settings. [Prepare] marks the
// folder with the version of its format, so that a program that is too old stops at the mark.
package datadir

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/replication/storage/disk"
)

// versionFile marks the format of a folder.
const versionFile = "VERSION"

// The formats of a directory server's folder.
const (
	ClearServer = "motcua directory server 1" // tables and log in clear
	Server      = "motcua directory server 2"
)

// Prepare makes a folder of a kind and format, or checks that it is of that or of an earlier one, which the caller
// migrates. A folder of another format is an error with the code Newer.
func Prepare(dir, format string, earlier ...string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("data folder: %w", err)
	}
	path := filepath.Join(dir, versionFile)
	b, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) || disk.Garbled(b, format+"\n") {
		return Mark(dir, format)
	}
	if err != nil {
		return fmt.Errorf("data folder %s: %w", dir, err)
	}
	if have := strings.TrimSpace(string(b[:min(len(b), 64)])); have != format && !slices.Contains(earlier, have) {
		return directory.Errorf("open data folder", directory.Newer,
			"%s is of format %q, this program reads %q: install the version that wrote it or a later one, "+
				"or name another folder", dir, have, format)
	}
	return nil
}

// Mark notes durably of which format a folder is.
func Mark(dir, format string) error {
	if err := disk.WriteFile(filepath.Join(dir, versionFile), []byte(format+"\n")); err != nil {
		return fmt.Errorf("data folder %s: %w", dir, err)
	}
	return nil
}
