package stall

import "testing"

func TestHowFarACaseIsEscalated(t *testing.T) {
	wait := Stall{Due: Moments{100, 200, 300}}
	for name, c := range map[string]struct {
		at    int64
		above string
		want  Level
	}{
		"at the deadline":         {100, district, Nobody},
		"just after it":           {101, district, Officer},
		"after the last deadline": {301, district, Above},
		"without an office above": {301, "", Head},
	} {
		got := Case{Stall: wait, Above: c.above}.Climb(c.at).Level()
		if got != c.want {
			t.Errorf("%s: level = %d, want %d", name, got, c.want)
		}
	}
}
