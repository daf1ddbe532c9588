package clonecheck

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"motcua/replication/transport"
)

// arbiter keeps one seat for each key.
type arbiter struct {
	log   *slog.Logger
	mu    sync.Mutex
	seats map[string]*sitter // by TLS key
}

// sitter is a machine that has a seat or asks for it. Only its own handler uses its stream.
type sitter struct {
	Machine
	stream *transport.Stream
	rivals chan rival
	gone   chan struct{} // closed once the seat is free
	ousted *Machine      // whom it has made stop
}

// rival asks a sitter for its seat, and is told whether the sitter has answered the roll call.
type rival struct {
	Machine
	alive chan bool
}

// Serve makes a link an arbiter for the peers that it knows.
func Serve(l *transport.Transport, log *slog.Logger) {
	a := &arbiter{log: log, seats: map[string]*sitter{}}
	l.Handle(Protocol, transport.Known, a.serve)
}

func (a *arbiter) serve(ctx context.Context, from transport.Caller, st *transport.Stream) {
	defer context.AfterFunc(ctx, st.Cancel)()
	s, key := &sitter{stream: st, rivals: make(chan rival), gone: make(chan struct{})}, string(from.TLSPoint)
	if !s.hear(&s.Machine) {
		return
	}
	s.Addr, s.heard = from.Addr, time.Now()
	for held := a.take(key, s); held != nil; held = a.take(key, s) {
		// The newcomer may have crashed while it waited, and the holder be its next run. They ran at the same time only
		// if the newcomer answers now, and the holder after it.
		if !s.tell(rollCall, Machine{}) || !s.hear(new(Machine)) {
			return
		}
		if held.answers(s.Machine) {
			a.log.Warn("two machines run with one key: the later one is told to stop",
				"peer", from.Peer.Name, "addr", s.Addr, "other", held.Addr)
			if !s.before(held.Machine) {
				s.tell(stop, held.Machine)
				return
			}
			s.ousted = &held.Machine
		}
		<-held.gone
	}
	defer a.leave(key, s)
	if s.tell(seated, Machine{}) && (s.ousted == nil || s.tell(stopped, *s.ousted)) {
		s.sit()
	}
}

// take gives s the seat, or returns who has it.
func (a *arbiter) take(key string, s *sitter) *sitter {
	a.mu.Lock()
	defer a.mu.Unlock()
	held := a.seats[key]
	if held == nil {
		a.seats[key] = s
	}
	return held
}

func (a *arbiter) leave(key string, s *sitter) {
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.seats, key)
	close(s.gone)
}

// answers has the sitter called on, on behalf of another machine.
func (s *sitter) answers(other Machine) bool {
	r := rival{other, make(chan bool, 1)}
	select {
	case s.rivals <- r:
		return <-r.alive
	case <-s.gone:
		return false
	}
}

// hear reads a message that is due.
func (s *sitter) hear(m *Machine) bool {
	s.stream.SetReadDeadline(time.Now().Add(answerTime))
	defer s.stream.SetReadDeadline(time.Time{})
	return s.stream.Receive(m, maxMessage) == nil
}

func (s *sitter) tell(k kind, other Machine) bool {
	s.stream.SetWriteDeadline(time.Now().Add(answerTime))
	return s.stream.Send(notice{k, other}) == nil
}

// sit keeps the seat until the stream ends, a roll call stays unanswered, or an earlier machine comes.
func (s *sitter) sit() {
	replies := make(chan bool, 1)
	for {
		go func() { replies <- s.stream.Receive(new(Machine), maxMessage) == nil }() // ends with the stream
		var r rival
		select {
		case <-replies: // the stream has ended, or the machine speaks unasked
			return
		case r = <-s.rivals:
		}
		s.stream.SetReadDeadline(time.Now().Add(answerTime))
		alive := s.tell(rollCall, Machine{}) && <-replies
		if r.alive <- alive; !alive {
			return
		}
		if r.before(s.Machine) {
			s.tell(stop, r.Machine)
			return
		}
		s.stream.SetReadDeadline(time.Time{})
		s.tell(stopped, r.Machine)
	}
}
