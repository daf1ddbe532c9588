package cluster

import (
	"net"
	"testing"
	"testing/synctest"
	"time"
)

func TestALargeRequestArrivesOnASlowLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const oneMbit = 125_000 // bytes a second
		near, far := net.Pipe()
		defer near.Close()
		go func() {
			for second := make([]byte, oneMbit); ; time.Sleep(time.Second) {
				if _, err := far.Read(second); err != nil {
					return
				}
			}
		}()

		s := &pacedStream{Conn: near}
		s.SetDeadline(time.Now().Add(2 * time.Second))
		if n, err := s.Write(make([]byte, 4<<20)); err != nil {
			t.Errorf("after %d bytes: %v", n, err)
		}
		near.Close()
		time.Sleep(time.Second)
	})
}
