package doctor

import (
	"os"

	"golang.org/x/sys/unix"
)

// adrift asks the kernel whether a time service keeps the clock right.
func adrift() bool {
	if isConfinedService() {
		return false
	}

	var t unix.Timex // asks for nothing to be changed
	_, err := unix.Adjtimex(&t)
	return err == nil && t.Status&unix.STA_UNSYNC != 0
}

// isConfinedService tells whether systemd filters this process's system calls. No unit allows adjtimex.
func isConfinedService() bool {
	mode, err := unix.PrctlRetInt(unix.PR_GET_SECCOMP, 0, 0, 0, 0)
	return os.Getenv("INVOCATION_ID") != "" && err == nil && mode == unix.SECCOMP_MODE_FILTER
}
