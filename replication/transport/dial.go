package transport

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"

	"motcua/crypto/digest"
	"motcua/replication"
)

// dialer finds a way to a peer: by UDP, by TCP or through a third machine.
type dialer struct {
	*endpoint
	pool  *pool
	lanes *laneTable
	serve func(*conn) // takes the streams that the peer opens

	lastShake atomic.Int64 // nanoseconds that the last handshake by UDP took

	mu      sync.Mutex
	dials   map[digest.Digest]*dialling
	byTCP   map[digest.Digest]bool // keys that were reached by TCP last
	hints   map[replication.Name]string
	shunned map[digest.Digest]bool // keys of peers that said last that ours is revoked
}

// target is whom to dial: a key, and where it may be found.
type target struct {
	name  replication.Name // "" when dialled by key
	id    digest.Digest
	addrs []string
}

// dialling is a dial under way that later callers wait for too.
type dialling struct {
	done chan struct{}
	conn *conn
	err  error
}

// Dial opens a stream of a protocol to a name and waits for the peer's consent. An open connection is used if there is
// one; if it turns out dead, a fresh one is tried, once. The error is or wraps [Refused], [ErrUnreachable],
// [ErrImpostor], [ErrRevoked], replication.ErrUnknown or the context's.
func (l *Transport) Dial(ctx context.Context, to replication.Name, proto string) (*Stream, error) {
	return l.dialer.dial(ctx, to, proto, asked)
}

// Begin is Dial without the wait for the peer's consent, which saves a round trip: a refusal or a broken connection
// shows at the first Receive. It does wait if nothing was heard from the peer for some seconds, so that a dead
// connection is noticed and replaced.
func (l *Transport) Begin(ctx context.Context, to replication.Name, proto string) (*Stream, error) {
	return l.dialer.dial(ctx, to, proto, quick)
}

func (d *dialer) dial(ctx context.Context, to replication.Name, proto string, w way) (s *Stream, err error) {
	t, err := d.target(to)
	if err == nil {
		s, err = d.stream(ctx, t, proto, w)
	}
	if err != nil {
		return nil, fmt.Errorf("dial %s for %s: %w", to, proto, err)
	}
	return s, nil
}

// DialPinned is Dial by address and key (machinekey.TLSID), for before any edition is known.
func (l *Transport) DialPinned(ctx context.Context, addr string, tlsID digest.Digest, proto string) (*Stream, error) {
	s, err := l.dialer.stream(ctx, target{id: tlsID, addrs: []string{addr}}, proto, asked)
	if err != nil {
		return nil, fmt.Errorf("dial %s for %s: %w", addr, proto, err)
	}
	return s, nil
}

func (d *dialer) stream(ctx context.Context, t target, proto string, w way) (*Stream, error) {
	for {
		c := d.pool.open(t.id)
		fresh := c == nil
		if fresh {
			var err error
			if c, err = d.connect(ctx, t); err != nil {
				return nil, err
			}
		}
		s, err := c.fit(w).begin(ctx, proto, w == asked || !c.lively())
		if err == nil {
			if s.answered {
				d.shun(t, false)
			}
			return s, nil
		}
		r, refused := errors.AsType[*Refused](err)
		if refused {
			d.shun(t, r.Why == Revoked)
		}
		if refused || fresh || ctx.Err() != nil {
			return nil, err
		}
		d.pool.retire(c) // it was open when we looked, but nobody answers on it: once more, on a fresh one
	}
}

// shun notes whether a peer says that this machine's key is revoked. Whoever runs the machine is told, once.
func (d *dialer) shun(t target, revoked bool) {
	d.mu.Lock()
	first := revoked && len(d.shunned) == 0
	if revoked {
		d.shunned[t.id] = true
	} else {
		delete(d.shunned, t.id)
	}
	d.mu.Unlock()
	if first {
		d.log.Error("a peer says that this machine's key is revoked, and refuses what it sends", "peer", t.name)
	}
}

