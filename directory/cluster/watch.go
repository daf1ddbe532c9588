package cluster

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"motcua/replication"
)

// A server that has been silent for suspectAfter gets a TCP connection. If its machine accepts that, the process is
// only slow, and is waited for until slowPatience. Otherwise it is given up after probeTicks.
const (
	suspectAfter = 500 * time.Millisecond
	slowPatience = 8 * time.Second // so that the next leader answers within the ten seconds of a request
	// The wait for the connection is counted in ticks, so a time in which this server stood still counts as one.
	probeTick  = 50 * time.Millisecond
	probeTicks = 5
)

// watch decides when a leader is given up, and starts the election of the next. Raft's own timers cannot: its lease is
// fixed, and a follower's timeout is never shorter. So they are all slowPatience, and watch acts before them.
//
// Only availability depends on watch. It does to Raft what a timer or another server may do at any moment.
type watch struct {
	*member
	news       *news
	lastAnswer atomic.Int64 // how long the last answer to a pre-vote took, a time.Duration
}

// run watches one leader after the other, until the cluster is closed.
func (w *watch) run() {
	for w.ctx.Err() == nil {
		moved := w.news.next()
		term, leads := w.ledTerm()
		switch leader, self := w.Leader(); {
		case leads && self:
			w.work.Go(func() { w.sendHeartbeats(term, moved) })
			w.watchFollowers(term, moved)
		case leader != "" && leader != w.cfg.Self:
			w.watchLeader(leader, term, moved)
		default:
			w.elect(moved)
		}
	}
}

// pause waits. It returns false at once when the leader changes or the cluster is closed.
func (w *watch) pause(d time.Duration, moved <-chan struct{}) bool {
	select {
	case <-time.After(d):
		return true
	case <-moved:
	case <-w.ctx.Done():
	}
	return false
}

// watchLeader runs on a follower, until the leader changes.
func (w *watch) watchLeader(leader string, term uint64, moved <-chan struct{}) {
	q := quorum{
		servers: func() ([]raft.Server, int) { return []raft.Server{{ID: raft.ServerID(leader)}}, 1 },
		heard:   func(raft.ServerID) time.Time { return w.raft.LastContact() },
		since:   time.Now(),
	}
	for w.awaitSilence(q, moved) {
		if w.isLost(q, moved) {
			w.log.Warn("the leader does not answer, and is given up", "leader", leader, "term", term)
			w.dropLeader(term)
		}
	}
}

// watchFollowers runs on the leader, until the leader changes.
func (w *watch) watchFollowers(term uint64, moved <-chan struct{}) {
	q := quorum{
		servers: w.otherVoters,
		heard:   func(id raft.ServerID) time.Time { return w.followers.row(id).answered },
		since:   time.Now(),
	}
	handedOver := false
	for w.awaitSilence(q, moved) {
		lost := w.isLost(q, moved)
		if err := w.fit(); err != nil && !handedOver {
			w.log.Warn("this server steps down", "term", term, "err", err)
			handedOver = w.handOver(q, term)
		} else if lost {
			w.log.Warn("no majority answers: this server steps down", "term", term)
			w.dropLeader(term)
		}
	}
}

// handOver asks the follower that answered last to start an election. The followers would wait for a leader whose disk
// hangs, because its process runs.
func (w *watch) handOver(q quorum, term uint64) bool {
	servers, _ := q.byLastAnswer()
	if now, leads := w.ledTerm(); !leads || now != term || len(servers) == 0 {
		return false
	}
	return w.startElectionAt(servers[0].ID) == nil
}

// quorum is the servers that this one must hear from: the leader for a follower, and enough followers for a leader.
type quorum struct {
	servers func() (all []raft.Server, needed int)
	heard   func(raft.ServerID) time.Time
	since   time.Time // silence counts from here at the earliest
}

func (q quorum) silenceOf(id raft.ServerID) time.Duration {
	return min(time.Since(q.heard(id)), time.Since(q.since))
}

// byLastAnswer returns the servers, the one that was heard last first.
func (q quorum) byLastAnswer() (all []raft.Server, needed int) {
	all, needed = q.servers()
	slices.SortFunc(all, func(a, b raft.Server) int { return q.heard(b.ID).Compare(q.heard(a.ID)) })
	return all, needed
}

// awaitSilence returns true once too few servers have been heard for suspectAfter, and false if the leader changes.
func (w *watch) awaitSilence(q quorum, moved <-chan struct{}) bool {
	for wait := probeTick; w.pause(wait, moved); {
		wait = suspectAfter
		if all, needed := q.byLastAnswer(); needed > 0 && needed <= len(all) {
			wait -= q.silenceOf(all[needed-1].ID)
		}
		if wait <= 0 {
			return true
		}
	}
	return false
}

// isLost probes the servers, and tells whether too few of them answer or are only slow.
func (w *watch) isLost(q quorum, moved <-chan struct{}) bool {
	ctx, cancel := context.WithCancel(w.ctx)
	defer cancel()
	all, needed := q.servers()
	listens := make([]atomic.Bool, len(all))
	for i, s := range all {
		w.work.Go(func() { listens[i].Store(w.cfg.Link.Listens(ctx, replication.Name(s.ID))) })
	}

	begun := time.Now()
	for range probeTicks {
		if !w.pause(probeTick, moved) {
			return false
		}
	}

	for i, s := range all {
		answers := q.heard(s.ID).After(begun.Add(-suspectAfter))
		isSlow := listens[i].Load() && q.silenceOf(s.ID) < slowPatience
		if answers || isSlow {
			needed--
		}
	}
	return needed > 0
}
