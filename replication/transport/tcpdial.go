package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"time"

	"github.com/quic-go/quic-go"

	"motcua/crypto/digest"
	"motcua/replication"
	"motcua/replication/job"
)

// The times by which TCP is chosen and left again.
const (
	headStart    = 500 * time.Millisecond // of UDP before TCP is tried beside it
	longestStart = 2 * time.Second        // of that, where handshakes are slow
	longestGrace = time.Second            // that UDP still has once TCP is open
	firstProbe   = time.Minute            // after which UDP is tried again, then twice as long each time
	lastProbe    = 8 * time.Minute
	probeTime    = 3 * time.Second // how long a probe waits for an answer: some four packets
)

// attempt is the outcome of dialling one way.
type attempt struct {
	c   *conn
	err error
	udp bool
}

// race dials by UDP and, if no answer comes in some hundred milliseconds, by TCP beside it. UDP is preferred.
func (d *dialer) race(ctx context.Context, t target, to *net.UDPAddr) (*conn, error) {
	if d.cfg.DialTCP == nil {
		return d.dialUDP(ctx, t, to)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	out := make(chan attempt, 2)
	d.work.Go(func() { c, err := d.dialUDP(ctx, t, to); out <- attempt{c, err, true} })
	wait := d.waitForUDP(t.id)
	if wait > 0 && to.IP.IsLoopback() { // silence there means a busy machine, hardly a firewall
		wait = longestStart
	}
	start := time.NewTimer(wait)
	defer start.Stop()
	var failed error    // by UDP
	var begun time.Time // by TCP
	for running := 1; ; {
		select {
		case <-start.C:
			begun = time.Now()
			running++
			d.work.Go(func() { c, err := d.dialTCP(ctx, t, to); out <- attempt{c, err, false} })
			continue
		case a := <-out:
			running--
			if a.err == nil && !a.udp && running > 0 && wait > 0 {
				a, running = preferUDP(a, out, min(time.Since(begun), longestGrace))
			}
			if a.err == nil || decided(a.err) {
				d.work.Go(func() { abandon(out, running) })
				d.remember(t.id, a.err == nil && !a.udp)
				return a.c, a.err
			}
			if a.udp {
				failed = a.err
			}
		}
		if begun.IsZero() {
			start.Reset(0) // no route, for instance
		} else if running == 0 {
			return nil, failed
		}
	}
}

// preferUDP gives UDP some more time after TCP has opened. A machine that is short of processor time answers both ways
// late, in any order, and TCP would cost it more. It returns the attempt to use, and how many still run.
func preferUDP(tcp attempt, out <-chan attempt, grace time.Duration) (_ attempt, running int) {
	select {
	case udp := <-out:
		if udp.err != nil {
			return tcp, 0
		}
		tcp.c.s.Close(codeClosed, "")
		return udp, 0
	case <-time.After(grace):
		return tcp, 1
	}
}

// decided tells whether an error is the peer's own word, so that another way would not help.
func decided(err error) bool {
	_, refused := errors.AsType[*Refused](plain(err))
	return refused || errors.Is(err, ErrImpostor)
}

// abandon closes the connections that came too late.
func abandon(out <-chan attempt, n int) {
	for range n {
		if a := <-out; a.err == nil {
			a.c.s.Close(codeClosed, "")
		}
	}
}

func (d *dialer) dialUDP(ctx context.Context, t target, to *net.UDPAddr) (*conn, error) {
	begun := time.Now()
	q, err := d.quic.(*quic.Transport).Dial(ctx, to, dialTLS(d.certs, t.id), quicConfig())
	if err != nil {
		return nil, err
	}
	d.lastShake.Store(int64(time.Since(begun)))
	return newConn(quicSession{q})
}

func (d *dialer) dialTCP(ctx context.Context, t target, to *net.UDPAddr) (*conn, error) {
	raw, err := d.cfg.DialTCP(ctx, to.String())
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrUnreachable, err)
	}
	return d.enter(ctx, raw, t)
}

// enter does the dialler's handshake over TCP, or what carries bytes alike.
func (d *dialer) enter(ctx context.Context, raw net.Conn, t target) (*conn, error) {
	cfg := dialTLS(d.certs, t.id)
	cfg.NextProtos = []string{alpnTCP}
	c := tls.Client(d.newTCPConn(raw), cfg)
	if err := shake(ctx, c); err != nil {
		raw.Close()
		if errors.Is(err, ErrImpostor) {
			return nil, err
		}
		return nil, fmt.Errorf("%w: %v", ErrUnreachable, err)
	}
	s, err := d.newTCPSession(c, true, t.name != "")
	if err != nil {
		raw.Close()
		return nil, err
	}
	return newConn(s)
}

// waitForUDP is how long UDP has the line for itself: not at all where TCP has worked last, and longer
// while handshakes are slow, so that a busy machine does not make each one twice.
func (d *dialer) waitForUDP(id digest.Digest) time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.byTCP[id] {
		return 0
	}
	return min(max(headStart, 2*time.Duration(d.lastShake.Load())), longestStart)
}

// remember notes which way a peer was reached.
func (d *dialer) remember(id digest.Digest, tcp bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !tcp {
		delete(d.byTCP, id)
	} else if len(d.byTCP) < maxIncoming {
		d.byTCP[id] = true
	}
}

// ByTCP tells whether a name is or was last reached by TCP.
func (l *Transport) ByTCP(name replication.Name) bool {
	t, err := l.dialer.target(name)
	if err != nil {
		return false
	}
	if c := l.pool.open(t.id); c != nil {
		return c.udp() == nil
	}
	return l.dialer.waitForUDP(t.id) == 0
}

// returnToUDP tries, ever more seldom, whether UDP passes by now, for as long as a connection runs over TCP. When it
// does, new streams go there, and the connection over TCP ends with the last that it has.
func (d *dialer) returnToUDP(c *conn, t target, to *net.UDPAddr) {
	probes := job.Backoff{First: firstProbe, Max: lastProbe}
	for wait := probes.First; ; wait = probes.Next(wait) {
		select {
		case <-time.After(wait*3/4 + rand.N(wait/2)):
		case <-c.s.Context().Done():
			return
		}
		if o := d.pool.open(t.id); o != nil && o.udp() != nil {
			d.pool.retire(c)
			return
		}
		ctx, cancel := context.WithTimeout(d.ctx, probeTime)
		n, err := d.dialUDP(ctx, t, to)
		cancel()
		if err == nil && d.begun(n, t) == nil {
			d.log.Info("UDP passes again", "peer", t.name)
			d.remember(t.id, false)
			d.pool.retire(c)
			return
		}
	}
}
