package client

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/replication"
)

// patience is how long one server is given to answer; hurry is after how long the next is asked beside it.
const (
	patience = 11 * time.Second // in which the link finds a connection dead and makes another
	hurry    = 700 * time.Millisecond
)

// longestReportWait bounds the time for which a report is left to one server. Nobody waits for a report, and a slow
// directory only gets slower if each comes to every server. So that time is twice what the last report took.
const longestReportWait = 8 * time.Second

// attempt is what came of asking one server, or is on the way: neither silent nor alone ends it.
type attempt struct {
	server   string
	response Response
	err      error
	raw      *Answer // the response, still to be read
	silent   bool    // it gives no sign of life
	alone    bool    // the request is to be put by itself
}

// conclusive tells whether the attempt ends the call: an answer does, be it a failure; silence, a server that finds no
// leader, or one that is to be upgraded first, does not.
func (a attempt) conclusive() bool {
	f, ok := errors.AsType[*directory.Error](a.err)
	return a.err == nil || ok && f.Code != directory.NoLeader && f.Code != directory.Newer
}

// race is one request on its way to one or more servers: the same request at two of them has one effect.
type race struct {
	c       *Client
	name    string
	q       Request
	left    []string // servers not asked yet
	running int
	calm    time.Time    // before which only a failure has the next server asked
	results chan attempt // has room for all that may come
}

// call asks servers until one answers. The next is asked when one fails, is silent or is slow.
func (c *Client) call(ctx context.Context, name string, q Request, out any) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if q.ID == (command.RequestID{}) {
		rand.Read(q.ID[:])
	}
	c.mu.Lock()
	q.AtLeast, q.Fresh = c.seen, c.fresh
	c.mu.Unlock()
	left := c.servers.orderFor(q)
	r := &race{c: c, name: name, q: q, left: left, results: make(chan attempt, 3*len(left))}
	if q.Op == OpReport {
		begun := time.Now()
		r.calm = begun.Add(min(2*time.Duration(c.lastReport.Load()), longestReportWait))
		defer func() { c.lastReport.Store(int64(time.Since(begun))) }()
	}
	a, ok := r.run(ctx)
	if !ok {
		return directory.Errorf(name, directory.NoLeader,
			"no server of the directory can be reached just now: try again later")
	}
	return c.conclude(a, out)
}

// run returns the attempt that ends the call, if one does.
func (r *race) run(ctx context.Context) (attempt, bool) {
	for r.ask(ctx); r.running > 0 && ctx.Err() == nil; {
		a, came := r.next(ctx)
		switch {
		case !came:
			r.ask(ctx)
			continue
		case a.silent && time.Now().Before(r.calm):
			continue
		case a.silent:
			r.c.servers.missed(a.server)
			r.ask(ctx)
			continue
		case a.alone:
			r.askAlone(ctx, a.server)
			continue
		}
		if a.raw != nil {
			a.response, a.err = a.raw.response()
		}
		if a.conclusive() {
			return a, true
		}
		r.running--
		r.c.servers.missed(a.server)
		r.c.log.Debug("directory server did not answer", "peer", a.server, "op", r.name, "err", a.err)
		r.ask(ctx)
	}
	return attempt{}, false
}

// ask asks the next server, if there is one left.
func (r *race) ask(ctx context.Context) {
	if len(r.left) == 0 {
		return
	}
	server := r.left[0]
	r.left = r.left[1:]
	r.running++
	if !r.c.sessions.join(server, r.q, r.results) {
		r.askAlone(ctx, server)
	}
}

func (r *race) askAlone(ctx context.Context, server string) {
	go func() {
		response, err := r.c.askOne(ctx, server, r.q)
		r.results <- attempt{server: server, response: response, err: err}
	}()
}

// next waits for something to come; while another server could be asked, only for a moment.
func (r *race) next(ctx context.Context) (attempt, bool) {
	var moment <-chan time.Time
	if len(r.left) > 0 {
		timer := time.NewTimer(max(hurry, time.Until(r.calm)))
		defer timer.Stop()
		moment = timer.C
	}
	select {
	case a := <-r.results:
		return a, true
	case <-moment:
	case <-ctx.Done():
	}
	return attempt{}, false
}

func (c *Client) conclude(a attempt, out any) error {
	if a.err != nil {
		return a.err
	}
	c.servers.answered(a.server)
	c.mu.Lock()
	c.seen = max(c.seen, a.response.Index)
	c.mu.Unlock()
	return decode(a.response.Body, out)
}

func decode(body []byte, out any) error {
	if out == nil {
		return nil
	}
	return cbor.Unmarshal(body, out)
}

// askOne puts a request to a server on a stream of its own.
func (c *Client) askOne(ctx context.Context, server string, q Request) (r Response, err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	s, err := c.link.Dial(ctx, replication.Name(server), Protocol)
	if err != nil {
		return r, err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(patience)
	if err := s.Send(q); err != nil {
		return r, err
	}
	if err := s.Receive(&r, MaxResponse); err != nil {
		return r, err
	}
	if r.Failure != nil {
		return r, r.Failure
	}
	return r, nil
}
