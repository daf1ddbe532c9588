package timeline

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/dossier/deadline"
)

func TestOnAnyDaySomethingCanBeDueTodayAndNothingHappensInTheFuture(t *testing.T) {
	days, err := deadline.New(khanhhoa.Calendar())
	if err != nil {
		t.Fatal(err)
	}
	limit := directory.Limit{Amount: 3, Unit: "working_day"}
	for _, text := range []string{
		"2026-02-17 10:00", "2026-02-23 07:02", // Tết, and the first minutes after it
		"2026-05-13 12:15", "2026-05-13 16:58", "2026-05-13 23:30", "2026-05-17 09:00", // a Wednesday, a Sunday
		"2027-01-01 08:00", "2027-01-04 09:00", "2031-01-23 15:00",
	} {
		present, _ := time.ParseInLocation("2006-01-02 15:04", text, directory.Zone)
		h := NewTimetable(days, directory.DateOf(present).AddDays(-91), present)
		if end := h.Start(h.Last).Add(SlotTime); end.After(present) || !h.Start(h.Last+1).After(present) {
			t.Errorf("%s: the last slot ends at %v", text, end)
		}
		s, err := h.DueBy(limit, h.Today())
		due, _, _ := days.Due(h.Start(s), limit)
		today := directory.DateOf(days.Roll(present.Add(time.Hour)))
		if err != nil || !due.Add(-window).After(present) || directory.DateOf(due) != today {
			t.Errorf("%s: what should be due today is due at %v: %v", text, due, err)
		}
	}
}
