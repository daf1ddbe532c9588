package cluster

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"motcua/directory"
)

// Raft's timers. No read or write relies on them for its correctness.
const (
	// electionTimeout is Raft's heartbeat timeout, election timeout and leader lease. A follower checks its leader at
	// random intervals of one to two timeouts, so it gives a silent one up after one to three.
	electionTimeout = 1500 * time.Millisecond
	// commitTimeout is how long an idle leader waits, up to twice, before it tells the followers what is committed.
	// These requests are most of an idle server's packets.
	commitTimeout = 100 * time.Millisecond
	// startTimeout replaces electionTimeout while a starting server may not take part.
	startTimeout = time.Hour
)

const (
	// startStagger lies between the first elections of servers that start together, so that they do not split the vote.
	startStagger = 100 * time.Millisecond
	// handOverTime is how long a leader that stops waits for its successor.
	handOverTime = 500 * time.Millisecond
)

// joinElections lowers Raft's timeouts once this server may take part. Raft then checks for a leader at once, so a
// cluster that starts does not wait for a timeout.
func (c *Cluster) joinElections() {
	select {
	case <-c.contacts.gate.opened:
	case <-c.ctx.Done():
		return
	}

	rank := slices.IndexFunc(c.roster.electors(), func(m directory.Member) bool { return m.Name == c.cfg.Self })
	select {
	case <-time.After(time.Duration(rank) * startStagger):
	case <-c.ctx.Done():
		return
	}

	conf := c.raft.ReloadableConfig()
	conf.HeartbeatTimeout, conf.ElectionTimeout = electionTimeout, electionTimeout
	if err := c.raft.ReloadConfig(conf); err != nil {
		c.m.stop(err)
	}
}

// handOver has another server lead before this one stops. If that fails, the others elect one after their timeout.
func (c *Cluster) handOver() {
	moved := c.forwarder.news.next()
	if c.raft == nil || c.raft.State() != raft.Leader || len(c.roster.electors()) < 2 {
		return
	}

	c.raft.LeadershipTransfer() // its future is never answered while the disk hangs
	select {
	case <-moved:
	case <-time.After(handOverTime):
	}
}
