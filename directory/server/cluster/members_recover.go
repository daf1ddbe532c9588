package cluster

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/server/raftlog"
	"motcua/directory/server/tables"
	"motcua/directory/state"
)

// DrawUp draws up and signs the succession of a recovery from the tables.
type DrawUp func(r state.Reader) (edition.SignedSuccession, error)

// offline is the data of a server that does not run.
type offline struct {
	storage
	stood uint64 // the last entry of its log
	term  uint64
}

func openOffline(f Folder) (o *offline, err error) {
	var province []byte
	if f.Recovery != nil {
		province = f.Recovery.Public().Bytes()
	}
	u, err := f.unlock(province, nil)
	if err != nil {
		return nil, err
	}
	o = &offline{folder: u}
	defer func() {
		if err != nil {
			err = errors.Join(err, o.closeFiles())
		}
	}()
	logs, hlog := f.path(logFolder), raftlog.NewLogger(u.Log)
	if o.places, err = openPlaces(logs, u.key); err != nil {
		return o, err
	}
	if o.db, err = u.openTables(false); err != nil {
		return o, err
	}
	if o.m, err = newMachine(o.db); err != nil {
		return o, err
	}
	o.places.tables, o.m.restored = o.m.t, o.places.inUse
	return o, o.openLog(logs, raftlog.DiskFiles(), hlog)
}

// Rows calls row with each row of the tables as they are on disk, and returns where they stand in the log.
func (f Folder) Rows(row func(key string, value []byte) error) (index uint64, err error) {
	o, err := openOffline(f)
	if err != nil {
		return 0, err
	}
	err = o.m.view(func(r state.Reader, _ uint64) error { return r.Scan("", row) })
	return o.m.applied, errors.Join(err, o.m.t.Audit(), o.closeFiles())
}

// Recover makes the stopped server of a folder the only member of its directory: everything that its log holds is
// applied, the succession is put into the tables, and Raft begins behind it with this server alone. What a majority
// had decided and this server has not got is lost. Cut off in the middle, it is to be run again.
func Recover(f Folder, self string, draw DrawUp) error {
	dir := f.Dir
	if !exists(f.path(logFolder)) && !exists(f.path(readyFolder)) {
		return fmt.Errorf("recover %s: it holds no data of a directory server: name the folder of a survivor", dir)
	}
	if err := restartAlone(f, self, draw, (*offline).replay); err != nil {
		return fmt.Errorf("recover %s: %w", dir, err)
	}
	return nil
}

// replay applies what the log holds beyond the tables.
func (o *offline) replay() error {
	kept, err := o.places.List()
	if err != nil {
		return err
	}
	if len(kept) > 0 {
		o.stood, o.term = kept[0].Index, kept[0].Term
	}
	if want, filed := o.places.stands(); o.m.applied < want {
		if !filed {
			return errors.New("its tables are lost: choose another server that survived, or restore a backup")
		}
		_, r, err := o.places.Open(kept[0].ID)
		if err != nil {
			return err
		}
		if err := o.m.Restore(r); err != nil {
			return err
		}
	}
	last, errLast := o.wal.LastIndex()
	first, errFirst := o.wal.FirstIndex()
	if err := errors.Join(errLast, errFirst, o.m.t.Audit()); err != nil {
		return err
	}
	for i := max(first, 1); i <= last; i++ {
		var l raft.Log
		if err := o.wal.GetLog(i, &l); err != nil {
			return err
		}
		if r, ok := o.m.Apply(&l).(error); ok {
			return r
		}
		o.stood, o.term = max(o.stood, l.Index), max(o.term, l.Term)
	}
	term, err := o.wal.GetUint64([]byte("CurrentTerm"))
	if err != nil {
		return err
	}
	o.term = max(o.term, term, 1)
	return nil
}

// restartAlone has load fill the folder's tables, puts the recovery into them, and has Raft begin behind it with one
// server.
func restartAlone(f Folder, self string, draw DrawUp, load func(*offline) error) (err error) {
	o, err := openOffline(f)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, o.closeFiles()) }()

	if err := load(o); err != nil {
		return err
	}
	steps, err := o.steps(self, draw)
	for i := 0; i < len(steps) && err == nil; i++ {
		err = steps[i]()
	}
	return err
}

// steps are the durable steps of a recovery. A crash between any two leaves a folder that can be recovered again.
func (o *offline) steps(self string, draw DrawUp) (steps []func() error, err error) {
	index := max(o.stood, o.m.applied) + 1
	var first uint64
	if o.stood > 0 {
		if first, err = o.wal.FirstIndex(); err != nil {
			return nil, err
		}
	}
	if first > 0 {
		// An entry of its own keeps the log without a gap. It comes before the tables: recovered again, the log goes
		// on where it ends, which must not be behind them.
		steps = append(steps, func() error {
			return o.wal.StoreLog(&raft.Log{Index: index, Term: o.term, Type: raft.LogNoop, AppendedAt: time.Now()})
		})
	}
	steps = append(steps,
		func() error { return o.recoverTables(index, draw) },
		func() error { return o.places.keepOwn(index, o.term, voters(directory.Member{Name: self})) })
	if first > 0 {
		steps = append(steps, func() error { return o.wal.DeleteRange(first, index) })
	}
	return append(steps, func() error { return o.wal.SetUint64([]byte("CurrentTerm"), o.term) }), nil
}

func (o *offline) recoverTables(index uint64, draw DrawUp) error {
	err := o.m.t.Update(func(b *tables.Batch, _ uint64) (uint64, error) {
		signed, err := draw(b)
		if err != nil {
			return 0, err
		}
		return index, state.Recover(b, index, signed)
	})
	if err != nil {
		return err
	}
	o.m.advance(index)
	return o.m.t.Flush(index)
}

// Restore makes the folder of a new server, the only member of a directory, from the tables of a backup.
func Restore(f Folder, self string, b *Backup, draw DrawUp) error {
	dir := f.Dir
	for _, name := range []string{logFolder, tablesFolder} {
		if exists(f.path(name)) {
			return directory.Errorf("restore", directory.Conflict, "%s holds data already: name an empty folder", dir)
		}
	}
	load := func(o *offline) error {
		o.term = 1
		return o.m.Restore(io.NopCloser(b.r))
	}
	if err := restartAlone(f, self, draw, load); err != nil {
		return fmt.Errorf("restore into %s: %w", dir, err)
	}
	return nil
}
