package cluster_test

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAnIdleLeaderSendsLittleAndIsMissedAsSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.startAll()
		p.found()
		l := p.leader()
		term := p.up[l].Status().Term
		sent := func() int64 {
			before := p.net.Sent(p.addrs[l])
			time.Sleep(10 * time.Second)
			return (p.net.Sent(p.addrs[l]) - before) / 10
		}
		time.Sleep(20 * time.Second)
		idle := sent()
		if t.Logf("%d bytes a second", idle); idle > 12_000 || p.up[l].Status().Term != term {
			t.Errorf("an idle leader of term %d sends %d bytes a second in term %d", term, idle, p.up[l].Status().Term)
		}
		p.net.Cut(p.addrs[l])
		time.Sleep(time.Second)
		if next, _ := p.up[p.other(l)].Leader(); next == "" || next == l {
			t.Errorf("a second after %s was cut off, %q leads", l, next)
		}
		if _, leads := p.up[l].Leader(); leads {
			t.Error("the leader that is cut off has not stepped down")
		}
		p.net.Heal(p.addrs[l])
		p.propose(l, field(1))
	})
}
