package provincecmd

import (
	"fmt"
	"strings"
	"time"

	"motcua/directory"
)

// PastTime reads --at, in the time of Việt Nam unless it names a zone. "" is the zero time.
func PastTime(s string, now time.Time) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	for _, layout := range []string{
		"2/1/2006 15:04", "2/1/2006 15:04:05", "2006-01-02 15:04", time.DateTime, "2006-01-02T15:04", time.RFC3339,
	} {
		at, err := time.ParseInLocation(layout, strings.Join(strings.Fields(s), " "), directory.Zone)
		if err == nil && at.After(now) {
			return at, fmt.Errorf("%s has not come yet; leave --at out for the newest backup", s)
		}
		if err == nil {
			return at, nil
		}
	}
	return time.Time{}, fmt.Errorf(`%q: want day and time, as in "24/11/2026 16:30"`, s)
}
