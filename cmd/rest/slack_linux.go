package rest

import (
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// timerSlack is the step of Go's own timers on Linux. The kernel's default is 50 µs.
const timerSlack = time.Millisecond

// SlackenTimers lets Linux end each sleep of the process up to a millisecond late, together with other timers.
//
// While any goroutine runs, the runtime's monitor thread sleeps for 20 µs at a time, and each of its wakes takes a
// processor from other work. With slack it wakes seldom. The price is that work may wait a millisecond for a thread.
// Nobody sees that in a page, but it slows the writes of a Raft server by a quarter or more: it is for nodes.
//
// Threads and processes that start later inherit the setting. A program built with cgo cannot reach all its threads,
// and stays as it is.
func SlackenTimers() (undo func()) {
	before, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0)
	if err != nil || time.Duration(before) >= timerSlack {
		return func() {}
	}
	setSlack(timerSlack)
	return func() { setSlack(time.Duration(before)) }
}

func setSlack(d time.Duration) {
	_, _, _ = syscall.AllThreadsSyscall(unix.SYS_PRCTL, unix.PR_SET_TIMERSLACK, uintptr(d), 0)
}
