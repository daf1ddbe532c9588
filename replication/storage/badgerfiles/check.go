package badgerfiles

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"

	"motcua/replication/storage/badgerfiles/salvage"
	"motcua/replication/storage/disk"
)

// Unreadable tells whether Badger could not read the value of an item: it then returns none, and no error.
func Unreadable(item *badger.Item, value []byte) bool {
	return len(value) == 0 && item.ValueSize() > 0 || LostBlock(value)
}

// LostBlock tells whether a value stands in for a block of a table that was lost with all its rows.
func LostBlock(value []byte) bool { return bytes.HasPrefix(value, []byte(salvage.Damaged)) }

// Checker reads through the files of an open database, but for the logs that are written to.
type Checker struct {
	Dir     string
	Secret  []byte
	Log     *slog.Logger
	Failure *Failure
	// Pause is called after each file with its size. It may be nil.
	Pause func(bytes int)
	// Erase tells whether a value in a value log is to be overwritten. Nothing may read it any more. It may be nil.
	Erase func(key []byte, version uint64) bool
}

// Run sets right single changed bytes of value logs. A damaged table is mended only before the database opens, so it
// counts as a failure.
func (c Checker) Run(ctx context.Context) (err error) {
	if c.Pause == nil {
		c.Pause = func(int) {}
	}
	err = Tables{c.Dir, c.Secret, c.Log}.check(ctx.Done(), c.Pause)
	if errors.Is(err, ErrDamaged) {
		c.Failure.Set(err)
	}
	if err != nil {
		return err
	}
	m := newMender(c.Dir, c.Secret, c.Log)
	if err = m.openKeys(); err != nil {
		return err
	}
	logs, err := os.ReadDir(m.db)
	logs = slices.DeleteFunc(logs, func(e os.DirEntry) bool { return filepath.Ext(e.Name()) != ".vlog" })
	for _, e := range logs[:max(0, len(logs)-1)] {
		if ctx.Err() == nil {
			err = errors.Join(err, c.valueLog(m, e.Name()))
		}
	}
	return errors.Join(err, ctx.Err())
}

// erased begins a value that was overwritten. Random bytes follow: known ones would give the key stream away.
const erased = "\xff"

func (c Checker) valueLog(m *mender, name string) error {
	f, l, err := m.openLog(name)
	if err != nil || l == nil {
		return err
	}
	defer f.Close()
	defer c.Pause(int(l.End()))
	changed := false
	_, err = l.Walk(func(e salvage.Entry) error {
		if c.Erase == nil || bytes.HasPrefix(e.Value, []byte(erased)) || !c.Erase(e.Row(), e.Version()) {
			return nil
		}
		rand.Read(e.Value[copy(e.Value, erased):])
		changed = true
		// A crash here leaves an entry that is not whole, and that nothing reads.
		_, err := f.WriteAt(l.Encode(e), e.At)
		return err
	}, func(salvage.Hole) error { return nil })
	if changed {
		err = errors.Join(err, disk.Sync(f))
	}
	return err
}

// Check runs a Checker that neither pauses nor erases.
func Check(ctx context.Context, dir string, secret []byte, log *slog.Logger, failure *Failure) error {
	return Checker{Dir: dir, Secret: secret, Log: log, Failure: failure}.Run(ctx)
}
