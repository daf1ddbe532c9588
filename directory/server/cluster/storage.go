package cluster

import (
	"errors"
	"fmt"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"

	"motcua/directory/server/raftlog"
	"motcua/directory/server/tables"
)

// storage is what a server keeps in its data folder. It needs neither Raft nor the network.
type storage struct {
	folder *unlocked
	db     *tables.DB
	m      *machine
	wal    *raftlog.Log
	logs   *logStore // the same, as Raft writes it
	places *places
}

// errUnfit: this server must not lead.
var errUnfit = errors.New("this server's disk hangs or has failed: it cannot lead")

// openLog opens the log in a folder.
func (s *storage) openLog(dir string, files types.VFS, log hclog.Logger) (err error) {
	if s.wal, err = raftlog.Open(dir, s.folder.key, files, log); err != nil {
		return err
	}
	s.logs = newLogStore(s.wal, s.places, s.m.stop)
	s.m.durable = s.logs.awaitDisk
	if err := s.logs.fit(); err != nil && !errors.Is(err, errBegun) {
		return fmt.Errorf("log in %s: %w", dir, err)
	}
	return nil
}

// Failed is closed when this server can apply the log no further: [Cluster.Err] says why. It must then be stopped.
func (s *storage) Failed() <-chan struct{} { return s.m.stopped }

// Err is why the server failed, nil while it has not.
func (s *storage) Err() error {
	_, _, err := s.m.state()
	return err
}

// Applied is where this server's tables stand in the log, and a channel that is closed when they move on.
func (s *storage) Applied() (index uint64, moved <-chan struct{}) {
	index, moved, _ = s.m.state()
	return index, moved
}

// fit returns nil while this server may lead and stand for election.
func (s *storage) fit() error {
	if s.logs.hangs() || s.Err() != nil {
		return errUnfit
	}
	return nil
}

// lastCommand returns the index of the last command at or before commit. The tables move with commands alone, so a
// reader must not wait for the entries that Raft keeps for itself.
func (s *storage) lastCommand(commit uint64) (uint64, error) {
	for i := commit; ; i-- {
		if applied, _ := s.Applied(); applied >= i {
			return i, nil
		}
		var l raft.Log
		if err := s.logs.GetLog(i, &l); err != nil {
			if p := s.places.last(); p != nil && i <= p.Index {
				return p.Stands, nil // the log begins behind it
			}
			return 0, errNotLeader
		}
		if l.Type == raft.LogCommand {
			return i, nil
		}
	}
}

// closeFiles closes what is open.
func (s *storage) closeFiles() (err error) {
	if s.wal != nil {
		err = errors.Join(err, s.wal.Close())
	}
	if s.m != nil {
		err = errors.Join(err, s.m.close())
	}
	if s.db != nil {
		err = errors.Join(err, s.db.Close())
	}
	if s.folder != nil {
		err = errors.Join(err, s.folder.lock.Close())
	}
	return err
}
