package deadline

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"motcua/crypto/testenv"
	"motcua/directory"
)

func TestResume(t *testing.T) {
	c := open(t)
	wd, days := directory.Limit{Amount: 5, Unit: directory.WorkingDay}, directory.Limit{Amount: 10, Unit: directory.Day}
	for _, x := range []struct {
		limit              directory.Limit
		due, from, to, end string
	}{
		{wd, "2026-11-20 09:15", "2026-11-17 09:15", "2026-11-17 09:15", "2026-11-20 09:15"}, // not at all
		// two days, over a weekend and a holiday
		{wd, "2026-11-20 09:15", "2026-11-17 09:15", "2026-11-19 09:15", "2026-11-25 09:15"},
		// completed on a Saturday night
		{wd, "2026-11-20 09:15", "2026-11-17 09:15", "2026-11-21 20:00", "2026-11-26 17:00"},
		{wd, "2026-11-20 09:15", "2026-11-23 08:00", "2026-11-30 08:00", "2026-11-20 09:15"}, // overdue when it was asked
		{wd, "2026-11-20 13:30", "2026-11-17 09:15", "2026-11-17 09:16", "2026-11-20 13:31"},
		{wd, "2026-11-20 07:00", "2026-11-19 18:00", "2026-11-21 09:00", "2026-11-23 17:00"}, // no working time was left
		{wd, "2026-11-20 13:30", "2026-11-20 12:00", "2026-11-20 18:00", "2026-11-23 17:00"},
		{wd, "2026-11-20 07:00", "2026-11-17 18:00", "2026-11-18 18:00", "2026-11-20 17:00"},
		{wd, "2026-11-20 09:15", "2026-11-20 09:14", "2026-11-23 08:00", "2026-11-23 08:01"},   // one minute was left
		{days, "2026-11-20 17:00", "2026-11-17 09:15", "2026-11-19 08:00", "2026-11-23 17:00"}, // the 22nd is a Sunday
		{days, "2026-11-19 17:00", "2026-11-17 09:15", "2026-11-18 08:00", "2026-11-20 17:00"},
	} {
		got := c.Resume(x.limit, moment(t, x.due), moment(t, x.from), moment(t, x.to))
		if want := moment(t, x.end); !got.Equal(want) {
			t.Errorf("due %s, stood from %s to %s: %s, want %s", x.due, x.from, x.to, got.Format("2006-01-02 15:04"), x.end)
		}
	}
}

// TestResumeProperties: what was left when the clock stopped is left when it goes on, and nothing is ever due earlier
// for it.
func TestResumeProperties(t *testing.T) {
	c := open(t)
	testenv.Property(t, func(rt *rapid.T) {
		received := moment(t, "2026-01-05 07:00").Add(time.Duration(rapid.IntRange(0, 300*24*60).Draw(rt,
			"received")) * time.Minute)
		limit := directory.Limit{
			Amount: uint16(rapid.IntRange(1, 30).Draw(rt, "limit")), Unit: rapid.SampledFrom(
				[]directory.TimeUnit{directory.WorkingDay, directory.Day, directory.WorkingHour}).Draw(rt, "unit"),
		}
		due, _, err := c.Due(received, limit)
		if err != nil {
			rt.Fatal(err)
		}
		from := received.Add(time.Duration(rapid.IntRange(0, 40*24*60).Draw(rt, "from")) * time.Minute)
		to := from.Add(time.Duration(rapid.IntRange(0, 40*24*60).Draw(rt, "for")) * time.Minute)
		next := c.Resume(limit, due, from, to)
		if next.Before(due) {
			rt.Fatalf("due %s, stood from %s to %s, and is due %s", due, from, to, next)
		}
		if left := c.Left(from, due); limit.Unit != directory.Day && left > 0 && c.Left(to, next) < left {
			rt.Fatalf("%s was left at %s, and %s at %s", left, from, c.Left(to, next), to)
		}
		if later := c.Resume(limit, due, from, to.Add(time.Hour)); later.Before(next) {
			rt.Fatalf("a longer wait brings the due date forward: %s, %s", next, later)
		}
	})
}
