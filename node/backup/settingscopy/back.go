package settingscopy

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"

	"motcua/crypto/digest"
	"motcua/directory/datadir"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/replication/storage/disk"
)

// Back is what has come back.
type Back struct {
	Settings []string `json:"settings"`
	// Lacking are files that the settings name and that the backup does not have.
	Lacking []string `json:"lacking,omitempty"`
}

// PutBack writes the settings of a restored store into its data folder. It replaces no file of settings, so it can be
// repeated after a crash.
func PutBack(s *store.Store, dir string) (Back, error) {
	x, _, err := readIndex(s)
	back := Back{Settings: sorting.Keys(x.Settings), Lacking: x.Lacking}
	if err == nil {
		dir, err = filepath.Abs(dir)
	}
	for _, name := range settings {
		if d, kept := x.Settings[name]; kept && err == nil {
			err = restorer{s, x, x, dir, dir}.settings(name, d)
		}
	}
	if err != nil {
		return back, fmt.Errorf("put the settings back: %w", err)
	}
	return back, nil
}

// Advance brings the settings of a data folder from the state of its store to that of a later one. A file that was
// edited since its last copy stays. It can be repeated after a crash.
func Advance(own, later *store.Store, dir string) error {
	old, _, _ := readIndex(own) // with a damaged one, every file counts as edited
	x, _, err := readIndex(later)
	if err == nil {
		dir, err = filepath.Abs(dir)
	}

	here := readAll(own, old, dir)
	for name := range x.Named {
		here.follow(name)
	}
	for _, name := range settings {
		if err != nil || here.Settings[name] != old.Settings[name] {
			continue
		}
		if d, kept := x.Settings[name]; kept {
			err = restorer{later, x, here.index, dir, dir}.replace(filepath.Join(dir, name), d)
		} else {
			err = os.RemoveAll(filepath.Join(dir, name))
		}
	}
	if err != nil {
		return fmt.Errorf("take the settings of the backup: %w", err)
	}
	return nil
}

// Compare tells whether the later store has other settings, and names those that [Advance] leaves all the same.
func Compare(own, later *store.Store, dir string) (changed bool, names []string) {
	old, before, _ := readIndex(own)
	theirs, after, _ := readIndex(later)
	here := readAll(own, old, dir)
	for _, name := range settings {
		bothChanged := here.Settings[name] != old.Settings[name] && theirs.Settings[name] != old.Settings[name]
		if bothChanged && here.Settings[name] != theirs.Settings[name] {
			names = append(names, name)
		}
	}
	return string(before) != string(after), names
}

// Repoint is for the copy of a data folder that is about to become dir on another machine. It writes the secrets and
// roots that this machine lacks into the copy, and has the settings name them. It can be repeated after a crash.
func Repoint(s *store.Store, copied, dir string) error {
	x, _, _ := readIndex(s) // with a damaged one the office still moves
	dir, err := filepath.Abs(dir)
	for _, name := range settings {
		if err == nil {
			err = restorer{s, x, x, copied, dir}.repoint(filepath.Join(copied, name))
		}
	}
	if err != nil {
		return fmt.Errorf("take the secrets of the settings along: %w", err)
	}
	return nil
}

type restorer struct {
	store *store.Store
	index index
	had   index  // what the files on this machine are known to be
	dir   string // where it writes
	final string // what that folder is called when the node runs
}

func (r restorer) settings(name string, d digest.Digest) error {
	path := filepath.Join(r.dir, name)
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	return r.replace(path, d)
}

func (r restorer) replace(path string, d digest.Digest) error {
	b, err := content(r.store, d)
	if err != nil {
		return err
	}
	if written, err := r.write(path, b); err != nil || written {
		return err
	}
	return disk.WriteFile(path, b)
}

func (r restorer) repoint(path string) error {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		_, err = r.write(path, b)
	}
	return err
}

// write writes settings with what they name, if that changes any name in them.
func (r restorer) write(path string, b []byte) (written bool, failed error) {
	v, err := eachReference(b, func(named string) string {
		to, err := r.named(named)
		written, failed = written || to != named, errors.Join(failed, err)
		return to
	})
	if err != nil || failed != nil || !written {
		return false, failed
	}
	// A crash before this leaves secrets that the next attempt writes again.
	return true, datadir.JSONFile{Path: path}.Save(v)
}

// named writes a file or folder that settings name, and returns its place. One that this machine has stays in use,
// unless it is outdated.
func (r restorer) named(name string) (string, error) {
	files, kept := r.index.Named[name]
	_, missing := os.Stat(name)
	usable := missing == nil && filepath.IsAbs(name) && maps.Equal(files, r.had.Named[name])
	if !kept || usable {
		return name, nil
	}
	place := filepath.Join(Folder, digest.Of([]byte(name)).String()[:8], filepath.Base(name))
	to := filepath.Join(r.dir, place)
	parent := to
	if _, single := files[""]; single {
		parent = filepath.Dir(to)
	}
	if err := os.MkdirAll(parent, 0o700); err != nil {
		return to, err
	}
	for file, d := range files {
		b, err := content(r.store, d)
		if err == nil {
			err = disk.WriteFile(filepath.Join(to, filepath.Base(file)), b)
		}
		if err != nil {
			return to, err
		}
	}
	err := errors.Join(disk.SyncDir(filepath.Dir(to)), disk.SyncDir(filepath.Join(r.dir, Folder)))
	return filepath.Join(r.final, place), err
}
