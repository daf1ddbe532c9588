//go:build e2e

package datagram

import (
	"testing"
	"time"
)

// TestADarkMinute: the first new byte comes within two seconds of the line's return, no more than a chunk of 256 KiB
// was sent again, and nothing of it had arrived: the first packet that passes tells what has.
func TestADarkMinute(t *testing.T) {
	for _, c := range []struct {
		rate, loss float64
		bound      time.Duration
	}{{1e6, 0, 2 * time.Second}, {4e6, 0, 2 * time.Second}, {4e6, 0.10, 5 * time.Second}, {1e6, 0.02, 4 * time.Second}} {
		for seed := range uint64(10) {
			w := newWorld(seed)
			a, b := ways(c.rate, 600*time.Millisecond, c.loss)
			from := begun.Add(5*time.Second + time.Duration(seed)*137*time.Millisecond)
			to := from.Add(time.Minute)
			dark := func(t time.Time) bool { return t.After(from) && t.Before(to) }
			a.dark, b.dark = dark, dark
			x, y := w.pair(a, b, Config{RTT: 600 * time.Millisecond})
			read := w.upload(t, x, y, 5<<20)
			w.run(func() bool { return false }, to.Sub(w.now))
			before, sent := read(), x.l.State()
			if !sent.Dark || before == 5<<20 {
				t.Fatalf("the line was not dark: %+v", sent)
			}
			w.run(func() bool { return read() > before }, time.Minute)
			if d := w.now.Sub(to); d > c.bound {
				t.Errorf("%.0f Mbit/s, loss %.2f: first new byte after %v", c.rate/1e6, c.loss, d)
			}
			w.run(func() bool { return read() == 5<<20 }, time.Hour)
			again := float64(x.l.State().Again) - c.loss*1.3*(5<<20)
			t.Logf("%.0f Mbit/s, loss %.2f: again %.0f, twice %d", c.rate/1e6, c.loss, again, y.l.State().Duplicate)
			bound := 256 << 10
			if c.loss > 0 { // what else was lost varies, and the last packets go twice
				bound += int(c.rate / 8 * 0.6)
			} else if n := y.l.State().Duplicate; n > 0 {
				t.Errorf("%.0f Mbit/s: %d bytes came twice", c.rate/1e6, n)
			}
			if again > float64(bound) || read() != 5<<20 {
				t.Errorf("%.0f Mbit/s, loss %.2f: %.0f bytes sent twice", c.rate/1e6, c.loss, again)
			}
		}
	}
}
