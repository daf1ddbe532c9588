package follow

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"motcua/directory/client"
	"motcua/directory/edition"
	"motcua/replication"
	"motcua/replication/gossip"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// Gossip is what the follower knows of other machines, see [gossip.Gossip].
type Gossip interface {
	Members() []gossip.Member
	Answering() []replication.Name
}

// The measures of taking editions from peers. The directory is left time to bring one first, so that it does not come
// twice.
const (
	peerPause   = time.Second
	lookAtPeers = 30 * time.Second
	peersAsked  = 8 // one after the other, for one edition
)

// peersJob takes newer editions from the peers that gossip names, and now and then from any that is ahead: those that
// were asked may have been busy.
func (f *Follower) peersJob(peers Gossip) job.Job {
	installed, graceEnds := f.cfg.Replica.Watch(), time.Now().Add(startGrace)
	pause := func() time.Duration { return lookAtPeers/2 + rand.N(lookAtPeers) }
	next := pause()
	due := time.Now().Add(next)
	step := func(ctx context.Context) (time.Duration, error) {
		if woken := time.Now().Before(due); woken {
			wait(ctx, peerPause/2+rand.N(peerPause))
			f.yieldToDirectory(ctx, installed, graceEnds)
		} else {
			f.askWhoAnswers(ctx, peers)
		}
		f.takeFromAny(ctx, peers)
		next = pause()
		due = time.Now().Add(next)
		return next, nil
	}
	return job.Job{Name: "directory/from-peers", Step: step, Delay: next, Wake: f.newer.Sent}
}

// askWhoAnswers asks one of the peers that can be reached, whatever gossip says of its edition, where no server of the
// directory can: the others may think that this office is gone, and tell it nothing.
func (f *Follower) askWhoAnswers(ctx context.Context, peers Gossip) {
	if slices.ContainsFunc(f.cfg.Link.Connected(), f.cfg.Replica.IsMember) {
		return
	}
	if answering := peers.Answering(); len(answering) > 0 {
		f.takeFromPeer(ctx, answering[rand.N(len(answering))], new(job.Signal))
	}
}

// takeFromAny asks peers that are ahead, the next whenever none has begun to answer within a moment, until one has
// brought an edition.
func (f *Follower) takeFromAny(ctx context.Context, peers Gossip) {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	done, coming := make(chan bool, peersAsked), new(job.Signal)
	asked, left, slow := map[replication.Name]bool{}, 0, false
	for ctx.Err() == nil {
		var moment <-chan time.Time
		newer := f.newer.Sent()
		if name, ok := f.ahead(peers, asked); ok && !slow && len(asked) < peersAsked {
			asked[name], left = true, left+1
			running.Go(func() { done <- f.takeFromPeer(ctx, name, coming) })
			moment, newer = time.After(peerPause), nil // or a burst of gossip would have all asked at once
		} else if left == 0 {
			return
		}
		select {
		case <-moment:
		case <-newer: // another has it
		case <-coming.Sent():
			slow = true // or it would come twice over a slow line
		case good := <-done:
			if left--; good {
				return
			}
		case <-ctx.Done():
		}
	}
}

func (f *Follower) takeFromPeer(ctx context.Context, name replication.Name, coming *job.Signal) bool {
	before := f.cfg.Replica.Number()
	err := f.takeFrom(func(held edition.Held) ([]byte, error) {
		return client.AskEdition(ctx, f.cfg.Link, name, held, 0, coming.Send)
	})
	if err != nil && ctx.Err() == nil {
		f.cfg.Log.Debug("no edition from a peer", "peer", name, "err", err)
	}
	return err == nil && f.cfg.Replica.Number() > before
}

func wait(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// ahead returns a peer with a newer edition, as far as gossip knows, that was not asked yet; one of the directory's
// servers, which Run asks anyway, only where there is no other.
func (f *Follower) ahead(peers Gossip, asked map[replication.Name]bool) (replication.Name, bool) {
	var nodes, servers []replication.Name
	for _, m := range peers.Members() {
		switch {
		case m.Meta.Edition <= f.cfg.Replica.Number() || asked[m.Name]:
		case f.cfg.Replica.IsMember(m.Name):
			servers = append(servers, m.Name)
		default:
			nodes = append(nodes, m.Name)
		}
	}
	if len(nodes) == 0 {
		nodes = servers
	}
	if len(nodes) == 0 {
		return "", false
	}
	return nodes[rand.N(len(nodes))], true
}

// handOut answers a peer that asks for an edition.
func (f *Follower) handOut(ctx context.Context, from transport.Caller, s *transport.Stream) {
	if err := f.editions.Serve(ctx, from, s); err != nil {
		f.cfg.Log.Debug("edition not handed out", "peer", from.Peer.Name, "err", err)
	}
}

// startGrace is how long after its start a node leaves its first edition to a server that it is connected to. When a
// whole province starts, the servers are slow and all peers are ahead: asking them too would multiply the work.
const startGrace = 10 * time.Second

func (f *Follower) yieldToDirectory(ctx context.Context, installed <-chan struct{}, until time.Time) {
	if slices.ContainsFunc(f.cfg.Link.Connected(), f.cfg.Replica.IsMember) {
		select {
		case <-installed:
		case <-time.After(time.Until(until)):
		case <-ctx.Done():
		}
	}
}
