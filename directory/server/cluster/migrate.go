package cluster

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"motcua/directory/datadir"
	"motcua/directory/server/raftlog"
	"motcua/directory/server/tables"
	"motcua/replication/storage/disk"
)

// A folder of format 1 holds log and tables in clear. Encrypted copies are made in draftFolder, and one rename to
// readyFolder decides that they count. After a crash before it the next start begins again; after one behind it the
// next start goes on putting the copies in place.
const (
	draftFolder = "encrypting"
	readyFolder = "encrypted"
)

// migrate encrypts a folder of format 1, and does nothing to another.
func (u *unlocked) migrate() error {
	if u.encrypted() || !exists(u.path(logFolder)) && !exists(u.path(tablesFolder)) {
		return nil
	}
	u.Log.Info("the tables and the log are being encrypted", "folder", u.Dir)
	m := migration{u, u.path(draftFolder)}
	if err := m.run(); err != nil {
		return errors.Join(fmt.Errorf("encrypt the data folder: %w", disk.Full(err)), os.RemoveAll(m.draft))
	}
	return u.finishMigration()
}

// finishMigration puts encrypted copies that are ready in the place of what is in clear.
func (u *unlocked) finishMigration() error {
	if !exists(u.path(readyFolder)) {
		return nil
	}
	if err := disk.SyncDir(u.Dir); err != nil { // that they are ready is durable before anything is removed
		return err
	}
	for _, name := range []string{logFolder, tablesFolder} {
		if !exists(u.path(readyFolder, name)) {
			continue
		}
		if err := os.RemoveAll(u.path(name)); err != nil {
			return err
		}
		u.after.Done("removed " + name)
		if err := os.Rename(u.path(readyFolder, name), u.path(name)); err != nil {
			return err
		}
		u.after.Done("moved " + name)
	}
	return errors.Join(os.Remove(u.path(readyFolder)), disk.SyncDir(u.Dir))
}

// dropClearDamage removes damaged tables of format 1 that were set aside. Call it once the server has whole ones.
func (f Folder) dropClearDamage() error {
	if exists(f.path(damagedFolder, tables.BadgerFolder)) {
		return nil
	}
	return os.RemoveAll(f.path(damagedFolder))
}

// migration makes the encrypted copies.
type migration struct {
	*unlocked
	draft string
}

func (m migration) run() error {
	for _, step := range []struct {
		name string
		do   func() error
	}{
		{"begun", m.begin},
		{"tables", m.copyTables}, // first: their lock tells whether an earlier version still runs here
		{"log", m.copyLog},
		{"snapshot", m.copyPlace},
		{"marked", func() error { return datadir.Mark(m.Dir, datadir.Server) }}, // earlier versions keep out from here on
		{"ready", func() error { return os.Rename(m.draft, m.path(readyFolder)) }},
	} {
		if err := step.do(); err != nil {
			return err
		}
		m.after.Done(step.name)
	}
	return nil
}

// begin makes an empty draft, if there is room to fill it: on a full disk Badger ends the process.
func (m migration) begin() error {
	need, err := uint64(64<<20), os.RemoveAll(m.draft)
	add := func(_ string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err == nil {
			need += uint64(info.Size())
		}
		return err
	}
	for _, dir := range []string{m.path(logFolder), m.path(tablesFolder)} {
		err = errors.Join(err, os.MkdirAll(dir, 0o700), filepath.WalkDir(dir, add))
	}
	if err := errors.Join(err, disk.Room(m.Dir, need, nil)); err != nil {
		return err
	}
	return m.bind(m.draft)
}

// copyTables sets damaged tables aside and copies none of them: the server then fetches them, as after any damage.
func (m migration) copyTables() (err error) {
	from, err := tables.OpenClear(m.path(tablesFolder), m.Log)
	if err != nil {
		return m.setAside(err)
	}
	defer func() { err = errors.Join(err, from.Close()) }()
	stands, err := from.Applied()
	if err != nil || stands == 0 {
		return err
	}
	to, err := tables.OpenDB(filepath.Join(m.draft, tablesFolder), m.key, m.Log)
	if err != nil {
		return err
	}
	return errors.Join(from.CopyTo(to, m.after), to.Close(), to.Err())
}

func (m migration) copyLog() error {
	return raftlog.Encrypt(filepath.Join(m.draft, logFolder), m.path(logFolder), m.key, raftlog.NewLogger(m.Log))
}

// copyPlace copies where the log begins, with the file of tables that belongs to it.
func (m migration) copyPlace() error {
	p, file, err := m.clearPlace()
	if err != nil || p == nil {
		return err
	}
	defer file.Close()
	to, err := openPlaces(filepath.Join(m.draft, logFolder), m.key)
	if err != nil {
		return err
	}
	k := &sink{s: to, p: p, own: p.Received == 0}
	if _, err := io.Copy(k, file); err != nil {
		return errors.Join(err, k.Cancel())
	}
	return k.Close()
}

// clearPlace returns the newest place, nil if there is none, and its tables, empty if they are in use.
func (m migration) clearPlace() (*place, io.ReadCloser, error) {
	s, err := openPlaces(m.path(logFolder), m.key)
	switch {
	case err != nil || s.newest == nil:
		return nil, nil, err
	case s.newest.Received == 0:
		return s.newest, io.NopCloser(io.MultiReader()), nil
	}
	f, err := os.Open(filepath.Join(s.dir, receivedFile))
	return s.newest, f, err
}
