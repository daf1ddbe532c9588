package stall

import "testing"

func TestHoursRangeFromOneToThirtyWorkingDays(t *testing.T) {
	for hours, valid := range map[uint16]bool{0: false, 1: true, 240: true, 241: false} {
		err := Hours{Accept: 8, Receive: 4, PassOn: 4, ToHead: hours, ToAbove: 8}.Validate()
		if (err == nil) != valid {
			t.Errorf("%d hours: error = %v, want valid = %v", hours, err, valid)
		}
	}
}
