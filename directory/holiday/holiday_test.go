package holiday

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

func days(off []directory.DayOff) string {
	var out []string
	for _, d := range off {
		out = append(out, string(d.Date[5:]))
	}
	return strings.Join(out, " ")
}

func TestLunarDates(t *testing.T) {
	// At UTC+8 the new year is a month later in 1985, and a day later in 2007, 2030 and 2053.
	// 2033 has two eleventh months.
	for _, want := range []directory.Date{
		"1985-01-21", "2007-02-17", "2024-02-10", "2025-01-29", "2026-02-17", "2027-02-06", "2028-01-26", "2029-02-13",
		"2030-02-02", "2031-01-23", "2032-02-11", "2033-01-31", "2034-02-19", "2035-02-08", "2053-02-18",
	} {
		if got := lunarDate(want.Time().Year(), 1, 1); got != want {
			t.Errorf("Tết is on %s, want %s", got, want)
		}
	}
	// 2023 has two second months.
	for _, want := range []directory.Date{"2023-04-29", "2024-04-18", "2025-04-07", "2026-04-26", "2027-04-16"} {
		if got := lunarDate(want.Time().Year(), 3, 10); got != want {
			t.Errorf("Hùng Kings' day is on %s, want %s", got, want)
		}
	}
}

func TestTheLawGivesWhatTheNoticesGaveButForSwaps(t *testing.T) {
	for _, y := range khanhhoa.Calendar().Years {
		got, want := Year(directory.Calendar{}, int(y.Year)).Off, slices.DeleteFunc(y.Off, IsSwap)
		if days(got) != days(want) {
			t.Errorf("%d: %s, the notice: %s", y.Year, days(got), days(want))
		}
	}
}

func TestYearsWithoutANotice(t *testing.T) {
	for year, want := range map[int]string{
		2023: "01-02 01-20 01-23 01-24 01-25 01-26 05-01 05-02 05-03 09-01 09-04",
		2027: "01-01 02-04 02-05 02-08 02-09 02-10 04-16 04-30 05-03 07-27 09-02 09-03 11-24",
		2028: "01-03 01-24 01-25 01-26 01-27 01-28 04-04 05-01 05-02 07-27 09-01 09-04 11-24",
		2029: "01-01 02-12 02-13 02-14 02-15 02-16 04-23 04-30 05-01 07-27 09-03 09-04 11-26",
	} {
		if got := days(Year(directory.Calendar{}, year).Off); got != want {
			t.Errorf("%d: %s, want %s", year, got, want)
		}
	}
}

func TestEveryYearHasThirteenDaysAndCanBePublished(t *testing.T) {
	published := khanhhoa.Calendar()
	for year := 2027; year < 2300; year++ {
		c := Complete(published, year)
		y, _ := c.Year(year)
		if err := c.Check(); err != nil || len(y.Off) != 13 || !reflect.DeepEqual(c, Complete(c)) {
			t.Errorf("%d: %s: %v", year, days(y.Off), err)
		}
	}
}

func TestWhatACalendarNamesTakesThePlaceOfWhatIsExpected(t *testing.T) {
	y := Year(directory.Calendar{}, 2027)
	for _, d := range []directory.Date{"02-05", "02-08", "02-09", "02-10", "02-11", "09-01"} {
		y.Off = append(y.Off, directory.DayOff{Date: "2027-" + d, Name: directory.Text{VI: "Nghỉ"}})
	}
	const want = "01-01 02-05 02-08 02-09 02-10 02-11 04-16 04-30 05-03 07-27 09-01 09-02 11-24"
	if got := days(complete(y).Off); got != want {
		t.Error(got)
	}
	if y = complete(directory.CalendarYear{Year: 2027, Final: true}); len(y.Off) != 0 || len(Missing(y)) != 13 {
		t.Errorf("an announced year was given %s, and lacks %s", days(y.Off), days(Missing(y)))
	}
}
