package transfer_test

import (
	"bytes"
	"context"
	"testing"
	"time"

	"motcua/replication"
	"motcua/replication/transfer"
	"motcua/replication/transport"
)

// TestAQuarterMegabyteTakesOneRoundTrip: all of a parcel of 256 KiB goes with its offer, and the next word is the
// receipt.
func TestAQuarterMegabyteTakesOneRoundTrip(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		a, b := p.office("A"), p.office("B")
		b.link.Handle(replication.TransferProtocol, transport.Known,
			func(ctx context.Context, _ transport.Caller, s *transport.Stream) {
				var o replication.Offer
				if err := s.Receive(&o, replication.MaxOffer); err != nil {
					t.Error(err)
				}
				q, err := replication.Read(o.Record)
				if err != nil || len(o.Sent()) != 2 || len(q.Manifest.Chunks) != 2 {
					t.Errorf("%d chunks came along, %v", len(o.Sent()), err)
				}
				r, err := b.courier.Deliver(ctx, q, func(i int) ([]byte, error) { return o.Sent()[i], nil })
				if err != nil {
					t.Error(err)
				}
				s.Send(replication.Reply{Receipt: &r})
			})
		a.delivered(a.send(b, "scans", noise(256<<10)), b, "scans", time.Minute)
	})
}

func TestKeysToAPeerThatHasAnsweredAreSealedTogether(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		a, b := p.office("A"), p.office("B")
		a.delivered(a.send(b, "small", noise(20<<10)), b, "small", time.Minute)
		second := a.send(b, "two chunks", noise(256<<10))
		a.delivered(second, b, "two chunks", time.Minute)
		third := a.send(b, "large", noise(900<<10))
		a.delivered(third, b, "large", time.Minute)
		if !bytes.Equal(second.Manifest.Key[:1000], third.Manifest.Key[:1000]) {
			t.Error("the keys are sealed one by one")
		}
	})
}

func TestLimits(t *testing.T) {
	night := transfer.Limits{From: 22 * 60, Until: 5*60 + 30}
	day := time.Date(2026, 11, 24, 0, 0, 0, 0, time.UTC)
	for at, want := range map[time.Duration]time.Duration{
		0: 0, 5 * time.Hour: 5 * time.Hour, 5*time.Hour + 30*time.Minute: 22 * time.Hour,
		12 * time.Hour: 22 * time.Hour, 23 * time.Hour: 23 * time.Hour,
	} {
		if got := night.Opens(day.Add(at)); !got.Equal(day.Add(want)) {
			t.Errorf("at %s they open at %s, want %s", at, got.Sub(day), want)
		}
	}
	if noon := (transfer.Limits{From: 12 * 60, Until: 13 * 60}); !noon.Opens(day.Add(14 * time.Hour)).Equal(
		day.Add(36 * time.Hour)) {
		t.Error("after the hours they open the next day")
	}
	for _, bad := range []transfer.Limits{{Rate: 1}, {Rate: -1}, {From: 1440}, {Until: -1},
		{To: map[replication.Name]int64{"B": 5}}} {
		if bad.Validate() == nil {
			t.Errorf("%+v is taken", bad)
		}
	}
}
