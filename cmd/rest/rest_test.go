package rest

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestMemoryIsReleasedOnceAfterWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var bytes, releases atomic.Uint64
		collected := make(chan struct{})
		go process{bytes.Load, func() <-chan struct{} { return collected }, func() { releases.Add(1) }}.run(t.Context())
		for i, step := range []struct{ perSecond, want uint64 }{{1 << 25, 0}, {0, 1}, {1 << 10, 1}, {1 << 25, 1}, {0, 2}} {
			for range 120 {
				bytes.Add(step.perSecond)
				select {
				case collected <- struct{}{}:
				default:
				}
				time.Sleep(time.Second)
			}
			if n := releases.Load(); n != step.want {
				t.Fatalf("step %d: %d releases, want %d", i, n, step.want)
			}
		}
	})
}

func TestTheRuntimeTellsOfCollections(t *testing.T) {
	before, collected := allocated(), nextCollection()
	release()
	<-collected
	if allocated() <= before {
		t.Error("allocations are not counted")
	}
}
