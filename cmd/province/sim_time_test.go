package province_test

import (
	"maps"
	"slices"
	"time"

	"motcua/directory"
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
	}
}

func today() directory.Date { return directory.DateOf(time.Now()) }

func (t *turn) newYear() {
	t.sleepUntil(directory.DateOf(time.Date(today().Time().Year()+1, time.January, 4, 0, 0, 0, 0, directory.Zone)))
}

// sleepUntil checks the laws, switches the running machines off, and on again in the morning of a day.
func (s *simulation) sleepUntil(day directory.Date) {
	s.checkLaws()
	s.reach.officeYears += float64(len(s.running())) * day.Time().Sub(today().Time()).Hours() / (365 * 24)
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
	time.Sleep(time.Until(day.Time().Add(firstHour * time.Hour)))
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
