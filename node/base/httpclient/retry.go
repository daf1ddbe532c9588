package httpclient

import (
	"net/http"
	"strconv"
	"time"
)

// RetryAfter reads the value of that header, which is seconds or a date. It is 0 for none, and for a date in the past.
func RetryAfter(value string, now time.Time) time.Duration {
	if seconds, err := strconv.ParseUint(value, 10, 31); err == nil {
		return time.Duration(seconds) * time.Second
	}
	if at, err := http.ParseTime(value); err == nil {
		return max(0, at.Sub(now))
	}
	return 0
}
