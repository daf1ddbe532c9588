package server

import (
	"context"
	"errors"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/state"
	"motcua/replication/rpc"
	"motcua/replication/transport"
)

// sessionsPerOffice is how many sessions a node may have here at once: one, and those that a machine which was
// switched off has left behind.
const sessionsPerOffice = 8

// workerIdle is how long a worker waits for another call.
const workerIdle = 2 * time.Second

// slowestBeat stays well below the four seconds after which a node gives a session up.
const slowestBeat = time.Second

// session is one stream of a node's calls.
type session struct {
	s      *nodeService
	from   transport.Caller
	office directory.OfficeCode
	sender *rpc.Sender[client.Answer]
	work   sync.WaitGroup
	jobs   chan numbered // for a worker that has nothing to do

	mu     sync.Mutex
	open   int       // calls without an answer
	size   int       // bytes of their requests
	waited time.Time // since when they have had no answer
}

// numbered is a call that is being answered.
type numbered struct {
	caller
	number uint64
	size   int
}

// converse serves a session until its stream breaks.
func (s *nodeService) converse(ctx context.Context, from transport.Caller, st *transport.Stream) {
	office := directory.OfficeCode(from.Peer.Name)
	if !s.sessions.enter(office) {
		s.log.Warn("office has too many sessions", "office", office)
		return
	}
	defer s.sessions.leave(office)
	ctx, cancel := context.WithCancel(ctx)
	v := &session{s: s, from: from, office: office, jobs: make(chan numbered)}
	size := func(a client.Answer) int { return len(a.Response) }
	v.sender = rpc.NewSender(client.FrameLimits(requestTime), size, v.frame)
	defer v.work.Wait()
	defer cancel()
	v.work.Go(func() { v.sender.Run(ctx.Done(), st, v.beat(st)) })
	err := rpc.Receive(st, client.MaxFrame, func(frame client.Calls) error { return v.take(ctx, frame) })
	if errors.Is(err, errTooManyCalls) {
		s.log.Warn("office does not keep to the bounds of a session", "office", office)
	}
}

var errTooManyCalls = errors.New("too many calls, or too large ones")

// take starts to answer the calls of a frame.
func (v *session) take(ctx context.Context, frame client.Calls) error {
	size := 0
	for _, c := range frame.Calls {
		size += len(c.Request)
	}
	if frame.Validate() != nil || !v.begin(len(frame.Calls), size) {
		return errTooManyCalls
	}
	together := map[client.Freshness][]numbered{}
	for _, c := range frame.Calls {
		n := numbered{office: v.office, number: c.Number, size: len(c.Request)}
		err := cbor.Unmarshal(c.Request, &n.q)
		switch {
		case err != nil:
			v.answer(n, client.Response{}, err)
		case n.q.Op == client.OpLookup || n.q.Op == client.OpProve: // which take microseconds each
			together[n.q.Fresh] = append(together[n.q.Fresh], n)
		default:
			v.respond(ctx, n)
		}
	}
	for _, group := range together {
		v.work.Go(func() { v.readTogether(ctx, group) })
	}
	return nil
}

// respond has a worker answer a call. Workers stay: the stack of a new goroutine has to grow first, which takes as
// long as the call.
func (v *session) respond(ctx context.Context, n numbered) {
	select {
	case v.jobs <- n:
		return
	default:
	}
	v.work.Go(func() {
		for {
			r, err := v.s.respondTo(ctx, v.from.Addr, n.caller)
			v.answer(n, r, err)
			select {
			case n = <-v.jobs:
			case <-time.After(workerIdle):
				return
			case <-ctx.Done():
				return
			}
		}
	})
}

// begin notes calls that wait from now on, if there is room for them.
func (v *session) begin(n, size int) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.open+n > client.MaxSessionCalls || v.size+size > client.MaxSessionOpen {
		return false
	}
	if v.open == 0 {
		v.waited = time.Now()
	}
	v.open, v.size = v.open+n, v.size+size
	v.sender.Wake()
	return true
}

// readTogether answers questions that want the same freshness from one view of the tables, after one check.
func (v *session) readTogether(ctx context.Context, group []numbered) {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	strictest := group[0].caller
	for _, n := range group {
		strictest.q.AtLeast = max(strictest.q.AtLeast, n.q.AtLeast)
	}
	fresh, err := v.s.freshness(ctx, strictest)
	done := 0
	if err == nil {
		err = v.s.store.read(ctx, fresh, func(t state.Reader) error {
			for _, n := range group {
				r, err := v.s.readOne(t, n.caller)
				v.answer(n, r, err)
				done++
			}
			return nil
		})
	}
	for _, n := range group[done:] {
		v.answer(n, client.Response{}, err)
	}
}

// readOne answers one of several questions.
func (s *nodeService) readOne(t state.Reader, c caller) (client.Response, error) {
	if err := s.allow(c); err != nil {
		return client.Response{}, err
	}
	return respondTo(s.read(t, c))
}

// answer queues the answer to a call.
func (v *session) answer(n numbered, r client.Response, err error) {
	if err != nil {
		r = client.Response{Failure: failure(v.s.log, n.q, v.from, err)}
	}
	b, err := cbor.Marshal(r)
	if err != nil || len(b) > client.MaxSessionItem {
		// It has no place in a session, so the node puts the request by itself.
		v.queue(n, client.Answer{Number: n.number, Alone: true})
		return
	}
	v.queue(n, client.Answer{Number: n.number, Response: b})
}

func (v *session) queue(n numbered, a client.Answer) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.open, v.size = v.open-1, v.size-n.size
	v.waited = time.Now()
	v.sender.Put(a)
}

// frame packs answers, and tells the node who leads.
func (v *session) frame(answers []client.Answer) any {
	leader, _ := v.s.store.cluster.Leader()
	return client.Answers{Answers: answers, Leader: leader}
}

// beat sends signs of life while calls wait and no answer goes out. The longer that lasts, the fewer it sends: a slow
// server may owe answers to every node at once.
func (v *session) beat(st *transport.Stream) rpc.Watch {
	due := time.Now() // zero: none is due. The first tells the node that it is welcome.
	return func(sent bool) (time.Duration, bool) {
		if !sent && !due.IsZero() && time.Until(due) <= 0 {
			if sent = v.sender.Beat(st) == nil; !sent {
				return 0, false
			}
		}
		v.mu.Lock()
		defer v.mu.Unlock()
		if v.open == 0 {
			due = time.Time{}
			return rpc.Never, true
		}
		if sent || due.IsZero() { // a call that comes does not put the beat off
			due = time.Now().Add(min(max(client.Beat, time.Since(v.waited)/4), slowestBeat))
		}
		return time.Until(due), true
	}
}

// sessionCount counts the sessions of each office.
type sessionCount struct {
	mu   sync.Mutex
	open map[directory.OfficeCode]int
}

// enter counts one more, if the office may have it.
func (c *sessionCount) enter(o directory.OfficeCode) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.open[o] >= sessionsPerOffice {
		return false
	}
	if c.open == nil {
		c.open = map[directory.OfficeCode]int{}
	}
	c.open[o]++
	return true
}

func (c *sessionCount) leave(o directory.OfficeCode) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.open[o]--; c.open[o] == 0 {
		delete(c.open, o)
	}
}
