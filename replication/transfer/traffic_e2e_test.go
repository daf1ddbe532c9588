//go:build e2e

package transfer_test

import (
	"fmt"
	"testing"
	"time"

	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/transfer"
)

// TestADecisionOvertakesAPlan: on a line that the large parcels fill, small ones arrive at once, and the large ones
// after all.
func TestADecisionOvertakesAPlan(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		a, b := p.office("A"), p.office("B")
		p.net.SetWeather(replicationtest.Weather{Latency: 30 * time.Millisecond})
		if err := a.courier.SetLimits(transfer.Limits{Rate: 64 << 10}); err != nil { // 512 kbit/s
			t.Fatal(err)
		}
		var plans []replication.Parcel
		for i := range 70 { // more than are looked at together
			plans = append(plans, a.send(b, fmt.Sprint("plan ", i), noise(330<<10)))
		}
		for len(b.held(plans[0])) == 0 {
			time.Sleep(time.Second)
		}
		for i := range 5 {
			body := fmt.Sprint("decision ", i)
			a.delivered(a.send(b, body), b, body, time.Second)
		}
		if n := a.outbox.Unsettled(); n < 60 {
			t.Errorf("%d plans are left after a few seconds", n)
		}
		for i, q := range plans {
			a.delivered(q, b, fmt.Sprint("plan ", i), 30*time.Minute)
		}
		if time.Since(time.Unix(plans[0].Manifest.Created, 0)) < 70*330<<10/(64<<10)*time.Second {
			t.Error("the plans went faster than the limit allows")
		}
	})
}

// TestLargeParcelsKeepTheirHours: they go at night only, break off in the morning and resume the next night where they
// were; small ones go at any time.
func TestLargeParcelsKeepTheirHours(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		a, b := p.office("A"), p.office("B")
		p.net.SetWeather(replicationtest.Weather{Latency: 30 * time.Millisecond})
		// the clock of the test begins at midnight, UTC
		night := transfer.Limits{Rate: 4 << 10, From: 22 * 60, Until: 22*60 + 30}
		time.Sleep(8 * time.Hour)
		if err := a.courier.SetLimits(night); err != nil {
			t.Fatal(err)
		}
		plan := a.send(b, "plan", noise(12<<20))
		a.delivered(a.send(b, "by day"), b, "by day", time.Minute)
		time.Sleep(13*time.Hour + 50*time.Minute)
		if n := len(b.held(plan)); n != 0 {
			t.Fatalf("%d chunks went by day", n)
		}
		b.spool.Release(plan.ID())
		time.Sleep(time.Hour)
		first := len(b.held(plan))
		time.Sleep(16 * time.Hour)
		if second := len(b.held(plan)); first < 20 || second != first {
			t.Errorf("%d chunks in the first night, %d the next day", first, second)
		}
		a.delivered(plan, b, "plan", 24*time.Hour)
		if n := len(a.outbox.Attempts(plan.ID())); n > 0 {
			t.Errorf("%d attempts failed: the end of the hours is no failure", n)
		}
	})
}
