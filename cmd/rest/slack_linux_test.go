//go:build !cgo

package rest

import (
	"runtime"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestTimersAreSlackenedInOtherThreadsToo(t *testing.T) {
	asks := make(chan chan int)
	defer close(asks)
	go func() {
		runtime.LockOSThread()
		for answer := range asks {
			n, _ := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0)
			answer <- n
		}
	}()
	slack := func() time.Duration { answer := make(chan int); asks <- answer; return time.Duration(<-answer) }
	before := slack()
	undo := SlackenTimers()
	during := slack()
	undo()
	if after := slack(); during != max(before, timerSlack) || after != before {
		t.Errorf("another thread has a slack of %v, then %v, then %v", before, during, after)
	}
}
