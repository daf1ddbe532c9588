package main

import (
	"os"
	"runtime"
	"syscall"

	"golang.org/x/sys/unix"
)

const (
	// timerSlack is by how many nanoseconds the kernel may wake this program later than it asks, to wake several
	// threads at once.
	timerSlack = 1_000_000
	// slackSet is in the environment of a program that has begun anew, should its kernel forget the slack. Who sets it
	// beforehand measures the program as it would be without: MOTCUA_TIMER_SLACK=set motcua bench parcels.
	slackSet = "MOTCUA_TIMER_SLACK"
)

// slacken has the program wake up less often. A thread of the Go runtime watches the others every 20 µs while they
// work, and with the kernel's usual slack of 50 µs several servers on one small machine spend a tenth to a third of
// its processors on that. The slack holds for a thread and those that it starts, and the watching one is there before
// main: so the program begins anew, as the same process. Where that cannot be done it goes on as it is.
func slacken() {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	now, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0)
	if err != nil || now >= timerSlack || os.Getenv(slackSet) != "" ||
		unix.Prctl(unix.PR_SET_TIMERSLACK, timerSlack, 0, 0, 0) != nil {
		return
	}
	if exe, err := os.Executable(); err == nil {
		syscall.Exec(exe, os.Args, append(os.Environ(), slackSet+"=set"))
	}
}
