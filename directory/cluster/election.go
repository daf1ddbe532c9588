package cluster

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

const (
	// electionSpread keeps the servers from standing in the same moment: each would vote for itself. It doubles with
	// each election that finds no leader, so that slow disks get the time to store their votes.
	electionSpread = 120 * time.Millisecond
	// preVoteTime is how long a pre-vote waits, beyond twice the time of the last answer. Asking again soon also makes
	// QUIC notice that a cut line is back.
	preVoteTime = 300 * time.Millisecond
	// refusalGrace is how long the other answers to a pre-vote are awaited after a refusal.
	refusalGrace = 100 * time.Millisecond
)

// elect stands for election again and again, until a leader is known.
func (w *watch) elect(moved <-chan struct{}) {
	spread, term := electionSpread, w.raft.CurrentTerm()
	for w.pause(spread/8+rand.N(spread), moved) {
		if now := w.raft.CurrentTerm(); now != term {
			spread, term = min(2*spread, slowPatience), now
			continue
		}
		if w.mayStand() && w.winsPreVote(term+1, moved) {
			w.stand(term)
		}
	}
}

func (w *watch) mayStand() bool {
	isVoter := func(s raft.Server) bool { return string(s.ID) == w.cfg.Self && s.Suffrage == raft.Voter }
	return w.fit() == nil && slices.ContainsFunc(w.raft.GetConfiguration().Configuration().Servers, isVoter)
}

// winsPreVote tells whether a majority would vote for this server in a term (Ongaro's thesis, section 9.6). A server
// that still has a leader refuses. Raft holds no pre-vote itself when it is asked to start an election.
func (w *watch) winsPreVote(term uint64, moved <-chan struct{}) bool {
	request := &raft.RequestPreVoteRequest{RPCHeader: w.header(), Term: term, LastLogIndex: w.raft.LastIndex()}
	var err error
	if request.LastLogTerm, err = w.termOf(request.LastLogIndex); err != nil {
		return false // the log has just been replaced
	}

	begun := time.Now()
	others, missing := w.otherVoters()
	answers := make(chan *raft.RequestPreVoteResponse, len(others)) // nil: no answer
	for _, s := range others {
		w.work.Go(func() {
			r := new(raft.RequestPreVoteResponse)
			if w.trans.RequestPreVote(s.ID, s.Address, request, r) != nil {
				r = nil
			} else {
				w.lastAnswer.Store(int64(min(time.Since(begun), rpcTimeout)))
			}
			answers <- r
		})
	}

	late := time.After(preVoteTime + 2*time.Duration(w.lastAnswer.Load()))
	for open := len(others); missing > 0 && open >= missing; open-- {
		select {
		case r := <-answers:
			switch {
			case r == nil:
			case r.Term > term:
				w.dropLeader(r.Term)
				return false
			case r.Granted:
				missing--
			default:
				late = time.After(refusalGrace + time.Since(begun))
			}
		case <-late:
			return false
		case <-moved:
			return false
		}
	}
	return missing <= 0
}

// stand starts an election, unless another server has done so since a term.
func (w *watch) stand(term uint64) {
	if leader, _ := w.Leader(); leader != "" || w.raft.CurrentTerm() != term {
		return
	}

	// A candidate ignores the request to start an election. A later term makes it a follower.
	if w.raft.State() == raft.Candidate {
		w.dropLeader(term + 1)
	}
	if err := w.startElectionAt(raft.ServerID(w.cfg.Self)); err != nil {
		w.log.Debug("no election was started; tried again", "err", err)
	}
}

// startElectionAt has a server stand at once, as in a transfer of leadership.
func (m *member) startElectionAt(id raft.ServerID) error {
	request := &raft.TimeoutNowRequest{RPCHeader: m.header()}
	return m.trans.TimeoutNow(id, raft.ServerAddress(id), request, new(raft.TimeoutNowResponse))
}

// dropLeader makes this server a follower without a leader in a term, by a heartbeat that names no sender. Raft
// ignores it if it is in a later term. The server keeps its vote.
func (m *member) dropLeader(term uint64) { m.dropLeaderAt(raft.ServerID(m.cfg.Self), term) }

// dropLeaderAt is dropLeader for any server.
func (m *member) dropLeaderAt(id raft.ServerID, term uint64) {
	request := &raft.AppendEntriesRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}, Term: term}
	err := m.trans.NetworkTransport.AppendEntries(id, raft.ServerAddress(id), request, new(raft.AppendEntriesResponse))
	if err != nil {
		m.log.Debug("the leader was not dropped; tried again", "err", err)
	}
}
