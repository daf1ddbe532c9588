package casework_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/store/env"
	ot "motcua/node/testkit/officetest"
)

// calendarEdition has a calendar of version 2, whose working day ends at some minute.
type calendarEdition struct {
	ot.Tables
	number uint64
	ends   uint16
}

func (e *calendarEdition) Number() uint64 { return e.number }

func (e *calendarEdition) Calendar() (directory.Calendar, bool) {
	return directory.Calendar{
		Version: 2, Sessions: []directory.Session{{From: 420, To: e.ends}},
		Years: []directory.CalendarYear{{Year: 2026, Decision: "9441/TB-BNV", Final: true}},
	}, true
}

// A restored directory gives the version of a calendar that it has lost to another.
func TestALaterEditionsCalendarHoldsUnderTheSameVersion(t *testing.T) {
	e := &calendarEdition{}
	here := &env.Env{Directory: e, Catalogue: e}
	for _, hour := range []int{17, 16} {
		e.number, e.ends = e.number+1, uint16(hour*60)
		if got := ot.MustOf(here.Days()).End("2026-03-02").Hour(); got != hour {
			t.Errorf("in edition %d the day ends at %d:00, want %d:00", e.number, got, hour)
		}
	}
}
