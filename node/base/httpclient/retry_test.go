package httpclient

import (
	"testing"
	"time"
)

func TestRetryAfterIsSecondsOrADate(t *testing.T) {
	now := time.Date(2027, 1, 9, 8, 0, 0, 0, time.UTC)
	for value, want := range map[string]time.Duration{
		"120": 2 * time.Minute, "Sat, 09 Jan 2027 09:00:00 GMT": time.Hour, "Sat, 09 Jan 2027 07:00:00 GMT": 0,
		"": 0, "-1": 0, "soon": 0,
	} {
		if got := RetryAfter(value, now); got != want {
			t.Errorf("%q = %v, want %v", value, got, want)
		}
	}
}
