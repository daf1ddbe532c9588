package serial

import (
	"testing"
	"time"

	"motcua/directory"
)

func TestTheGapFollowsTheManual(t *testing.T) {
	at := func(day, hour int) time.Time {
		return time.Date(2027, time.January, day, hour, 0, 0, 0, directory.Zone)
	}
	for name, c := range map[string]struct {
		since, until time.Time
		losses, want uint32
	}{
		"a restart":                 {at(4, 9), at(4, 9), 0, 20},
		"a clock that went back":    {at(4, 9), at(4, 8), 0, 20},
		"an hour of work":           {at(4, 9), at(4, 10), 0, 140},
		"Saturday night to Monday":  {at(9, 17), at(11, 7), 0, 20 + 38*3},
		"a lost hour":               {at(4, 9), at(4, 10), 1, 320},
		"the same hour, lost twice": {at(4, 9), at(4, 10), 4, 1280},
		"last year does not count":  {at(-5, 9), at(1, 2), 1, 206},
	} {
		if got := Gap(2027, c.since, c.until, c.losses); got != c.want {
			t.Errorf("%s: gap = %d, want %d", name, got, c.want)
		}
	}
}
