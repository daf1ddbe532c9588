package ocr

import (
	"os/exec"

	"golang.org/x/sys/unix"
)

// startIdle starts a program that runs only while nothing else would. To be nice is not enough: the kernel then takes
// the program's processor for busy, and a thread of the node that wakes up waits for the end of a time slice.
func startIdle(cmd *exec.Cmd) error {
	if err := cmd.Start(); err != nil {
		return err
	}
	// Both fail if the program has ended already.
	const lowest = 19
	unix.Setpriority(unix.PRIO_PROCESS, cmd.Process.Pid, lowest)
	unix.SchedSetAttr(cmd.Process.Pid, &unix.SchedAttr{Policy: unix.SCHED_IDLE, Nice: lowest}, 0)
	return nil
}
