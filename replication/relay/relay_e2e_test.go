//go:build e2e

package relay_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/replication"
	"motcua/replication/relay"
	"motcua/replication/replicationtest"
)

// TestRestartsAnywhere: relay, sender and recipient are switched off at random moments.
func TestRestartsAnywhere(t *testing.T) {
	for seed := range 4 {
		in(t, func(t *testing.T, p *province) {
			r := p.relay("r1", relay.Quota{})
			a, b := p.office("A"), p.office("B")
			p.net.SetWeather(replicationtest.Weather{
				Latency: 50 * time.Millisecond, Loss: 0.05, Duplicate: 0.02, Jitter: 20 * time.Millisecond,
			})
			p.net.Part(a.addr, b.addr)
			var sent []replication.Parcel
			for i := range 6 {
				sent = append(sent, a.send(b, fmt.Sprint("parcel ", i), noise(i*200<<10)))
			}
			for i := range 12 {
				m := []*machine{r, a, b}[(i+seed)%3]
				time.Sleep(time.Duration(60+37*i+11*seed) * time.Second)
				m.kill()
				time.Sleep(time.Duration(i%4) * 30 * time.Second)
				m.start()
			}
			for i, q := range sent {
				p.until("settled", time.Hour, a.settled(q))
				b.took(q, fmt.Sprint("parcel ", i))
			}
		})
	}
}

// TestOverdueGoesToAPerson: time throws nothing away; a person does, and the sender is told.
func TestOverdueGoesToAPerson(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		r := p.relay("r1", relay.Quota{})
		a, b := p.office("A"), p.office("B")
		b.stop()
		late, dropped := a.send(b, "late"), a.send(b, "dropped")
		p.until("kept", 10*time.Minute, r.keeps(2))
		time.Sleep(3 * 24 * time.Hour)
		for _, i := range r.relay.List().Items {
			if !i.Overdue || i.State != relay.Waiting {
				t.Errorf("parcel %s: overdue %t, %s", i.Parcel, i.Overdue, i.State)
			}
		}
		id := dropped.ID().String()
		for _, bad := range [][2]string{{id, " "}, {id[:4], "why"}, {strings.Repeat("0", 64), "why"},
			{id, strings.Repeat("x", 400)}} {
			if _, err := r.relay.Drop(bad[0], bad[1]); err == nil {
				t.Errorf("dropped %q for %q", bad[0], bad[1])
			}
		}
		if i, err := r.relay.Drop(id[:12], "nơi nhận đã giải thể"); err != nil || i.State != relay.Removed {
			t.Fatal(i, err)
		}
		time.Sleep(12 * time.Hour)
		if why := a.outbox.Attempts(dropped.ID()); !contains(why, replication.RelayDropped) {
			t.Errorf("the sender's people see %q", why)
		}
		if !r.keeps(1)() || a.outbox.Unsettled() != 2 {
			t.Error("the other parcel is gone, or one was settled")
		}
		r.kill()
		r.start()
		a.stop()
		b.start()
		p.until("late, but there", 30*time.Minute, func() bool { return b.inbox.Effects(late.ID()) == 1 })
		a.start()
		p.until("and what the relay has not, its sender has", time.Hour, func() bool { return a.outbox.Unsettled() == 0 })
		b.took(dropped, "dropped")
	})
}

func contains(all []string, want replication.Reason) bool {
	for _, s := range all {
		if s == string(want) {
			return true
		}
	}
	return false
}
