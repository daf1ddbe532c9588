package workpool

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// bench is a pool, and the steps of its jobs in the order in which they began.
type bench struct {
	Pool
	mu    sync.Mutex
	began []string
	errs  map[string]error
	jobs  sync.WaitGroup
}

func inBubble(t *testing.T, test func(*testing.T, *bench)) {
	synctest.Test(t, func(t *testing.T) { test(t, &bench{errs: map[string]error{}}) })
}

func visitor(ctx context.Context, address, session string) context.Context {
	return WithSender(ctx, func() Sender { return Sender{true, address, session} })
}

const small, large = 0, smallMemory + 1

// start begins a job whose steps take a second each, and returns once it runs or waits.
func (b *bench) start(ctx context.Context, name string, memory int64, steps int) {
	b.jobs.Go(func() {
		err := b.Do(ctx, func(t *Turn) error {
			for i := 0; i < steps && (i == 0 || t.Pause() == nil) && t.Spend(memory, 0) == nil; i++ {
				b.mu.Lock()
				b.began = append(b.began, name)
				b.mu.Unlock()
				time.Sleep(time.Second)
			}
			return nil
		})
		b.mu.Lock()
		defer b.mu.Unlock()
		b.errs[name] = err
	})
	synctest.Wait()
}

func (b *bench) ran(t *testing.T, want ...string) {
	t.Helper()
	b.jobs.Wait()
	if !slices.Equal(b.began, want) {
		t.Errorf("steps %v, want %v; %v", b.began, want, b.errs)
	}
}

func TestStaffGoFirstAndALargeJobMakesWay(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.start(visitor(t.Context(), "a", ""), "long", large, 3)
		b.start(visitor(t.Context(), "b", ""), "other", large, 1)
		b.start(t.Context(), "staff", large, 2)
		b.ran(t, "long", "staff", "staff", "other", "long", "long")
	})
}

func TestASmallJobWaitsForNoLargeOneNorStaffForVisitors(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.start(visitor(t.Context(), "a", ""), "large", large, 1)
		b.start(visitor(t.Context(), "a", ""), "waits", large, 1)
		b.start(visitor(t.Context(), "b", ""), "small", small, 1)
		b.start(t.Context(), "staff", small, 1)
		b.ran(t, "large", "small", "staff", "waits")
	})
}

func TestWhoHasManyJobsGoesBehind(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.start(visitor(t.Context(), "a", "1"), "first", small, 1)
		b.start(visitor(t.Context(), "a", "1"), "same session", small, 1)
		b.start(visitor(t.Context(), "a", "2"), "same address", small, 1)
		b.start(visitor(t.Context(), "b", ""), "other", small, 1)
		b.ran(t, "first", "other", "same address", "same session")
	})
}

func TestFewJobsPauseAtATime(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		for _, name := range []string{"a", "b", "c", "d"} {
			b.start(visitor(t.Context(), name, ""), name, large, 2)
		}
		b.ran(t, "a", "b", "c", "c", "d", "d", "a", "b")
	})
}

func TestAFullQueueRefusesWhoFillsIt(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		for i := range maxWaiting + 2 {
			b.start(visitor(t.Context(), "a", ""), strconv.Itoa(i), small, 1)
		}
		b.start(visitor(t.Context(), "b", ""), "other", small, 1)
		b.mu.Lock()
		if len(b.errs) != 2 || b.errs[strconv.Itoa(maxWaiting)] != ErrBusy {
			t.Errorf("refused at once: %v", b.errs)
		}
		b.mu.Unlock()
		b.jobs.Wait()
		if b.began[1] != "other" || b.errs["20"] != nil || b.errs["40"] != ErrBusy {
			t.Errorf("steps %v; after 20 s %v, after 40 s %v", b.began, b.errs["20"], b.errs["40"])
		}
	})
}

func TestAJobEndsWithItsRequestAndItsTime(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		ctx, leave := context.WithCancel(t.Context())
		b.start(ctx, "runs", small, 5)
		b.start(ctx, "waits", small, 1)
		b.start(t.Context(), "next", small, 1)
		leave()
		b.ran(t, "runs", "next")
		b.start(visitor(t.Context(), "a", ""), "endless", large, 100)
		b.jobs.Wait()
		if !errors.Is(b.errs["runs"], context.Canceled) || !errors.Is(b.errs["waits"], context.Canceled) ||
			b.errs["endless"] != ErrBusy {
			t.Error(b.errs)
		}
	})
}
