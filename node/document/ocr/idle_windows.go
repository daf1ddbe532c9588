package ocr

import (
	"os/exec"
	"syscall"

	"golang.org/x/sys/windows"
)

// startIdle starts a program with the lowest priority.
func startIdle(cmd *exec.Cmd) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.IDLE_PRIORITY_CLASS}
	return cmd.Start()
}
