package simulator_test

import (
	"maps"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

const nextDay = "next-day"

// timeTheme lets days, months and years pass. The machines are off meanwhile, so that costs nothing.
func timeTheme() theme {
	return theme{
		actions: []move{{name: "jobs", weight: 3, basic: true, do: func(t *turn) { t.runJobs() }}},
		upheavals: []move{
			{name: nextDay, do: func(t *turn) { t.sleepUntil(today().AddDays(1)) }},
			{name: "next-month", weight: 2, do: func(t *turn) { t.sleepUntil(today().AddDays(31)) }},
			{name: "new-year", weight: 5, basic: true, do: (*turn).newYear},
		},
		ordinary: []move{
			{name: "later-today", weight: 2, do: (*turn).waitSomeHours},
			{name: "some-days", weight: 5, do: func(t *turn) { t.resumeOn(today().AddDays(oneOf(t, 1, 1, 2, 3, 6, 12))) }},
			{name: "friday", weight: 1, do: func(t *turn) { t.resumeOn(nextDayThat(isFriday)) }},
			{name: "before-holiday", weight: 1, do: func(t *turn) { t.resumeOn(nextDayThat(isEveOfHoliday)) }},
		},
	}
}

func today() directory.Date { return directory.DateOf(time.Now()) }

func (t *turn) newYear() {
	t.sleepUntil(directory.DateOf(time.Date(today().Time().Year()+1, time.January, 4, 0, 0, 0, 0, directory.Zone)))
}

func isFriday(day directory.Date) bool { return day.Time().Weekday() == time.Friday }

func isHoliday(day directory.Date) bool {
	return slices.ContainsFunc(khanhhoa.Calendar().Years, func(year directory.CalendarYear) bool {
		return slices.ContainsFunc(year.Off, func(off directory.DayOff) bool { return off.Date == day })
	})
}

func isEveOfHoliday(day directory.Date) bool { return !isHoliday(day) && isHoliday(day.AddDays(1)) }

// firstWorkingDay is a day itself, or else the next one on which offices open.
func firstWorkingDay(day directory.Date) directory.Date {
	for isHoliday(day) || day.Time().Weekday() == time.Saturday || day.Time().Weekday() == time.Sunday {
		day = day.AddDays(1)
	}
	return day
}

// nextDayThat looks ten weeks ahead. It is tomorrow if no day fits.
func nextDayThat(fits func(directory.Date) bool) directory.Date {
	for ahead := 1; ahead <= 70; ahead++ {
		if day := today().AddDays(ahead); fits(day) {
			return day
		}
	}
	return today().AddDays(1)
}

// someHourOf is a time of a day. It is often after 15:00, and sometimes at lunch or after the closing.
func (t *turn) someHourOf(day directory.Date) time.Time {
	hour := oneOf[time.Duration](t, 7, 8, 9, 10, 12, 14, 15, 15, 16, 17)
	minute := time.Duration(1 + t.IntN(40))
	return day.Time().Add(hour*time.Hour + minute*time.Minute)
}

func (t *turn) waitSomeHours() {
	later := t.someHourOf(today())
	if time.Until(later) < time.Hour {
		t.pass("it is late already")
	}
	t.switchOffUntil(later)
}

// resumeOn checks the laws, and goes on at some hour of a day. Mostly it waits for a working day.
func (t *turn) resumeOn(day directory.Date) {
	if !t.oneIn(5) {
		day = firstWorkingDay(day)
	}
	t.checkLaws()
	t.switchOffUntil(t.someHourOf(day))
}

// sleepUntil checks the laws, and goes on in the morning of a day.
func (s *simulation) sleepUntil(day directory.Date) {
	s.checkLaws()
	s.switchOffUntil(day.Time().Add(firstHour * time.Hour))
}

// switchOffUntil switches the running machines off, and on again at a time.
func (s *simulation) switchOffUntil(at time.Time) {
	var slept []*machine
	for _, name := range slices.Sorted(maps.Keys(s.machines)) {
		if m := s.machines[name]; m.on() {
			m.stop()
			slept = append(slept, m)
		}
	}
	for _, m := range slept {
		s.off(m)
	}
	time.Sleep(time.Until(at))
	for _, th := range themes() {
		s.must("midnight", th.midnight)
	}
	for _, m := range slices.Backward(slept) { // the directory first
		s.start(m)
	}
	time.Sleep(5 * time.Second) // for an election, and for the clocks to be compared
	for _, th := range themes() {
		s.must("morning", th.morning)
	}
}
