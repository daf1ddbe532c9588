package datagram

import (
	"testing"
	"time"
)

// begun is when every world begins.
var begun = newWorld(0).now

// TestUpOneMinuteInTen: 20 MB over a line that loses one packet in ten and is dark for nine minutes in ten cost no
// more than 6 % beyond what the loss costs, probes and all.
func TestUpOneMinuteInTen(t *testing.T) {
	const size, loss = 20_000_000, 0.10
	for seed := range uint64(3) {
		w := newWorld(seed)
		a, b := ways(1e6, 600*time.Millisecond, loss)
		dark := func(t time.Time) bool { return t.Sub(begun)%(10*time.Minute) >= time.Minute }
		a.dark, b.dark = dark, dark
		x, y := w.pair(a, b, Config{RTT: 600 * time.Millisecond})
		read := w.upload(t, x, y, size)
		if !w.run(func() bool { return read() == size }, 6*time.Hour) {
			t.Fatalf("only %d read after %v: %v", read(), w.now.Sub(begun), x.l.Err())
		}
		s := x.l.State()
		extra := float64(s.Sent)*(1-loss)/size - 1
		t.Logf("%.1f %% beyond the loss, in %v", 100*extra, w.now.Sub(begun))
		if extra > 0.06 {
			t.Errorf("%.1f %% beyond what the loss costs: %+v", 100*extra, s)
		}
	}
}

// TestProbesAreSparse: a line that is dark is asked at most once a second, with small packets, and is given up in the
// end.
func TestProbesAreSparse(t *testing.T) {
	w := newWorld(1)
	a, b := ways(4e6, 60*time.Millisecond, 0)
	x, y := w.pair(a, b, Config{RTT: 60 * time.Millisecond})
	w.upload(t, x, y, 5<<20)
	w.run(func() bool { return false }, time.Second)
	dark := func(time.Time) bool { return true }
	a.dark, b.dark = dark, dark
	w.run(func() bool { return false }, 5*time.Second)
	before := x.l.State()
	w.run(func() bool { return false }, time.Minute)
	after := x.l.State()
	if n, size := after.Packets-before.Packets, after.Sent-before.Sent; n > 61 || n < 50 || size > 61*300 {
		t.Errorf("%d packets of %d bytes in a minute", n, size)
	}
	w.run(func() bool { return false }, Patience)
	if x.l.Err() != ErrSilent || y.l.Err() != ErrSilent {
		t.Errorf("after %v: %v and %v", Patience, x.l.Err(), y.l.Err())
	}
}

// TestALineIsHeld to less than it would take.
func TestALineIsHeld(t *testing.T) {
	w := newWorld(1)
	a, b := ways(50e6, 60*time.Millisecond, 0)
	x, y := w.pair(a, b, Config{RTT: 60 * time.Millisecond})
	x.hold, x.until = 100_000, w.now
	read := w.upload(t, x, y, 1<<30)
	w.run(func() bool { return false }, 20*time.Second)
	if n := x.l.State().Sent; n > 21*100_000 || read() < 18*100_000 {
		t.Errorf("%d bytes sent and %d read in 20 s at most 100,000 a second", n, read())
	}
}
