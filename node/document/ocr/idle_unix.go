//go:build unix && !linux

package ocr

import (
	"os/exec"
	"syscall"
)

// startIdle starts a program with the lowest priority.
func startIdle(cmd *exec.Cmd) error {
	if err := cmd.Start(); err != nil {
		return err
	}
	const lowest = 19
	syscall.Setpriority(syscall.PRIO_PROCESS, cmd.Process.Pid, lowest) // it fails if the program has ended already
	return nil
}
