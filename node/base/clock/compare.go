package clock

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"motcua/replication"
	"motcua/replication/job"
)

// Others are the machines whose clocks are compared with this one.
type Others struct {
	// Servers are those of the directory, and Offices the other nodes.
	Servers, Offices func() []replication.Name
	// IsUp tells who is likely to answer.
	IsUp func(replication.Name) bool
	// Ask returns the time of one of them.
	Ask func(context.Context, replication.Name) (time.Time, error)
}

// The pace of comparing.
const (
	tick         = 5 * time.Second
	compareEvery = 10 * time.Minute
	retryEvery   = time.Minute // after a comparison that has settled nothing
	askTime      = 5 * time.Second
	stragglers   = 500 * time.Millisecond // for the others, once one has answered
	neighbours   = 4
)

// Jobs compare the clock with others and keep its file.
func (c *Clock) Jobs(o Others) []job.Job {
	var last comparison
	var saved time.Time
	keep := func() error {
		if !c.isDirty() && time.Since(saved) < saveEvery {
			return nil
		}
		saved = time.Now()
		return c.write()
	}
	start := func(ctx context.Context) error {
		last = c.compareFirst(ctx, o)
		return keep()
	}
	look := func(ctx context.Context) error {
		if servers := o.up(o.Servers()); last.isOld(c.Status().Source, len(servers)) {
			last = c.compare(ctx, o, servers)
		}
		return keep()
	}
	return []job.Job{{Name: "clock/compare", Start: start, Do: look, Delay: tick, Every: tick, Stop: c.save}}
}

// compareFirst is the comparison for which acts wait after a start, startWait at most.
func (c *Clock) compareFirst(ctx context.Context, o Others) comparison {
	defer c.endWaiting()
	defer time.AfterFunc(startWait, c.endWaiting).Stop()
	first := c.compare(ctx, o, o.Servers()) // nobody is known to be up yet
	if !first.settled {
		first.asked = false // the line may have come up meanwhile
	}
	return first
}

func (c *Clock) isDirty() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.dirty
}

// comparison is how the last one went.
type comparison struct {
	at      time.Time
	servers int // that were asked and could have answered
	asked   bool
	settled bool
	source  Source // after it
}

// isOld tells whether to compare again, given the present source and how many servers are up.
func (x comparison) isOld(source Source, servers int) bool {
	switch {
	case !x.asked, source != x.source, x.servers == 0 && servers > 0:
		return true
	case x.settled:
		return time.Since(x.at) >= compareEvery
	}
	return time.Since(x.at) >= retryEvery
}

// compare asks the servers, and some neighbours too unless the servers agree with this office.
func (c *Clock) compare(ctx context.Context, o Others, servers []replication.Name) comparison {
	began := c.Now()
	heard := c.ask(ctx, o, servers, true)
	x := comparison{at: time.Now(), servers: len(servers), asked: len(servers) > 0}
	if len(heard) == 0 && !slices.ContainsFunc(servers, o.IsUp) {
		x.servers, x.asked = 0, false
	}
	own := c.Status().own()
	if winner, ok := vote(own, heard); !ok || winner.time.Sub(own).Abs() > Limit {
		offices := o.up(o.Offices())
		rand.Shuffle(len(offices), func(i, j int) { offices[i], offices[j] = offices[j], offices[i] })
		heard = append(heard, c.ask(ctx, o, offices[:min(len(offices), neighbours)], false)...)
		x.asked = x.asked || len(offices) > 0
	}
	if c.Now().Sub(began).Abs() > time.Minute { // the machine has slept, or an officer has told the time
		return comparison{}
	}

	mayBeTold := len(heard) > 0 && c.Status().Source == None
	if mayBeTold {
		c.telling.Add(1)
		defer c.telling.Add(-1)
	}
	x.settled = c.hear(heard)
	x.source = c.Status().Source
	if mayBeTold && x.source != None {
		c.told()
	}
	return x
}

func (o Others) up(names []replication.Name) []replication.Name {
	return slices.DeleteFunc(names, func(n replication.Name) bool { return !o.IsUp(n) })
}

// ask asks all at once, and returns the times that can be true. The seconds that this takes are not counted.
func (c *Clock) ask(ctx context.Context, o Others, names []replication.Name, server bool) (out []reading) {
	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()
	answers := make(chan time.Time, len(names))
	for _, name := range names {
		go func() {
			t, err := o.Ask(ctx, name)
			if err != nil {
				c.cfg.Log.Debug("time not told", "peer", name, "err", err)
				t = time.Time{}
			}
			answers <- t
		}()
	}
	for range names {
		if t := <-answers; !t.IsZero() && !c.isTooEarly(t, c.cfg.Machine()) {
			out = append(out, reading{t, server})
			defer time.AfterFunc(stragglers, cancel).Stop()
		}
	}
	return out
}
