package badgerfiles

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"motcua/replication/storage/badgerfiles/salvage"
	"motcua/replication/storage/disk"
)

// Badger ends a log at its first bad entry, cuts off the rest, and reads damaged tables as if they were whole. So its
// files are checked before it opens them: a single changed byte is set right; of worse damage only the place itself is
// lost, a copy of the file is kept in damagedFolder, and Mend tells of it.

const (
	damagedFolder = "damaged"     // beside the database: files as they were found
	registryCopy  = "KEYREGISTRY" // beside the database: without it nothing of that can be read
)

// ErrDamaged is returned for a record that the disk has lost, or that cannot be had without it.
var ErrDamaged = errors.New("damaged on the disk")

// Loss is damage that was found in a file of the database and could not be set right from the file alone.
type Loss struct {
	File   string // its name
	Detail string
	// rows of any table may be missing or older than they were; else only long records, which read as ErrDamaged
	Rows bool
}

// mender checks the files of a database before it is opened.
type mender struct {
	dir, db string
	secret  []byte
	log     *slog.Logger
	keys    *badger.KeyRegistry
	lost    []Loss
	running bool              // the database is open: damaged tables are found, and not written
	heads   map[string][]byte // spare ones, by the name of their log
	pause   func(bytes int)
	stop    <-chan struct{} // closed when no more tables are to be read
}

func newMender(dir string, secret []byte, log *slog.Logger) *mender {
	return &mender{
		dir: dir, db: filepath.Join(dir, "db"), secret: secret, log: log, heads: spareHeads(dir), pause: func(int) {},
	}
}

func (m *mender) openKeys() (err error) {
	m.keys, err = badger.OpenKeyRegistry(badger.KeyRegistryOptions{ReadOnly: true, Dir: m.db, EncryptionKey: m.secret})
	return err
}

// Mend makes a database fit to be opened. A crash on the way leaves files that are as good or better than they were.
// A changed byte of the secret is set right in place: the caller writes it back.
func Mend(dir string, secret []byte, log *slog.Logger) ([]Loss, error) {
	return newMender(dir, secret, log).mend()
}

// MendButTables is Mend without reading the tables. The caller does that with [Tables.Check].
func MendButTables(dir string, secret []byte, log *slog.Logger) ([]Loss, error) {
	m, stopped := newMender(dir, secret, log), make(chan struct{})
	close(stopped)
	m.stop = stopped
	return m.mend()
}

func (m *mender) mend() ([]Loss, error) {
	if _, err := os.Stat(filepath.Join(m.db, badger.ManifestFilename)); errors.Is(err, os.ErrNotExist) {
		if tables, _ := fs.Glob(os.DirFS(m.db), "*.sst"); len(tables) > 0 { // Badger would delete them
			return nil, fmt.Errorf("%s has tables and no %s: %w", m.db, badger.ManifestFilename, ErrDamaged)
		}
		return nil, nil // a new one
	}
	if m.isUnfinished() {
		return nil, nil
	}
	if err := m.registry(); err != nil {
		return nil, err
	}
	defer m.keys.Close()
	if err := errors.Join(m.manifest(), m.tables(), m.dropBlankFirstLog()); err != nil {
		return nil, err
	}
	if err := m.logs(); err != nil {
		return m.lost, err
	}
	return m.lost, m.beginLogs()
}

// isUnfinished tells whether a crash came while the database was created. Badger writes the manifest first, then the
// data keys, and only then anything that holds data.
func (m *mender) isUnfinished() bool {
	if _, err := os.Stat(filepath.Join(m.dir, registryCopy)); !errors.Is(err, os.ErrNotExist) {
		return false
	}

	files, err := os.ReadDir(m.db)
	return err == nil && !slices.ContainsFunc(files, func(f os.DirEntry) bool {
		holdsData := slices.Contains([]string{".mem", ".vlog", ".sst"}, filepath.Ext(f.Name()))
		return holdsData || f.Name() == badger.KeyRegistryFileName
	})
}

func (m *mender) dataKey(number uint64) []byte {
	k, err := m.keys.DataKey(number)
	if err != nil || k == nil {
		return nil
	}
	return k.Data
}

