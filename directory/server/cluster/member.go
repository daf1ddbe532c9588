package cluster

import (
	"context"
	"log/slog"
	"sync"

	"github.com/hashicorp/raft"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/server/tables"
	"motcua/directory/state"
	"motcua/replication"
)

// member is this server as a member of Raft. The parts of a Cluster share it; Open sets each field once.
type member struct {
	storage
	cfg     Config
	log     *slog.Logger
	genesis digest.Digest
	raft    *raft.Raft
	trans   raftTransport
	ctx     context.Context // ends with Close
	work    sync.WaitGroup  // Close waits for it
}

// Leader returns the name of the leader, "" if none is known, and whether it is this server.
func (m *member) Leader() (name string, self bool) {
	_, id := m.raft.LeaderWithID()
	return string(id), string(id) == m.cfg.Self && m.raft.State() == raft.Leader
}

// committed is up to where the log is committed, as far as this server may rely on it: Raft counts a leader's own
// entries before they are on its disk.
func (m *member) committed() uint64 { return m.logs.onDisk(m.raft.CommitIndex()) }

// local reads this server's tables as they are, whatever their age.
func (m *member) local(f func(r state.Reader, index uint64) error) error {
	if m.ctx.Err() != nil {
		return tables.ErrClosed
	}
	return m.m.view(f)
}

// localOrLog is local for callers that go on without an answer. It logs nothing while a snapshot replaces the tables,
// or after the server has closed or failed.
func (m *member) localOrLog(what string, f func(r state.Reader) error) {
	err := m.local(func(r state.Reader, _ uint64) error { return f(r) })
	if err != nil && directory.CodeOf(err) != directory.NoLeader && m.ctx.Err() == nil && m.Err() == nil {
		m.log.Warn("the tables cannot be read", "op", what, "err", err)
	}
}

// wait waits until the tables stand at index or beyond.
func (m *member) wait(ctx context.Context, index uint64) error {
	for {
		applied, moved, err := m.m.state()
		if err != nil || applied >= index {
			return err
		}
		select {
		case <-moved:
		case <-m.ctx.Done():
			return tables.ErrClosed
		case <-ctx.Done():
			return directory.Errorf("read", directory.NoLeader,
				"this server is behind and has not caught up in time: try again, or ask another")
		}
	}
}

// call sends q to another server, on a stream of its own, and reads an answer of at most limit bytes into out.
func (m *member) call(ctx context.Context, name, protocol string, q, out any, limit int) error {
	s, err := m.cfg.Link.Dial(ctx, replication.Name(name), protocol)
	if err != nil {
		return err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Cancel)()

	if err := s.Send(q); err != nil {
		return err
	}
	return s.Receive(out, limit)
}
