package clock

import (
	"time"

	"golang.org/x/sys/unix"
)

// slept is how long the machine has been suspended since it booted: CLOCK_BOOTTIME counts that time, and the monotonic
// clock does not (clock_gettime(2)).
func slept() time.Duration {
	var boot, awake unix.Timespec
	if unix.ClockGettime(unix.CLOCK_MONOTONIC, &awake) != nil || unix.ClockGettime(unix.CLOCK_BOOTTIME, &boot) != nil {
		return 0
	}
	return time.Duration(boot.Nano() - awake.Nano()).Round(time.Second)
}
