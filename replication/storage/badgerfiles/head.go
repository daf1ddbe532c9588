package badgerfiles

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"

	"motcua/replication/storage/badgerfiles/salvage"
	"motcua/replication/storage/disk"
)

// The first 20 bytes of a log say how it is encrypted: one bad sector there would cost the whole file. So they have
// spares in headsFile, beside the database. So has the manifest: Badger deletes the tables that it does not name.
const headsFile = "heads"

var errHead = fmt.Errorf("its head is %w", ErrDamaged)

func spareHeads(dir string) (heads map[string][]byte) {
	b, err := os.ReadFile(filepath.Join(dir, headsFile))
	if err != nil || json.Unmarshal(b, &heads) != nil {
		return nil // they are made again from the logs
	}
	return heads
}

// KeepHeads makes spares of the heads of the logs. Call it when the database has opened, and then now and again with
// running set: then a spare that is there stays, for the log may have been damaged since.
func KeepHeads(dir string, running bool) error {
	files, err := os.ReadDir(filepath.Join(dir, "db"))
	old, heads, changed := spareHeads(dir), map[string][]byte{}, false
	for _, e := range files {
		name := e.Name()
		if ext := filepath.Ext(name); ext != ".mem" && ext != ".vlog" {
			continue
		}
		if running && old[name] != nil {
			heads[name] = old[name]
		} else if head := readHead(filepath.Join(dir, "db", name)); head != nil {
			heads[name], changed = head, changed || !bytes.Equal(head, old[name])
		}
	}
	const manifest = badger.ManifestFilename
	heads[manifest], _ = os.ReadFile(filepath.Join(dir, "db", manifest)) // unread, it counts as cut short
	if cutShort(heads[manifest], old[manifest]) {
		heads[manifest] = old[manifest]
	}
	changed = changed || !bytes.Equal(heads[manifest], old[manifest])
	if err != nil || !changed {
		return err
	}
	return writeJSON(filepath.Join(dir, headsFile), heads)
}

// cutShort tells whether a manifest is only the beginning of what it once was.
func cutShort(manifest, spare []byte) bool {
	return !bytes.HasPrefix(manifest, spare) && bytes.HasPrefix(spare, bytes.TrimRight(manifest, "\x00"))
}

// manifest puts the spare in the place of a manifest that was cut short. The spare may lack the last tables.
func (m *mender) manifest() error {
	path, spare := filepath.Join(m.db, badger.ManifestFilename), m.heads[badger.ManifestFilename]
	b, err := os.ReadFile(path)
	if err != nil || !cutShort(b, spare) {
		return err
	}
	if salvage.MendManifest(b); bytes.Equal(b, spare) {
		return nil // only its last byte was changed
	}
	if err := m.lose(Loss{File: badger.ManifestFilename, Rows: true, Detail: "its end is missing"}); err != nil {
		return err
	}
	return disk.WriteFile(path, spare)
}

// readHead returns nil for a log that has gone, or is just being made.
func readHead(path string) []byte {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	if head := salvage.ReadAll(f, salvage.HeadSize); salvage.KeyNumber(head) != 0 {
		return head
	}
	return nil
}

// head sets right the head of a log. Where that cannot be done, it keeps a copy and puts an empty log in its place.
func (m *mender) head(name string) error {
	f, err := os.OpenFile(filepath.Join(m.db, name), os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	if _, err = m.mendHead(f); !errors.Is(err, errHead) {
		return err
	}
	if err := m.lose(Loss{File: name, Rows: filepath.Ext(name) == ".mem", Detail: "a log cannot be read"}); err != nil {
		return err
	}
	f.Close() // Windows replaces no open file
	return writeEmptyLog(f.Name())
}

// dropBlankFirstLog removes the log of a first start that was killed before Badger made a data key. It has only zeros,
// and no key for a head.
func (m *mender) dropBlankFirstLog() error {
	if m.dataKey(1) != nil || len(m.heads) > 0 {
		return nil
	}
	path := filepath.Join(m.db, "00001.mem")
	b, err := os.ReadFile(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil || len(bytes.TrimRight(b, "\x00")) > 0 {
		return err
	}
	return os.Remove(path)
}

// beginLogs gives a head to each log without a byte, as a process leaves it that is killed while it makes one. Badger
// would do that and fail, with its logs still mapped. On Windows it could then not be opened a second time.
func (m *mender) beginLogs() error {
	files, err := os.ReadDir(m.db)
	if err != nil || m.dataKey(1) == nil { // without a key, nothing was ever written
		return err
	}
	for _, f := range files {
		kind := filepath.Ext(f.Name())
		if kind != ".mem" && kind != ".vlog" {
			continue
		}
		path := filepath.Join(m.db, f.Name())
		info, err := os.Stat(path) // on Windows the size in a listing may be out of date
		if err == nil && info.Size() == 0 {
			err = writeEmptyLog(path)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func writeEmptyLog(path string) error {
	empty := make([]byte, salvage.HeadSize)
	binary.BigEndian.PutUint64(empty, 1) // the first data key is always there
	rand.Read(empty[8:])
	return disk.WriteFile(path, empty)
}

// mendHead returns the data key of a log, nil for a log without a head.
func (m *mender) mendHead(f *os.File) (key []byte, err error) {
	info, err := f.Stat()
	if err != nil || info.Size() < salvage.HeadSize {
		return nil, err
	}
	name, found := filepath.Base(f.Name()), salvage.ReadAll(f, salvage.HeadSize)
	size := usedOf(f, info.Size())
	head := salvage.FindHead(remapping{f, size}, size, m.heads[name], m.dataKey)
	if head == nil {
		return nil, errHead
	}
	if !bytes.Equal(head, found) {
		if m.heads[name] != nil || salvage.KeyNumber(found) != 0 { // else a crash came before its first byte
			m.setRight(name)
		}
		_, err = f.WriteAt(head, 0)
		err = errors.Join(err, disk.Sync(f))
	}
	return m.dataKey(salvage.KeyNumber(head)), err
}
