package atom_test

import (
	"sync"
	"testing"

	"motcua/node/base/atom"
)

func TestAPointerIsNilBeforeItsFirstStoreAndAfterANilOne(t *testing.T) {
	var fresh, cleared atom.Pointer[int]
	atom.Store(&cleared, new(1))
	atom.Store(&cleared, nil)

	for name, p := range map[string]*atom.Pointer[int]{"fresh": &fresh, "cleared": &cleared} {
		first, second := new(1), new(2)
		if got := atom.Load(p); got != nil {
			t.Errorf("%s: Load = %d, want nil", name, *got)
		}
		if atom.CompareAndSwap(p, first, second) {
			t.Errorf("%s: CompareAndSwap replaced a value that it did not hold", name)
		}
		if !atom.CompareAndSwap(p, nil, first) {
			t.Errorf("%s: CompareAndSwap did not replace nil", name)
		}
		if atom.CompareAndSwap(p, nil, second) {
			t.Errorf("%s: CompareAndSwap took a value for nil", name)
		}
		if got := atom.Swap(p, second); got != first {
			t.Errorf("%s: Swap = %v, want the value before", name, got)
		}
		if got := atom.Load(p); got != second {
			t.Errorf("%s: Load = %v, want the swapped value", name, got)
		}
	}
}

func TestNoConcurrentChangeIsLost(t *testing.T) {
	const writers, rounds = 4, 1000
	var count atom.Pointer[int]
	addOne := func() bool {
		old, next := atom.Load(&count), 1
		if old != nil {
			next += *old
		}
		return atom.CompareAndSwap(&count, old, &next)
	}

	var running sync.WaitGroup
	for range writers {
		running.Go(func() {
			for added := 0; added < rounds; {
				if addOne() {
					added++
				}
			}
		})
	}
	running.Wait()

	if got := *atom.Load(&count); got != writers*rounds {
		t.Errorf("count = %d, want %d", got, writers*rounds)
	}
}
