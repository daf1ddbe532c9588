package cluster

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"motcua/crypto/digest"
	"motcua/directory"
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
	trans   transport
	ctx     context.Context // ends with Close
	work    sync.WaitGroup  // Close waits for it
}

// Leader returns the name of the leader, "" if none is known, and whether it is this server.
func (m *member) Leader() (name string, self bool) {
	_, id := m.raft.LeaderWithID()
	return string(id), string(id) == m.cfg.Self && m.raft.State() == raft.Leader
}

// ledTerm returns the term that this server leads in. Terms only rise, so it did lead in a term that was the same
// before and after it was seen to lead.
func (m *member) ledTerm() (uint64, bool) {
	term := m.raft.CurrentTerm()
	return term, m.raft.State() == raft.Leader && m.raft.CurrentTerm() == term
}

// committed is up to where the log is committed, as far as this server may rely on it: Raft counts a leader's own
// entries before they are on its disk.
func (m *member) committed() uint64 { return m.logs.onDisk(m.raft.CommitIndex()) }

// local reads this server's tables as they are, whatever their age.
func (m *member) local(f func(r state.Reader, index uint64) error) error {
	if m.ctx.Err() != nil {
		return ErrClosed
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
			return ErrClosed
		case <-ctx.Done():
			return directory.Errorf("read", directory.NoLeader,
				"this server is behind and has not caught up in time: try again, or ask another")
		}
	}
}

// askMember asks another server once.
func (m *member) askMember(ctx context.Context, name string, a ask) (r reply, err error) {
	s, err := m.cfg.Link.Dial(ctx, replication.Name(name), askProtocol)
	if err != nil {
		return r, err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Cancel)()
	if err := s.Send(a); err != nil {
		return r, err
	}
	err = s.Receive(&r, maxReply)
	return r, err
}

// silenceSpread keeps the followers from noticing a silent leader in the same moment: each would vote for itself.
const silenceSpread = 80 * time.Millisecond

// watchSilence has Raft look at the silence of the leader when it has lasted for the time of a heartbeat. By itself it
// looks at intervals of one to two such times, and finds a dead leader only after up to three.
func (m *member) watchSilence() {
	patience := heartbeat + rand.N(silenceSpread)
	for {
		wait := patience
		name, self := m.Leader()
		m.trans.doze.look(self)
		if name != "" && !self && m.raft.State() == raft.Follower {
			silence := time.Since(m.raft.LastContact())
			if wait -= silence; wait <= 0 {
				m.lookNow()
				patience = heartbeat + rand.N(silenceSpread)
				wait = patience
			}
		}
		select {
		case <-time.After(wait):
		case <-m.ctx.Done():
			return
		}
	}
}

// lookNow wakes Raft: it looks again whenever the time of a heartbeat is made shorter.
func (m *member) lookNow() {
	m.setHeartbeat(heartbeat + 1)
	m.setHeartbeat(heartbeat)
}

// awake wakes the leader and returns Raft, for a transfer of leadership. A transfer that fails holds up all changes
// for ElectionTimeout, which is long while the leader dozes.
func (m *member) awake() *raft.Raft {
	m.trans.doze.wake(dozeAfter)
	return m.raft
}

func (m *member) setHeartbeat(t time.Duration) {
	r := m.raft.ReloadableConfig()
	r.HeartbeatTimeout, r.ElectionTimeout = t, max(t, heartbeat+1)
	if err := m.raft.ReloadConfig(r); err != nil {
		m.log.Error("raft's heartbeat could not be changed", "err", err)
	}
}
