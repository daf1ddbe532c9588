package link

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestListensTellsARunningPeerFromOneThatIsGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const addr = "10.0.0.2:7400"
		w := newTown(t)
		a, b := w.open("a", "10.0.0.1:7400", true), w.open("b", addr, true)
		check := func(when string, want bool) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			if got := a.Listens(ctx, "b"); got != want {
				t.Errorf("%s: Listens = %t, want %t", when, got, want)
			}
		}

		w.net.BlockUDP(addr, true)
		check("the peer is silent", true)

		a.SetLine(false)
		check("our line is down", false)
		a.SetLine(true)

		w.net.Cut(addr)
		check("its cable is pulled", false)
		w.net.Heal(addr)

		b.Close()
		check("it has ended", false)
	})
}
