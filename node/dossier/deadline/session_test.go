package deadline

import (
	"testing"
)

func TestWorkThatFillsTheMorningIsDueBeforeLunch(t *testing.T) {
	if got := open(t).Add(moment(t, "2026-11-25 09:30"), 1); !got.Equal(moment(t, "2026-11-25 11:30")) {
		t.Errorf("two hours from 09:30 end at %v", got)
	}
}
