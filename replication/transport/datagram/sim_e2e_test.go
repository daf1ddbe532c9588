//go:build e2e

package datagram

import (
	"testing"
	"time"
)

// TestFigures: 5 MiB on the lines of which goals are known, as a share of what the line carries.
func TestFigures(t *testing.T) {
	const size = 5 << 20
	for _, c := range []struct {
		name string
		rate float64
		rtt  time.Duration
		loss float64
		goal float64
		busy time.Duration // how late timers and packets are
	}{
		{"60 ms clean", 4e6, 60 * time.Millisecond, 0, 0.94, 0},
		{"600 ms clean 4 Mbit/s", 4e6, 600 * time.Millisecond, 0, 0.90, 0},
		{"600 ms clean 1 Mbit/s", 1e6, 600 * time.Millisecond, 0, 0.90, 0},
		{"600 ms 2% 1 Mbit/s", 1e6, 600 * time.Millisecond, 0.02, 0.90, 0},
		{"600 ms 2% 4 Mbit/s", 4e6, 600 * time.Millisecond, 0.02, 0.83, 0},
		{"600 ms 10% 1 Mbit/s", 1e6, 600 * time.Millisecond, 0.10, 0.82, 0},
		{"600 ms 10% 4 Mbit/s", 4e6, 600 * time.Millisecond, 0.10, 0.70, 0},
		{"60 ms 2% 4 Mbit/s", 4e6, 60 * time.Millisecond, 0.02, 0.90, 0},
		{"60 ms 10% 4 Mbit/s", 4e6, 60 * time.Millisecond, 0.10, 0.80, 0},
		{"600 ms 30% 1 Mbit/s", 1e6, 600 * time.Millisecond, 0.30, 0.50, 0},
		{"60 ms clean 50 Mbit/s", 50e6, 60 * time.Millisecond, 0, 0.65, 0},
		{"200 ms clean 128 kbit/s", 128e3, 200 * time.Millisecond, 0, 0.90, 0},
		{"600 ms clean 4 Mbit/s busy", 4e6, 600 * time.Millisecond, 0, 0.85, 40 * time.Millisecond},
		{"600 ms 2% 4 Mbit/s busy", 4e6, 600 * time.Millisecond, 0.02, 0.80, 40 * time.Millisecond},
		{"60 ms 4 Mbit/s busy", 4e6, 60 * time.Millisecond, 0, 0.85, 40 * time.Millisecond},
	} {
		t.Run(c.name, func(t *testing.T) {
			var worst, sum float64 = 2, 0
			const seeds = 3
			for seed := range uint64(seeds) {
				w := newWorld(seed)
				a, b := ways(c.rate, c.rtt, c.loss)
				known := Config{RTT: c.rtt + time.Millisecond}
				if c.busy > 0 {
					known.RTT = 0
				}
				x, y := w.pair(a, b, known)
				a.bunch, b.bunch, x.late, y.late = c.busy, c.busy, c.busy, c.busy
				read := w.upload(t, x, y, size)
				began := w.now
				if !w.run(func() bool { return read() == size }, time.Hour) {
					t.Fatalf("only %d read; %+v", read(), x.l.State())
				}
				share := size / w.now.Sub(began).Seconds() / (c.rate / 8)
				worst, sum = min(worst, share), sum+share
				if seed == 0 {
					t.Logf("%+v", x.l.State())
				}
			}
			mean := sum / seeds
			t.Logf("%s: %.3f, worst %.3f, goal %.2f", c.name, mean, worst, c.goal)
			if mean < c.goal {
				t.Errorf("%.3f, goal %.2f", mean, c.goal)
			}
		})
	}
}
