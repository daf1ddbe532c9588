//go:build e2e

package cluster_test

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAFollowerThatIsBackKeepsItsLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.startAll()
		p.found()
		l := p.leader()
		for i := range 3 { // at different moments of Raft's wait
			away := p.other(l)
			p.stop(away)
			time.Sleep(3*time.Minute + time.Duration(i)*3*time.Second)
			p.start(away)
			for knew, end := false, time.Now().Add(30*time.Second); time.Now().Before(end); {
				name, _ := p.up[away].Leader()
				if knew && name != l {
					t.Fatalf("%s follows %q, not %s", away, name, l)
				}
				knew = name == l
				time.Sleep(20 * time.Millisecond)
			}
		}
	})
}
