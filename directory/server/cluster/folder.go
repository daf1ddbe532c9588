package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/signed"
	"motcua/directory/datadir"
	"motcua/directory/server/atrest"
	"motcua/directory/server/tables"
	"motcua/replication/storage/disk"
)

// KeyFile is the name of the data key in a server's folder, unless the key is kept elsewhere.
const KeyFile = "data.key"

// Other names in a server's folder.
const (
	logFolder     = "raft"
	tablesFolder  = "tables"
	damagedFolder = "tables.damaged"
	spareFile     = "key.sealed" // in logFolder: the atrest.Spare of the data key
)

// Folder is the data folder of a server that does not run.
type Folder struct {
	Dir      string
	KeyFile  string       // as in Config
	Recovery *signed.Key  // opens the folder where the data key is not at hand; may be nil
	Log      *slog.Logger // default: nothing
}

// unlocked is a data folder that this process has for itself, with its key.
type unlocked struct {
	Folder
	province []byte // the public half of the recovery key
	lock     *os.File
	key      atrest.Key
	after    tables.Steps
}

// unlock takes the folder, finds or makes its key, and encrypts what an earlier version has left in clear.
func (f Folder) unlock(province []byte, after tables.Steps) (*unlocked, error) {
	f.Log = cmp.Or(f.Log, slog.New(slog.DiscardHandler))
	if err := datadir.Prepare(f.Dir, datadir.Server, datadir.ClearServer); err != nil {
		return nil, err
	}
	lock, err := disk.Lock(f.Dir)
	if errors.Is(err, disk.ErrInUse) {
		return nil, fmt.Errorf("%s: %w", f.Dir, tables.ErrBusy)
	}
	if err != nil {
		return nil, err
	}
	u := &unlocked{Folder: f, province: province, lock: lock, after: after}
	for _, step := range []func() error{u.finishMigration, u.findKey, u.migrate, u.prepare} {
		if err := step(); err != nil {
			return nil, errors.Join(err, lock.Close())
		}
	}
	return u, nil
}

func (f Folder) path(names ...string) string { return filepath.Join(f.Dir, filepath.Join(names...)) }

// encrypted tells whether the folder is bound to a key.
func (f Folder) encrypted() bool {
	return exists(f.path(logFolder, spareFile)) || exists(f.path(tablesFolder, tables.BadgerFolder))
}

// findKey takes no key but the folder's own: under another the tables would pass for damaged.
func (u *unlocked) findKey() (err error) {
	path := cmp.Or(u.KeyFile, u.path(KeyFile))
	u.key, err = atrest.ReadKey(path)
	if !u.encrypted() {
		return u.firstKey(err)
	}
	if err == nil && !u.fits() {
		err = fmt.Errorf("%s holds another key", path)
	}
	if err != nil && u.Recovery != nil {
		return u.takeSpare(err)
	}
	if err != nil {
		return fmt.Errorf("%s is encrypted: %w: name this server's data key with --key-file; "+
			"if that is lost, let the server join anew, or see motcua directory recover --help", u.Dir, err)
	}
	return nil
}

// firstKey makes the key of a folder that has none. One that is kept elsewhere is never made here: its disk may just
// not be mounted.
func (u *unlocked) firstKey(unread error) error {
	switch {
	case unread == nil:
		return nil
	case !errors.Is(unread, fs.ErrNotExist):
		return fmt.Errorf("read the data key: %w", unread)
	case u.KeyFile != "":
		return fmt.Errorf("read the data key: %w: mount its disk, or make one with openssl rand -hex 32", unread)
	}
	u.key = atrest.NewKey()
	defer u.after.Done("key") // a crash here leaves a key that the next start takes
	return u.key.Save(u.path(KeyFile))
}

// fits asks the spare whether the key is the folder's, or the tables where the spare is damaged.
func (u *unlocked) fits() bool {
	if s, err := u.spare(); err == nil {
		return s.IsOf(u.key)
	}
	db := u.path(tablesFolder, tables.BadgerFolder)
	_, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: db, ReadOnly: true, EncryptionKey: u.key.Tables()})
	return err == nil && exists(filepath.Join(db, badger.KeyRegistryFileName))
}

func (f Folder) spare() (atrest.Spare, error) {
	b, err := os.ReadFile(f.path(logFolder, spareFile))
	if err != nil {
		return atrest.Spare{}, err
	}
	return atrest.ReadSpare(b)
}

// takeSpare opens the spare with the recovery key. It writes the data key to a file that is named and missing, or over
// a damaged one in the folder. So a key that is kept off the data disk stays off it.
func (u *unlocked) takeSpare(unread error) error {
	s, err := u.spare()
	if err == nil {
		u.key, err = s.Open(u.Recovery)
	}
	missing := errors.Is(unread, fs.ErrNotExist)
	switch {
	case err != nil:
		return fmt.Errorf("%w, and the spare of the data key does not open: %w: restore a backup", unread, err)
	case u.KeyFile != "" && !missing:
		return fmt.Errorf("%w: name the right file, or a new one to write the data key to", unread)
	case u.KeyFile == "" && missing:
		u.Log.Warn("the data key is not in the folder: if it is lost, repeat this with --key-file and a file to write")
		return nil
	}
	return u.key.Save(cmp.Or(u.KeyFile, u.path(KeyFile)))
}

// prepare binds the folder to its key, or renews a spare that is damaged.
func (u *unlocked) prepare() error {
	if _, err := u.spare(); err == nil {
		return nil
	}
	if err := datadir.Mark(u.Dir, datadir.Server); err != nil {
		return err
	}
	return u.bind(u.Dir)
}

// bind makes the folders of log and tables in dir, with the spare of the key.
func (u *unlocked) bind(dir string) error {
	s, err := u.key.Spare(u.province)
	if err != nil {
		return err
	}
	b, err := s.Bytes()
	logs, tables := filepath.Join(dir, logFolder), filepath.Join(dir, tablesFolder)
	if err := errors.Join(err, os.MkdirAll(logs, 0o700), os.MkdirAll(tables, 0o700), disk.SyncDir(dir)); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(logs, spareFile), b)
}

// exists is true also where the system cannot tell: whoever then uses the file learns why.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
