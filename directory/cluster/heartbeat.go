package cluster

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// Every 50 to 100 ms, Raft's leader tells each follower what is committed. A request that only repeats the last one is
// sent less often, and serves as the heartbeat. While those requests wait for a disk or after a failure, the leader
// sends bare heartbeats.
const (
	repeatAfter    = 300 * time.Millisecond // since the follower's last answer
	heartbeatAfter = 400 * time.Millisecond // likewise
	heartbeatCheck = 200 * time.Millisecond
	// hastyHeartbeat replaces the last two for a follower of raftProtocol, which gives its leader up after 250 ms.
	hastyHeartbeat = 40 * time.Millisecond
)

// followerTable is what a leader knows of its followers. The zero value is ready for use.
type followerTable struct {
	mu   sync.Mutex
	rows map[raft.ServerID]followerRow
}

type followerRow struct {
	answered time.Time
	accepted emptyRequest // zero after entries, a refusal or an error
	awaited  bool         // a heartbeat is under way, and nothing was answered since
	hasty    bool         // it speaks only raftProtocol
}

// emptyRequest is all that a request without entries says.
type emptyRequest struct{ term, lastIndex, lastTerm, commit uint64 }

// emptyRequestOf returns zero for a request with entries, and for a bare heartbeat.
func emptyRequestOf(a *raft.AppendEntriesRequest) emptyRequest {
	if len(a.Entries) > 0 || a.PrevLogEntry == 0 {
		return emptyRequest{}
	}
	return emptyRequest{a.Term, a.PrevLogEntry, a.PrevLogTerm, a.LeaderCommitIndex}
}

func (t *followerTable) row(id raft.ServerID) followerRow {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.rows[id]
}

func (t *followerTable) update(id raft.ServerID, change func(*followerRow)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.rows == nil {
		t.rows = map[raft.ServerID]followerRow{}
	}

	row := t.rows[id]
	change(&row)
	t.rows[id] = row
}

// isRepeat tells whether a follower has accepted the same request, and has answered a moment ago. A bare heartbeat is
// never a repeat: linearizable reads rest on its answer.
func (t *followerTable) isRepeat(id raft.ServerID, a *raft.AppendEntriesRequest) bool {
	row, request := t.row(id), emptyRequestOf(a)
	same := request != emptyRequest{} && request == row.accepted
	return same && !row.hasty && time.Since(row.answered) < repeatAfter
}

// note records how a request has ended.
func (t *followerTable) note(
	id raft.ServerID, a *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse, err error,
) {
	t.update(id, func(row *followerRow) {
		if err == nil {
			row.answered, row.awaited = time.Now(), false
		}
		switch {
		case err != nil || !r.Success:
			row.accepted = emptyRequest{}
		case a.PrevLogEntry > 0 || len(a.Entries) > 0:
			row.accepted = emptyRequestOf(a)
		}
	})
}

// sendHeartbeats sends a heartbeat to each follower that has not answered lately, until the leader changes. One
// that hangs in a dial holds up the next only until the follower answers anything.
func (w *watch) sendHeartbeats(term uint64, moved <-chan struct{}) {
	for {
		check := heartbeatCheck
		for _, s := range w.raft.GetConfiguration().Configuration().Servers {
			row, after := w.followers.row(s.ID), heartbeatAfter
			if row.hasty {
				after, check = hastyHeartbeat, hastyHeartbeat
			}

			due := !row.awaited && time.Since(row.answered) >= after
			if due && string(s.ID) != w.cfg.Self {
				w.followers.update(s.ID, func(row *followerRow) { row.awaited = true })
				w.work.Go(func() {
					w.heartbeat(s, term)
					w.followers.update(s.ID, func(row *followerRow) { row.awaited = false })
				})
			}
		}
		if !w.pause(check, moved) {
			return
		}
	}
}

// heartbeat tells one server that this one leads in a term, and returns whether it agrees.
func (m *member) heartbeat(to raft.Server, term uint64) bool {
	var r raft.AppendEntriesResponse
	err := m.trans.AppendEntries(to.ID, to.Address, &raft.AppendEntriesRequest{RPCHeader: m.header(), Term: term}, &r)
	return err == nil && r.Success && r.Term == term
}

// header names this server as the sender of a request.
func (m *member) header() raft.RPCHeader {
	self := []byte(m.cfg.Self)
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: self, Addr: self}
}