// registry mends the file of data keys, or puts back its copy, and keeps that up to date. A changed byte of the secret
// is set right, too.
func (m *mender) registry() error {
	path, kept := filepath.Join(m.db, badger.KeyRegistryFileName), filepath.Join(m.dir, registryCopy)
	b, n, err := mendRegistry(path, m.secret)
	if err != nil {
		var second error
		if b, _, second = mendRegistry(kept, m.secret); second != nil {
			return err
		}
		n = 1
	}
	if n > 0 {
		m.setRight(badger.KeyRegistryFileName)
		err = disk.WriteFile(path, b)
	}
	if old, _ := os.ReadFile(kept); err == nil && string(old) != string(b) {
		err = disk.WriteFile(kept, b)
	}
	if err == nil {
		err = m.openKeys()
	}
	return err
}

func mendRegistry(path string, secret []byte) ([]byte, int, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, 0, err
	}
	n, whole := salvage.MendRegistry(b, secret)
	if !whole {
		return nil, 0, fmt.Errorf("%s does not open with this key: %w", path, ErrDamaged)
	}
	return b, n, nil
}

func (m *mender) tables() error {
	path := filepath.Join(m.db, badger.ManifestFilename)
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	n, whole := salvage.MendManifest(b)
	if !whole || m.running && n > 0 {
		return fmt.Errorf("%s is damaged: %w", path, ErrDamaged)
	}
	if n > 0 {
		m.setRight(badger.ManifestFilename)
		if err := disk.WriteFile(path, b); err != nil {
			return err
		}
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	manifest, _, err := badger.ReplayManifestFile(f, 0, badger.Options{Logger: &logger{log: m.log}})
	for number, t := range manifest.Tables {
		select {
		case <-m.stop:
			return err
		default:
		}
		if err == nil {
			err = m.table(fmt.Sprintf("%06d.sst", number), m.dataKey(t.KeyID))
		}
	}
	return err
}

func (m *mender) table(name string, key []byte) error {
	path := filepath.Join(m.db, name)
	b, err := readAll(path)
	if m.running && errors.Is(err, os.ErrNotExist) {
		return nil // it was merged meanwhile
	}
	if err != nil {
		return err
	}
	defer m.pause(len(b))
	done, err := salvage.MendTable(b, key)
	if m.running && err == nil && done.Bytes+len(done.Lost) > 0 {
		return fmt.Errorf("%s: %w", path, ErrDamaged)
	}
	if err != nil {
		return fmt.Errorf("%s: %w: %w", path, ErrDamaged, err)
	}
	if len(done.Lost) > 0 {
		err = m.lose(Loss{
			File: name, Rows: true, Detail: fmt.Sprintf("%d blocks of a table cannot be read", len(done.Lost)),
		})
	}
	if err != nil || done.Bytes == 0 && len(done.Lost) == 0 {
		return err
	}
	if len(done.Lost) == 0 {
		m.setRight(name)
	}
	return disk.WriteFile(path, b)
}

func readAll(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	return salvage.ReadAll(f, info.Size()), nil
}

// lose notes a loss, and keeps the file as it was found.
func (m *mender) lose(l Loss) error {
	m.log.Error("a file of the database is damaged: lost data is fetched from other machines", "path",
		filepath.Join(m.db, l.File), "detail", l.Detail)
	m.lost = append(m.lost, l)
	if err := addFinding(m.dir, Finding{Loss: l}); err != nil {
		return err
	}
	kept := filepath.Join(m.dir, damagedFolder)
	if err := os.MkdirAll(kept, 0o700); err != nil {
		return err
	}
	from, err := os.Open(filepath.Join(m.db, l.File))
	if err != nil {
		return err
	}
	defer from.Close()
	to, err := os.CreateTemp(kept, l.File+".*") // names of logs come again
	if err != nil {
		return err
	}
	_, _ = io.Copy(to, from) // a bad sector ends it: it is for technicians
	return errors.Join(disk.Sync(to), to.Close())
}

// logs mends those of the memtables, and the newest value log: the others are not cut, and are read through later.
func (m *mender) logs() error {
	files, err := os.ReadDir(m.db)
	if err != nil {
		return err
	}
	var memtables, values []string
	for _, f := range files { // by number
		switch filepath.Ext(f.Name()) {
		case ".mem":
			memtables = append(memtables, f.Name())
		case ".vlog":
			values = append(values, f.Name())
		}
	}
	newest := values[max(0, len(values)-1):]
	err = m.renew(slices.Concat(newest, memtables))
	for _, name := range memtables {
		err = errors.Join(err, m.head(name), m.memtable(name))
	}
	for _, name := range values {
		err = errors.Join(err, m.head(name))
	}
	for _, name := range newest {
		err = errors.Join(err, m.valueLog(name))
	}
	return err
}

// openLog opens a log with its head and its single changed bytes set right; nil for one that Badger has not begun to
// fill.
func (m *mender) openLog(name string) (*os.File, *salvage.Log, error) {
	f, err := os.OpenFile(filepath.Join(m.db, name), os.O_RDWR, 0)
	if err != nil {
		return nil, nil, err
	}
	l, err := m.mendLog(f)
	if err != nil {
		return nil, nil, errors.Join(fmt.Errorf("%s: %w", f.Name(), err), f.Close())
	}
	if l == nil {
		return nil, nil, f.Close()
	}
	return f, l, nil
}

func (m *mender) mendLog(f *os.File) (*salvage.Log, error) {
	key, err := m.mendHead(f)
	if err != nil || key == nil {
		return nil, err
	}
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	for wrong, size := 0, usedOf(f, info.Size()); ; {
		l, err := salvage.OpenLog(remapping{f, size}, size, key)
		if err != nil {
			return nil, err
		}
		flips, err := l.Flips()
		if err != nil || len(flips) == 0 {
			if wrong > 0 {
				m.setRight(filepath.Base(f.Name()))
				err = errors.Join(err, disk.Sync(f))
			}
			return l, err
		}
		for _, c := range flips {
			if err := changeByte(f, c); err != nil {
				return nil, err
			}
		}
		wrong += len(flips)
	}
}

func changeByte(f *os.File, c salvage.Change) error {
	b := make([]byte, 1)
	if _, err := f.ReadAt(b, int64(c.At)); err != nil {
		return err
	}
	b[0] ^= c.Xor
	_, err := f.WriteAt(b, int64(c.At))
	return err
}

// memtable mends the log of a memtable. Where it has a hole, another is written without it, for Badger reads no
// further than there.
func (m *mender) memtable(name string) error {
	f, l, err := m.openLog(name)
	if err != nil || l == nil {
		return err
	}
	defer f.Close()
	s, err := l.Survey()
	if err != nil || !s.Damaged() {
		return err
	}
	if err := m.lose(Loss{File: name, Rows: true,
		Detail: fmt.Sprintf("%d places of a log cannot be read", len(s.Holes))}); err != nil {
		return err
	}
	var iv [12]byte
	rand.Read(iv[:])
	var b bytes.Buffer
	if err := l.Rewrite(&b, s, salvage.KeyNumber(salvage.ReadAll(f, salvage.HeadSize)), iv); err != nil {
		return err
	}
	f.Close() // Windows replaces no open file
	return disk.WriteFile(f.Name(), b.Bytes())
}

// valueLog mends the newest value log. Badger cuts only that, and begins another at every start; so where it has a
// hole, an empty one is put behind it, and all that follows the hole stays.
func (m *mender) valueLog(name string) error {
	f, l, err := m.openLog(name)
	if err != nil || l == nil {
		return err
	}
	defer f.Close()
	holes, lost := 0, 0
	end, err := l.Walk(func(salvage.Entry) error { return nil }, func(h salvage.Hole) error {
		holes++
		if !h.Unwritten { // else it is of a commit that a power cut broke off, and nothing points there
			lost++
		}
		return nil
	})
	if err != nil || holes == 0 {
		return err
	}
	if lost > 0 {
		err = m.lose(Loss{File: name, Detail: fmt.Sprintf("%d places of a log cannot be read", lost)})
	}
	number, bad := strconv.ParseUint(strings.TrimSuffix(name, ".vlog"), 10, 32)
	if err := errors.Join(err, bad, f.Truncate(end), disk.Sync(f)); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(m.db, fmt.Sprintf("%06d.vlog", number+1)), salvage.ReadAll(f, salvage.HeadSize))
}
