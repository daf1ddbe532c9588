package cluster

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/server/raftlog"
)

// plantBatch is how many changes are applied at a time.
const plantBatch = 256

// Plant makes the data folder of a server whose tables have come about by the changes that a function gives, and whose
// log begins behind them. The folder must be empty; every server of the genesis may begin with a copy of it. It is for
// measurements, where a million changes through a majority would take long.
func Plant(dir string, g directory.Genesis, now int64, changes func(f func(command.Command) error) error) (err error) {
	u, err := Folder{Dir: dir}.unlock(g.Recovery, nil)
	if err != nil {
		return err
	}
	defer u.lock.Close()
	db, err := u.openTables(false)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	m, err := newMachine(db)
	if err != nil {
		return err
	}
	p := &planter{m: m, now: now}
	if err := errors.Join(changes(p.add), p.apply(), m.close()); err != nil {
		return fmt.Errorf("plant a directory: %w", err)
	}
	return plantLog(u, g, p.index)
}

// planter applies changes as if they had come from a log.
type planter struct {
	m     *machine
	now   int64
	index uint64
	logs  []*raft.Log
}

func (p *planter) add(c command.Command) error {
	p.index++
	var id command.RequestID
	for i := range 8 {
		id[i] = byte(p.index >> (8 * i))
	}
	b, err := command.Encode(id, p.now, c)
	if err != nil {
		return err
	}
	p.logs = append(p.logs, &raft.Log{Index: p.index, Term: 1, Type: raft.LogCommand, Data: b})
	if len(p.logs) < plantBatch {
		return nil
	}
	return p.apply()
}

func (p *planter) apply() error {
	if len(p.logs) == 0 {
		return nil
	}

	for _, out := range p.m.ApplyBatch(p.logs) {
		r, err := resultOf(out)
		if err == nil {
			err = r.Err()
		}
		if err != nil {
			return err
		}
	}
	p.logs = p.logs[:0]
	return nil
}

// plantLog makes a log that begins behind a place, in term 1.
func plantLog(u *unlocked, g directory.Genesis, index uint64) error {
	w, err := raftlog.Open(u.path(logFolder), u.key, raftlog.DiskFiles(), raftlog.NewLogger(u.Log))
	if err != nil {
		return err
	}
	err = errors.Join(w.SetUint64([]byte("CurrentTerm"), 1), w.Close())
	places, openErr := openPlaces(u.path(logFolder), u.key)
	if err = errors.Join(err, openErr); err != nil {
		return err
	}
	return places.keepOwn(index, 1, voters(g.Members...))
}
