//go:build !linux

package clock

import "time"

// slept is not known here. Where the monotonic clock stands during sleep, waking up counts as a jump.
func slept() time.Duration { return 0 }