// begin opens a stream on a connection and says which protocol it is for.
func (c *conn) begin(ctx context.Context, proto string, wait bool) (*Stream, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, dialTimeout,
		fmt.Errorf("%w: no answer within %s", ErrUnreachable, dialTimeout))
	defer cancel()
	q, err := c.s.OpenStream(ctx)
	if err != nil {
		return nil, cause(ctx, err)
	}
	s := newStream(c, q)
	unhook := context.AfterFunc(ctx, s.Cancel)
	if err = s.Send(opening{Protocol: proto}); err == nil && wait {
		err = s.confirm()
	}
	if !unhook() && err == nil {
		err = ctx.Err()
	}
	if err != nil {
		s.Cancel()
		return nil, cause(ctx, err)
	}
	return s, nil
}

// cause prefers the reason the context gives over the broken pipe it left behind.
func cause(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return plain(err)
}

// connect makes a connection, or waits for one that is being made to the same key.
func (d *dialer) connect(ctx context.Context, t target) (*conn, error) {
	u := d.start(t)
	if u == nil {
		return nil, ErrClosed
	}
	select {
	case <-u.done:
		return u.conn, u.err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// start returns the dial to a key, and starts it if none is under way. It returns nil once the link is closed.
func (d *dialer) start(t target) *dialling {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.ctx.Err() != nil {
		return nil
	}
	if u := d.dials[t.id]; u != nil {
		return u
	}
	u := &dialling{done: make(chan struct{})}
	dial := func() {
		u.conn, u.err = d.handshake(t)
		d.mu.Lock()
		delete(d.dials, t.id)
		d.mu.Unlock()
		close(u.done)
	}
	if !d.background(dial) {
		return nil
	}
	d.dials[t.id] = u
	return u
}

// handshake tries the addresses one after the other, and then the way through a third machine.
func (d *dialer) handshake(t target) (*conn, error) {
	err := fmt.Errorf("%w: no address known", ErrUnreachable)
	for i, addr := range d.loopbackFirst(t.addrs) {
		var c *conn
		if c, err = d.handshakeAt(t, addr); err == nil {
			if i > 0 {
				d.log.Info("peer found at another address than its own", "peer", t.name, "addr", addr)
			}
			return c, nil
		}
	}
	if t.name == "" || decided(err) {
		return nil, err
	}
	if c := d.handshakeThrough(t); c != nil {
		return c, nil
	}
	return nil, err
}

func (d *dialer) handshakeAt(t target, addr string) (*conn, error) {
	ctx, cancel := context.WithTimeoutCause(d.ctx, dialTimeout,
		fmt.Errorf("%w: no answer from %s within %s", ErrUnreachable, addr, dialTimeout))
	defer cancel()
	to, err := Lookup(ctx, addr)
	if err != nil {
		return nil, err
	}
	c, err := d.race(ctx, t, to)
	if err != nil {
		return nil, cause(ctx, err)
	}
	if err := d.begun(c, t); err != nil {
		return nil, err
	}
	if c.udp() == nil {
		d.log.Info("peer reached by TCP, because UDP does not pass", "peer", t.name, "addr", addr)
		d.work.Go(func() { d.returnToUDP(c, t, to) })
	}
	return c, nil
}

// begun takes a connection that was dialled into use.
func (d *dialer) begun(c *conn, t target) error {
	c.known.Store(t.name != "")
	c.dialled = true
	d.lanes.lay(c)
	if !d.pool.keep(c) {
		c.s.Close(codeClosed, "")
		return ErrClosed
	}
	d.work.Go(func() { d.serve(c) })
	return nil
}

// Lookup reads host:port, looking the host up where it is a name.
func Lookup(ctx context.Context, addr string) (*net.UDPAddr, error) {
	if ap, err := netip.ParseAddrPort(addr); err == nil {
		return net.UDPAddrFromAddrPort(ap), nil
	}
	host, service, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, fmt.Errorf("%w: address %q is not host:port", ErrUnreachable, addr)
	}
	port, err := net.DefaultResolver.LookupPort(ctx, "udp", service)
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrUnreachable, err)
	}
	ips, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil || len(ips) == 0 {
		return nil, fmt.Errorf("%w: host of %q is not found: %v", ErrUnreachable, addr, err)
	}
	// IPv4 first: a dual-stack socket takes both, an IPv4 socket does not.
	slices.SortStableFunc(ips, func(a, b netip.Addr) int { return a.BitLen() - b.BitLen() })
	return net.UDPAddrFromAddrPort(netip.AddrPortFrom(ips[0].Unmap(), uint16(port))), nil
}
