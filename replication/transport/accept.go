package transport

import (
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"

	"motcua/replication"
)

// opening is the first message of a stream, answer the reply to it. The padding makes the packet so long that a peer
// that has lost the connection answers it with a stateless reset (RFC 9000, section 10.3.3), which it does not for
// packets as short as a reset.
type opening struct {
	Protocol string   `cbor:"1,keyasint"`
	Padding  [32]byte `cbor:"2,keyasint"`
}

type answer struct {
	Why Why `cbor:"1,keyasint"` // 0: go on
}

// Bounds of the two in bytes.
const (
	maxOpening = maxProtocol + 128
	maxAnswer  = 64
)

// acceptor admits incoming connections, and hands the streams that peers open to their handlers.
type acceptor struct {
	*endpoint
	pool  *pool
	lanes *laneTable

	incoming  atomic.Int64
	porch     porch // handshakes under way
	strangers porch // strangers who are served

	mu       sync.Mutex
	handlers map[string]handler
	contacts []func(replication.Name)
}

type handler struct {
	access Access
	serve  Handler
}

// doubt tells whether a caller has to show that it can be reached at the address that it comes from.
func (a *acceptor) doubt(from net.Addr) bool {
	return a.incoming.Load() > calmIncoming || a.porch.crowded(from)
}

// enter counts an incoming connection, and turns away what is over the bounds. Call leave when its handshake is over.
func (a *acceptor) enter(from net.Addr) (leave func(), _ error) {
	if a.incoming.Add(1) > maxIncoming {
		a.incoming.Add(-1)
		return nil, errors.New("too many connections")
	}
	leave, ok := a.porch.enter(from)
	if !ok {
		a.incoming.Add(-1)
		return nil, errors.New("too many handshakes")
	}
	return leave, nil
}

// admit counts a connection over UDP from its first packet on.
func (a *acceptor) admit(ctx context.Context, who *quic.ClientInfo) (context.Context, error) {
	leave, err := a.enter(who.RemoteAddr)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() {
		leave()
		a.incoming.Add(-1)
	})
	return context.WithValue(ctx, leaveKey{}, leave), nil
}

func acceptQUIC(a *acceptor, listener *quic.Listener) {
	for {
		q, err := listener.Accept(a.ctx)
		if err != nil {
			return
		}
		leavePorch(q.Context())
		a.work.Go(func() { a.welcome(quicSession{q}) })
	}
}

// welcome finds out who has connected and serves its streams until it leaves.
func (a *acceptor) welcome(s session) {
	c, err := newConn(s)
	if err != nil {
		s.Close(codeClosed, "")
		return
	}
	p, err := a.cfg.Resolver.Identify(c.id)
	switch {
	case err != nil:
		a.entertain(c)
		return
	case !a.trusts(p):
		a.log.Warn("revoked key turned away", "peer", p.Name, "addr", s.RemoteAddr().String())
		c.refuse(Revoked)
		return
	}
	c.known.Store(true)
	a.lanes.lay(c)
	if !a.pool.keep(c) {
		s.Close(codeClosed, "")
		return
	}
	a.contact(p.Name)
	a.serve(c)
}

func (a *acceptor) contact(name replication.Name) {
	a.mu.Lock()
	fs := a.contacts
	a.mu.Unlock()
	for _, f := range fs {
		f(name)
	}
}

// entertain serves a stranger: few of them, and for a short time. Where nothing is open to strangers it shows them out
// at once.
func (a *acceptor) entertain(c *conn) {
	if !a.openToAnyone() {
		c.refuse(NotAllowed)
		return
	}
	leave, ok := a.strangers.enter(c.s.RemoteAddr())
	if !ok {
		c.refuse(Busy)
		return
	}
	defer leave()
	timer := time.AfterFunc(strangerTime, func() { c.s.Close(codeClosed, "") })
	defer timer.Stop()
	a.serve(c)
}

func (a *acceptor) openToAnyone() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, h := range a.handlers {
		if h.access == Anyone {
			return true
		}
	}
	return false
}

// serve takes the streams of a connection until it ends.
func (a *acceptor) serve(c *conn) {
	room := make(chan struct{}, maxStreams)
	if !c.known.Load() {
		room = make(chan struct{}, strangerStreams)
	}
	for {
		q, err := c.s.AcceptStream(a.ctx)
		if err != nil {
			return
		}
		c.hears()
		s := newStream(c, q)
		s.answered = true // the answer is ours to give
		select {
		case room <- struct{}{}:
		default:
			s.deny(Busy)
			continue
		}
		a.work.Go(func() {
			WithRoom(func() { a.take(c, s) })
			<-room
		})
	}
}

// take reads the opening of a stream, judges it, and runs its handler.
func (a *acceptor) take(c *conn, s *Stream) {
	defer s.Close()
	s.SetDeadline(time.Now().Add(openingTimeout))
	var o opening
	if err := s.Receive(&o, maxOpening); err != nil {
		s.deny(Malformed)
		return
	}
	from := Caller{TLSPoint: c.point, Addr: c.s.RemoteAddr().String()}
	p, err := a.cfg.Resolver.Identify(c.id)
	switch {
	case err == nil && !a.trusts(p):
		c.refuse(Revoked)
		return
	case err == nil:
		from.Peer = p
		c.known.Store(true)
	}
	h, ok := a.handlerOf(o.Protocol)
	if !ok && err == nil && a.cfg.Ready != nil {
		select {
		case <-a.cfg.Ready:
			h, ok = a.handlerOf(o.Protocol)
		case <-time.After(dialTimeout): // the caller has given up
			return
		case <-a.ctx.Done():
			return
		}
	}
	switch {
	case err != nil && !(ok && h.access == Anyone): // a stranger does not learn either what there is
		s.deny(NotAllowed)
		return
	case !ok:
		s.deny(UnknownProtocol)
		return
	}
	if s.Send(answer{}) != nil {
		return
	}
	s.SetDeadline(time.Time{})
	ctx, cancel := context.WithCancel(a.ctx)
	defer cancel()
	defer context.AfterFunc(c.s.Context(), cancel)()
	h.serve(ctx, from, s)
}

func (a *acceptor) handlerOf(protocol string) (handler, bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	h, ok := a.handlers[protocol]
	return h, ok
}
