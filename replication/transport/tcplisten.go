package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"time"
)

// alpnTCP names the version of this package's use of TLS over TCP.
const alpnTCP = "motcua-tcp/1"

// acceptTCP takes the connections of those for whom UDP does not pass.
func (a *acceptor) acceptTCP() {
	for {
		c, err := a.cfg.Listener.Accept()
		switch {
		case a.ctx.Err() != nil:
			return
		case err != nil:
			a.log.Warn("a TCP connection could not be accepted; trying again", "err", err)
			select { // out of file descriptors, most likely: others give some back
			case <-time.After(time.Second):
			case <-a.ctx.Done():
			}
			continue
		}
		leave, err := a.enter(c.RemoteAddr())
		if err != nil {
			c.Close()
			continue
		}
		a.work.Go(func() { a.greet(c, leave) })
	}
}

// greet takes an incoming connection through its handshake, within the time that one may take, and serves it.
func (a *acceptor) greet(c net.Conn, leave func()) {
	defer a.incoming.Add(-1)
	s, err := a.receive(c)
	leave()
	if err != nil {
		c.Close()
		return
	}
	a.welcome(s)
	<-s.ended
}

// receive makes a session of an incoming connection.
func (a *acceptor) receive(c net.Conn) (*tcpSession, error) {
	cfg := listenTLS(a.certs)
	cfg.NextProtos = []string{alpnTCP}
	t := tls.Server(a.newTCPConn(c), cfg)
	if err := shake(a.ctx, t); err != nil {
		return nil, err
	}
	_, id, err := tlsIDOf(t.ConnectionState())
	if err != nil {
		return nil, err
	}
	_, unknown := a.cfg.Resolver.Identify(id)
	return a.newTCPSession(t, false, unknown == nil)
}

// shake does a handshake within its time. Both sides must name the same protocol.
func shake(ctx context.Context, t *tls.Conn) error {
	ctx, cancel := context.WithTimeout(ctx, handshakeTime)
	defer cancel()
	if err := t.HandshakeContext(ctx); err != nil {
		return err
	}
	if t.ConnectionState().NegotiatedProtocol != alpnTCP {
		return errors.New("the other side does not speak " + alpnTCP)
	}
	return nil
}
