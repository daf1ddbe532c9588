package transport

import (
	"net"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"

	"motcua/crypto/digest"
)

// conn is one connection, dialled or accepted: once open there is no difference.
type conn struct {
	s       session
	id      digest.Digest // of the peer's TLS key
	point   []byte
	known   atomic.Bool // the resolver has known the key while this connection was open
	streams atomic.Int64
	dialled bool         // by this side
	used    atomic.Int64 // Unix milliseconds: when a stream last began or ended
	retired atomic.Bool
	packets packetsOut
	heard   atomic.Int64 // Unix milliseconds: when bytes of a stream last came in
	lane    *lane        // beside it; nil if the peer knows none
	base    *conn        // of a lane: the connection beside which it is
}

// newConn finds out from the handshake who is at the other end.
func newConn(s session) (*conn, error) {
	point, id, err := tlsIDOf(s.TLS())
	if err != nil {
		return nil, err
	}
	c := &conn{s: s, id: id, point: point}
	c.hears()
	return c, nil
}

// quicConn is a *quic.Conn. See quicTransport.
type quicConn interface {
	RemoteAddr() net.Addr
	ConnectionStats() quic.ConnectionStats
}

// udp is the connection below, nil where it runs over TCP.
func (c *conn) udp() quicConn {
	if q, ok := c.s.(quicSession); ok {
		return q.Conn
	}
	return nil
}

// hears notes that the peer is there.
func (c *conn) hears() { c.heard.Store(time.Now().UnixMilli()) }

// lively tells whether the peer was there a moment ago.
func (c *conn) lively() bool {
	return time.Now().UnixMilli()-c.heard.Load() < livelyTime.Milliseconds()
}

// refuse closes the connection and tells the peer why.
func (c *conn) refuse(w Why) {
	c.s.Close(codeRefused+quic.ApplicationErrorCode(w), w.String())
}

// hold and release count the streams, so that a retired connection closes with its last one.
func (c *conn) hold() {
	c.streams.Add(1)
	c.used.Store(time.Now().UnixMilli())
	if c.base != nil {
		c.base.hold()
	}
}

func (c *conn) release() {
	c.used.Store(time.Now().UnixMilli())
	if c.streams.Add(-1) == 0 && c.retired.Load() {
		c.s.Close(codeClosed, "")
	}
	if c.base != nil {
		c.base.release()
	}
}

// idle is for how long the connection has carried no stream.
func (c *conn) idle() time.Duration {
	if c.streams.Load() > 0 {
		return 0
	}
	return time.Since(time.UnixMilli(c.used.Load()))
}
