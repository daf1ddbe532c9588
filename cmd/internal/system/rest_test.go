package system

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestMemoryIsReleasedOnceAfterWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var bytes, releases atomic.Uint64
		collected := make(chan struct{})
		var dozes atomic.Bool
		doze := func() func() { dozes.Store(true); return func() { dozes.Store(false) } }
		p := process{bytes.Load, func() <-chan struct{} { return collected }, func() { releases.Add(1) }, doze}
		go p.run(t.Context())
		for i, step := range []struct{ perSecond, want uint64 }{{1 << 25, 0}, {0, 1}, {1 << 10, 1}, {1 << 25, 1}, {0, 2}} {
			for range 120 {
				bytes.Add(step.perSecond)
				if step.perSecond > 0 {
					select {
					case collected <- struct{}{}:
					default:
					}
				}
				time.Sleep(time.Second)
			}
			if n := releases.Load(); n != step.want {
				t.Fatalf("step %d: %d releases, want %d", i, n, step.want)
			}
			if busy := step.perSecond > quietRate; busy && dozes.Load() || step.perSecond == 0 && !dozes.Load() {
				t.Fatalf("step %d: dozes: %v", i, dozes.Load())
			}
		}
	})
}

func TestOnlyCollectionsInQuickSuccessionEndADoze(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		collected := make(chan struct{})
		var wakes atomic.Int32
		doze := func() func() { return func() { wakes.Add(1) } }
		go process{func() uint64 { return 0 }, func() <-chan struct{} { return collected }, func() {}, doze}.run(t.Context())

		for i, step := range []struct {
			after time.Duration
			want  int32
		}{{10 * time.Minute, 0}, {10 * time.Minute, 0}, {time.Second, 1}} {
			time.Sleep(step.after)
			collected <- struct{}{}
			synctest.Wait()
			if n := wakes.Load(); n != step.want {
				t.Fatalf("collection %d: wakes = %d, want %d", i, n, step.want)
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

var garbage []byte

func TestWorkEndsADoze(t *testing.T) {
	settings := func() [3]int64 {
		s := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		metrics.Read(s)
		return [3]int64{int64(runtime.GOMAXPROCS(0)), debug.SetMemoryLimit(-1), int64(s[0].Value.Uint64())}
	}
	release()
	awake := settings()
	collected, wake := nextCollection(), doze()
	if now := settings(); now[0] != 1 || now[2] != -1 {
		t.Errorf("dozes with %v", now)
	}
	for range 12 * dozeBytes >> 16 {
		garbage = make([]byte, 1<<16)
	}
	<-collected
	if wake(); settings() != awake {
		t.Errorf("wakes with %v, was %v", settings(), awake)
	}
}
