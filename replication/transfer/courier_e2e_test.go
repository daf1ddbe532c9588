//go:build e2e

package transfer_test

import (
	"testing"
	"time"

	"motcua/replication/replicationtest"
)

func TestParcelsWaitOutDaysOfDarkness(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		a, b := p.office("A"), p.office("B")
		p.net.SetWeather(replicationtest.Weather{Latency: 20 * time.Millisecond})
		a.delivered(a.send(b, "before"), b, "before", time.Minute)
		p.net.Cut(b.addr)
		q := a.send(b, "during", noise(600<<10))
		r := b.send(a, "meanwhile")
		time.Sleep(5 * 24 * time.Hour)
		if n := len(a.outbox.Attempts(q.ID())); n < 100 || n > 8000 {
			t.Errorf("%d attempts in five days", n)
		}
		p.net.Heal(b.addr)
		a.delivered(q, b, "during", 3*time.Minute)
		b.delivered(r, a, "meanwhile", 3*time.Minute)
	})
}
