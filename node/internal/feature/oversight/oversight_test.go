package oversight

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/internal/site"
)

func TestMomentsAsPeopleTypeThem(t *testing.T) {
	want := time.Date(2026, 11, 5, 8, 30, 0, 0, directory.Zone).UnixMilli()
	for s, want := range map[string]int64{
		"05/11/2026 08:30": want, "8h30, 5/11/2026": want, "2026-11-05 8 giờ 30": want, " ": 0,
		"5/11/2026": -1, "8:30": -1, "5/11/2026 25:00": -1, "5/11/2026 8:30 PM": -1, "5/11/2026 8:3": -1,
	} {
		if got := site.TypedMoment(s); got != want {
			t.Errorf("%q is %d, want %d", s, got, want)
		}
	}
}
