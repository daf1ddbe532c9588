package deadline

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

// swappedCalendar is the published one with Monday 23/11/2026 off for Saturday 28/11, as was proposed around the 24th.
func swappedCalendar(t rapid.TB) *Calendar {
	p := published()
	p.Version++
	y := &p.Years[0]
	y.Off = append(y.Off, directory.DayOff{Date: "2026-11-23", Name: directory.Text{VI: "Nghỉ hoán đổi"}})
	y.Worked = append(y.Worked, "2026-11-28")
	c, err := New(p)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestWhatASwapMoves(t *testing.T) {
	old, next := open(t), swappedCalendar(t)
	days := Changed(old, next, "2026-11-01", "2026-12-31")
	if len(days) != 2 || days[0].Date != "2026-11-23" || days[0].Worked || days[0].Name.VI == "" ||
		days[1].Date != "2026-11-28" || !days[1].Worked {
		t.Errorf("days: %+v", days)
	}
	limits, err := ChangedLimits(old, next, moment(t, "2026-11-20 09:00"), 30)
	var changed []int
	for _, l := range limits {
		changed = append(changed, l.Days)
	}
	// Friday the 20th: by the swap, day 1 is Wednesday the 25th instead of Monday; from day 5 on the Saturday has made
	// up for it.
	if err != nil || !slices.Equal(changed, []int{1, 2, 3, 4}) || directory.DateOf(limits[0].Will) != "2026-11-25" ||
		directory.DateOf(limits[3].Will) != "2026-11-28" {
		t.Errorf("limits: %+v, %v", limits, err)
	}
	for due, want := range map[directory.Date]directory.Date{
		"2026-11-18": "2026-11-18", "2026-11-20": "2026-11-20", "2026-11-23": "2026-11-25", "2026-11-27": "2026-11-28",
		"2026-11-30": "2026-11-30",
	} {
		if got := Shifted(old, next, "2026-11-20", due); got != want {
			t.Errorf("due %s would be %s, want %s", due, got, want)
		}
	}
	if got := Shifted(old, next, "2026-11-23", "2026-11-30"); got != "2026-11-28" {
		t.Errorf("on the day off itself, what is due on the 30th may be finished by %s, want the 28th", got)
	}
}

func TestAComparisonOfCalendarsIsBounded(t *testing.T) {
	const changed = directory.Date("2026-11-23")
	if days := Changed(open(t), swappedCalendar(t), changed.AddDays(-maxDays), changed); len(days) > 0 {
		t.Errorf("more than %d days were compared: %+v", maxDays, days)
	}
}

// TestShiftedProperties: nothing moves between a calendar and itself; a later due date never becomes the earlier one;
// and as much work is done by the one as by the other.
func TestShiftedProperties(t *testing.T) {
	old, next := open(t), swappedCalendar(t)
	testenv.Property(t, func(t *rapid.T) {
		from := directory.Date("2026-11-01").AddDays(rapid.IntRange(0, 40).Draw(t, "from"))
		due := from.AddDays(rapid.IntRange(-5, 60).Draw(t, "due"))
		if got := Shifted(old, old, from, due); old.Working(due) && got != due {
			t.Fatalf("by the same calendar, due %s is %s", due, got)
		}
		a, b := Shifted(old, next, from, due), Shifted(old, next, from, due.AddDays(1))
		if a > b && due > from {
			t.Fatalf("due %s would be %s, a day later %s", due, a, b)
		}
		if n := workdays(old, from, due); n > 0 && workdays(next, from, a) != n {
			t.Fatalf("due %s is %d days of work, %s is %d", due, n, a, workdays(next, from, a))
		}
	})
}

func workdays(c *Calendar, from, to directory.Date) (n int) {
	for d := from.AddDays(1); d <= to; d = d.AddDays(1) {
		if c.Working(d) {
			n++
		}
	}
	return n
}

// known are the working days of the years whose notices are known (the labour ministry's and the interior ministry's),
// by count.
var known = map[int]int{2024: 251, 2025: 250, 2026: 249, 2027: 248}

// checked returns the published calendar, which must pass its own check.
func checked(t *testing.T) (*Calendar, directory.Calendar) {
	t.Helper()
	cal := khanhhoa.Calendar()
	if err := cal.Check(); err != nil {
		t.Fatal(err)
	}
	c, err := New(cal)
	if err != nil {
		t.Fatal(err)
	}
	return c, cal
}

func TestThePublishedCalendarHasTheKnownWorkingDays(t *testing.T) {
	c, _ := checked(t)
	for year, want := range known {
		if n := workdays(c, yearStart(year).AddDays(-1), yearStart(year+1).AddDays(-1)); n != want {
			t.Errorf("%d has %d working days, want %d", year, n, want)
		}
	}
}

func yearStart(year int) directory.Date {
	return directory.DateOf(time.Date(year, 1, 1, 0, 0, 0, 0, directory.Zone))
}
