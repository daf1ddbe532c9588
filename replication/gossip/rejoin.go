package gossip

import (
	"math/rand/v2"
	"sync"
	"time"

	"motcua/replication/transport"
)

const (
	starvedFrom = 250 * time.Millisecond // by which a timer is late
	maxSkipped  = 3                      // rounds in a row
)

// shedding leaves out rounds, and their handshakes, while the process is short of processor time.
type shedding struct{ skipped int }

// skips tells whether to leave out a round whose timer was so late.
func (s *shedding) skips(late time.Duration) bool {
	if s.skipped++; late < starvedFrom || s.skipped > maxSkipped {
		s.skipped = 0
	}
	return s.skipped > 0
}

// run joins those who are missing and passes on changes of our Meta.
func (g *Gossip) run() {
	next := time.NewTimer(0)
	defer next.Stop()
	var load shedding
	settling, seen := settleRounds, 0
	for {
		select {
		case <-g.ctx.Done():
			return
		case due := <-next.C:
			if load.skips(time.Since(due)) {
				next.Reset(settleInterval)
				continue
			}
			there := g.Count()
			if there > seen+seen/10 { // many are back, and what one of them is told may be lost
				settling = settleRounds
			}
			seen = there
			g.rejoin(there)
			if g.Count() > there {
				g.hurry()
			}
			wait := rejoinInterval
			if settling > 0 {
				settling--
				wait = settleInterval
				g.compare(g.Members())
			}
			next.Reset(wait*3/4 + rand.N(wait/2))
		case <-g.changed.Sent():
			_ = g.list.UpdateNode(updateTime) // what has not gone out by then goes with the next round
		}
	}
}

// rejoin tries a few of the seeds that are not there: fewer if many others do so too, because dialling what does not
// answer costs a line more than all else.
func (g *Gossip) rejoin(there int) {
	var missing []Seed
	for _, s := range g.cfg.Seeds() {
		if s.Addr != "" && s.Name != g.cfg.Name && !g.IsUp(s.Name) {
			missing = append(missing, s)
		}
	}
	tries := min(rejoinAtOnce, float64(rejoinAtOnce*len(missing))/float64(there+1))
	rand.Shuffle(len(missing), func(i, j int) { missing[i], missing[j] = missing[j], missing[i] })
	var all sync.WaitGroup
	for _, s := range missing[:min(len(missing), int(tries+rand.Float64()))] {
		all.Go(func() { g.join(s) })
	}
	all.Wait()
}

// compare tells one of those that are there all that we know, and hears all that it knows.
func (g *Gossip) compare(there []Member) {
	if len(there) > 0 {
		m := there[rand.IntN(len(there))]
		g.join(Seed{m.Name, m.Addr})
	}
}

func (g *Gossip) join(s Seed) {
	at, err := transport.Lookup(g.ctx, s.Addr)
	if err == nil {
		_, err = g.list.Join([]string{string(s.Name) + "/" + at.String()})
	}
	if err != nil {
		g.log.Debug("peer does not join", "peer", s.Name, "err", err)
	}
}
