package client

import (
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/replication"
	"motcua/replication/rpc"
	"motcua/replication/transport"
)

// Beat is how often a server shows that it is at work on calls. Once they have waited for some time, it may pause for
// a quarter of that time.
const Beat = 50 * time.Millisecond

// The times of a session.
const (
	// without a sign of life, and twice the way there, after which a server is silent
	quietAtLeast = 150 * time.Millisecond
	deadAfter    = 4 * time.Second // without one, after which the session is given up
	idleAfter    = time.Minute     // without a call, after which it is closed
	aloneFor     = 5 * time.Minute // for which a server that has no sessions is asked call by call
)

// sessions are those of one client, by server.
type sessions struct {
	link    *transport.Transport
	servers *serverOrder

	mu    sync.Mutex
	open  map[string]*session
	alone map[string]time.Time // servers without sessions, and until when that is believed
}

func newSessions(l *transport.Transport, servers *serverOrder) *sessions {
	return &sessions{link: l, servers: servers, open: map[string]*session{}, alone: map[string]time.Time{}}
}

// session is a long-lived stream to one server. It takes calls from the moment it is made.
type session struct {
	all    *sessions
	server string
	sender *rpc.Sender[Call]

	mu      sync.Mutex
	ended   bool
	calls   rpc.Pending[*waiting]
	size    int       // of their requests
	heard   time.Time // while calls wait: when a frame last came, or since when one could
	waited  time.Time // likewise, of a frame with answers
	quiet   time.Duration
	started bool // the server has agreed
}

// waiting is a call without an answer.
type waiting struct {
	out  chan<- attempt
	size int
	told bool // that the server is silent
}

// join puts a request on the session with a server. What becomes of it comes through out: at most a silent attempt and
// then a last one. It is false where the request must be put by itself.
func (all *sessions) join(server string, q Request, out chan<- attempt) bool {
	b, err := cbor.Marshal(q)
	if err != nil || len(b) > MaxSessionItem {
		return false
	}
	s := all.with(server)
	return s != nil && s.put(b, out)
}

// with returns the session with a server, a new one if there is none; nil if the server has none.
func (all *sessions) with(server string) *session {
	all.mu.Lock()
	defer all.mu.Unlock()
	if s := all.open[server]; s != nil {
		return s
	}
	if time.Now().Before(all.alone[server]) {
		return nil
	}
	s := &session{all: all, server: server, quiet: hurry}
	s.sender = rpc.NewSender(FrameLimits(patience),
		func(c Call) int { return len(c.Request) }, func(c []Call) any { return Calls{c} })
	all.open[server] = s
	go s.run()
	return s
}

// put queues a request; it is false if the session is over or has too many.
func (s *session) put(request []byte, out chan<- attempt) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ended || s.calls.Len() >= MaxSessionCalls || s.size+len(request) > MaxSessionOpen {
		return false
	}
	now := time.Now()
	if s.calls.Len() == 0 {
		s.heard, s.waited = now, now
	}
	silent := now.Sub(s.heard) > s.allowedSilence()
	if silent {
		out <- attempt{server: s.server, silent: true}
	}
	number := s.calls.Add(&waiting{out, len(request), silent})
	s.size += len(request)
	s.sender.Put(Call{number, request})
	return true
}

// run carries calls until the session breaks or has none for long.
func (s *session) run() {
	err := s.carry()
	all := s.all
	all.mu.Lock()
	delete(all.open, s.server)
	without := !s.started && refusesSessions(err)
	if without {
		all.alone[s.server] = time.Now().Add(aloneFor)
	}
	all.mu.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ended = true
	for w := range s.calls.All() {
		// Once the session has begun, the server may have got the call: the same request is put once more, by itself.
		w.out <- attempt{server: s.server, err: err, alone: s.started || without}
	}
}

// refusesSessions: the server is of a version that has no sessions, or it wants no more of them from this office.
func refusesSessions(err error) bool {
	r, ok := errors.AsType[*transport.Refused](err)
	return ok && (r.Why == transport.UnknownProtocol || r.Why == transport.Busy) || errors.Is(err, io.EOF)
}

// carry opens the stream and serves it to its end.
func (s *session) carry() error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	begin := time.Now()
	st, err := s.all.link.Dial(ctx, replication.Name(s.server), SessionProtocol)
	if err != nil {
		return err
	}
	defer st.Cancel()
	st.SetReadDeadline(begin.Add(patience))
	var welcome Answers
	if err := st.Receive(&welcome, MaxFrame); err != nil {
		return err
	}
	s.receive(welcome)
	st.SetReadDeadline(time.Time{})
	s.begin(time.Since(begin))
	var work sync.WaitGroup
	defer work.Wait()
	over := make(chan struct{})
	defer close(over)
	work.Go(func() { s.sender.Run(over, st, s.watch) })
	return rpc.Receive(st, MaxFrame, func(a Answers) error { s.receive(a); return nil })
}

// begin notes that the server has agreed, and how long that took.
func (s *session) begin(took time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.started, s.quiet = true, min(quietAtLeast+2*took, hurry)
	s.heard, s.waited = time.Now(), time.Now()
}

// allowedSilence is how long the next frame may take before the server counts as silent. See Beat.
func (s *session) allowedSilence() time.Duration {
	return s.quiet + min(s.heard.Sub(s.waited)/4, deadAfter/4)
}

// receive takes one frame in.
func (s *session) receive(a Answers) {
	s.all.servers.led(a.Leader)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.calls.Len() > 0 {
		s.heard = time.Now()
	}
	if len(a.Answers) > 0 {
		s.waited = s.heard
	}
	for i, answer := range a.Answers {
		if w, ok := s.calls.Take(answer.Number); ok {
			s.size -= w.size
			w.out <- attempt{server: s.server, raw: &a.Answers[i], alone: answer.Alone}
		}
	}
}

// watch tells the calls when the server has become silent. It is false when the session is to end, else it returns
// when to look again.
func (s *session) watch(bool) (time.Duration, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	silence := time.Since(s.heard)
	switch {
	case s.calls.Len() == 0:
		s.ended = silence >= idleAfter // whoever comes now has a session of his own
		return idleAfter - silence, !s.ended
	case silence < s.allowedSilence():
		return s.allowedSilence() - silence, true
	}
	for w := range s.calls.All() {
		if !w.told {
			w.told = true
			w.out <- attempt{server: s.server, silent: true}
		}
	}
	return deadAfter - silence, silence < deadAfter
}
