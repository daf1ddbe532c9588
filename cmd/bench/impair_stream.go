package bench

import (
	"context"
	"net"
	"time"
)

// The sizes of a TCP segment on Ethernet, in bytes.
const (
	segmentData   = 1448
	segmentHeader = 52
)

// relayStreams puts the line between a TCP address of this machine and those who connect to the address that it
// returns. It plays a transport that is better than any real one. There is no handshake and no slow start, a loss
// does not lower the rate, and a lost segment is sent again after exactly one round trip. All connections share one
// order, as the streams of HTTP/2 do.
func (w *Wire) relayStreams(to string) (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	context.AfterFunc(w.ctx, func() { l.Close() })
	w.work.Go(func() {
		for front, err := l.Accept(); err == nil; front, err = l.Accept() {
			back, err := net.Dial("tcp", to)
			if err != nil {
				front.Close()
				continue
			}
			context.AfterFunc(w.ctx, func() { front.Close(); back.Close() })
			w.work.Go(func() { w.carry(0, back, front) })
			w.work.Go(func() { w.carry(1, front, back) })
		}
	})
	return l.Addr().String(), nil
}

// carry takes one direction of a connection across the line, and at last its end.
func (w *Wire) carry(direction int, to, from net.Conn) {
	for ended := false; !ended; {
		b := make([]byte, segmentData)
		n, err := from.Read(b)
		deliver := func() { to.Write(b[:n]) }
		if ended = err != nil; ended {
			deliver = func() { to.Close() }
		}
		select {
		case w.ways[direction].queue <- wirePacket{w.arrival(direction, n+segmentHeader), deliver}:
		case <-w.ctx.Done():
			return
		}
	}
}

// arrival is when a segment that is sent now gets through.
func (w *Wire) arrival(direction, size int) time.Time {
	way, now := w.ways[direction], time.Now()
	way.mu.Lock()
	defer way.mu.Unlock()
	if way.free.Before(now) {
		way.free = now
	}
	for delay := w.spec.RTT / 2; ; delay += w.spec.RTT {
		way.bytes += size
		way.free = way.free.Add(time.Duration(size) * 8 * time.Second / time.Duration(w.spec.Rate))
		if way.r.Float64() >= w.spec.Loss {
			return way.free.Add(delay)
		}
	}
}
