// Package keyfile keeps the private keys of a machine in a file that only its owner can read. Package keyfile defines
// the format.
package keyfile

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"motcua/crypto/machinekey"
	"motcua/replication/storage/disk"
)

// Save writes an identity to a new file of mode 0600, durably, whole or not at all. It never replaces a file: the
// error then is fs.ErrExist.
func Save(p *machinekey.Private, path string) error {
	text, err := p.Marshal()
	if err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".identity-*") // mode 0600
	if err != nil {
		return fmt.Errorf("save identity: %w", err)
	}
	defer os.Remove(f.Name())
	_, err = f.Write(text)
	if err := errors.Join(err, disk.Sync(f), f.Close()); err != nil {
		return fmt.Errorf("save identity: %w", err)
	}
	// A link, not a rename, because it fails when the name is taken. A crash before it leaves a hidden file of mode
	// 0600 that nobody reads.
	if err := errors.Join(os.Link(f.Name(), path), disk.SyncDir(filepath.Dir(path))); err != nil {
		return fmt.Errorf("save identity: %w", err)
	}
	return nil
}

// maxFile bounds an identity file in bytes.
const maxFile = 64 << 10

// Load reads an identity file. It refuses one that others can read.
func Load(path string) (*machinekey.Private, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("load identity: %w", err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, fmt.Errorf("load identity: %w", err)
	}
	if mode := info.Mode().Perm(); disk.OpenToOthers(mode) {
		return nil, fmt.Errorf(
			"load identity: %s can be read by others (mode %o): chmod 600 it, "+
				"and revoke the key if it may have been read", path, mode)
	}
	text, err := io.ReadAll(io.LimitReader(f, maxFile))
	if err != nil {
		return nil, fmt.Errorf("load identity: %w", err)
	}
	p, err := machinekey.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return p, nil
}
