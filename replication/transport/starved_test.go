package transport

import (
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// starved is a machine that gets no processor time until a moment, and then turns to TCP first.
type starved struct{ until, accepted atomic.Int64 }

func (s *starved) wait(more time.Duration) {
	time.Sleep(time.Until(time.Unix(0, s.until.Load()).Add(more)))
}

type starvedSocket struct {
	net.PacketConn
	*starved
}

func (s starvedSocket) ReadFrom(b []byte) (int, net.Addr, error) {
	defer s.wait(100 * time.Millisecond)
	return s.PacketConn.ReadFrom(b)
}

type starvedPort struct {
	net.Listener
	*starved
}

func (s starvedPort) Accept() (net.Conn, error) {
	defer s.wait(0)
	defer s.accepted.Add(1)
	return s.Listener.Accept()
}

func TestASlowPeerIsNotTakenForOneWithoutUDP(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, s := newTown(t), &starved{}
		a := w.open("A", addrA, true)
		w.openBoth(starvedSocket{w.net.Listen(addrB), s}, starvedPort{w.net.ListenTCP(addrB), s}, "B", addrB, true)
		for range 3 {
			s.until.Store(time.Now().Add(time.Second).UnixNano())
			over(t, a, "B", true, 3*time.Second)
			time.Sleep(3 * unusedTime)
		}
		if n := s.accepted.Load(); n != 1 {
			t.Errorf("%d handshakes by TCP, want only the first", n)
		}
		if a.Sent() < 3*MaxPacket {
			t.Errorf("three handshakes are counted as %d bytes", a.Sent())
		}
	})
}
