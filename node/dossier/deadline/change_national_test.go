//go:build national

package deadline

import (
	"encoding/json"
	"os"
	"slices"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory"
)

// holidays is the data of the field: the days of 2024 to 2027 by the yearly notices.
type holidays struct {
	Years []struct {
		Year   int
		Status string
		Off    []struct{ Date directory.Date } `json:"weekdays_off"`
		Worked []struct{ Date directory.Date } `json:"weekend_days_worked"`
		Days   *int                            `json:"working_days"`
	}
}

func TestThePublishedCalendarIsThatOfTheNotices(t *testing.T) {
	c, cal := checked(t)
	b, err := os.ReadFile(testenv.National(t, "holidays.json"))
	if err != nil {
		t.Fatal(err)
	}
	var all holidays
	if err := json.Unmarshal(b, &all); err != nil || len(all.Years) < 4 {
		t.Fatalf("%d years, %v", len(all.Years), err)
	}
	for _, y := range all.Years[:3] { // the file is older than the notice for 2027
		sameYear(t, c, cal, y.Year, dates(y.Off), dates(y.Worked))
		if y.Days != nil {
			if n := workdays(c, yearStart(y.Year).AddDays(-1), yearStart(y.Year+1).AddDays(-1)); n != *y.Days {
				t.Errorf("%d has %d working days, the notices give %d", y.Year, n, *y.Days)
			}
		}
	}
}

func dates(in []struct{ Date directory.Date }) (out []directory.Date) {
	for _, d := range in {
		out = append(out, d.Date)
	}
	return out
}

func sameYear(t *testing.T, c *Calendar, cal directory.Calendar, year int, off, worked []directory.Date) {
	t.Helper()
	y, ok := cal.Year(year)
	if !ok {
		t.Errorf("no year %d", year)
		return
	}
	var have []directory.Date
	for _, d := range y.Off {
		have = append(have, d.Date)
	}
	if !slices.Equal(have, off) || !slices.Equal(y.Worked, worked) && len(y.Worked)+len(worked) > 0 {
		t.Errorf("%d: off %v worked %v, the notices give %v and %v", year, have, y.Worked, off, worked)
	}
	for _, d := range off {
		if c.Working(d) {
			t.Errorf("%s is worked", d)
		}
	}
}
