package transfer_test

import (
	"sync/atomic"
	"testing"
	"time"

	"motcua/replication"
)

func TestParcelsThatWaitForAnUpgradeLeaveTheLineFree(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		a, b := p.office("A"), p.office("B")
		var reads, offered atomic.Int32 // the newest version that B reads; how often it was offered a newer one
		b.inbox.Accept = func(_ replication.Parcel, c replication.Content) error {
			if int32(c.Body[0]-'0') > reads.Load() {
				offered.Add(1)
				return replication.ErrTooNew
			}
			return nil
		}
		var waiting []replication.Parcel
		for range 20 {
			waiting = append(waiting, a.send(b, "2"))
		}
		time.Sleep(time.Second)
		sooner := a.send(b, "1")
		for range 10 {
			time.Sleep(time.Minute)
			a.delivered(a.send(b, "0"), b, "0", time.Second)
		}
		if n := offered.Load(); n > 60 {
			t.Errorf("21 parcels were sent %d times in ten minutes", n)
		}
		reads.Store(1)
		a.delivered(sooner, b, "1", time.Hour)
		reads.Store(2)
		a.courier.Wake(b.name)
		for _, q := range waiting {
			a.delivered(q, b, "2", time.Second)
		}
	})
}
