package dashboard

import (
	"fmt"
	"time"

	"motcua/cmd/internal/demo/tour"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
)

const (
	day = 24 * time.Hour
	// morning is the time at which the clock arrives on a day.
	morning = 8 * time.Hour
	// lastYear is how many years after that of the founding the clock can reach. The signatories' certificates last
	// longer.
	lastYear = 3
)

// moveClock moves the clock of the whole province.
func (d *Dashboard) moveClock(r request) error {
	now := d.tour.Clock.Now()
	to, err := destination(now, d.tour.Plan.Founded, r.PostFormValue("by"), r.PostFormValue("day"))
	if err != nil {
		return err
	}
	if err := d.tour.Forward(to.Sub(now)); err != nil {
		return err
	}
	return r.goHome()
}

// destination is the time that a button asks for. Without a step, it is the morning of a day.
func destination(now time.Time, founded directory.Date, step, typedDay string) (to time.Time, _ error) {
	newYear := func(year int) time.Time { return time.Date(year, time.January, 1, 0, 0, 0, 0, directory.Zone) }
	switch step {
	case "hour":
		to = now.Add(time.Hour)
	case "day":
		to = now.Add(day)
	case "week":
		to = now.Add(7 * day)
	case "year":
		to = newYear(now.In(directory.Zone).Year() + 1).Add(morning)
	default:
		date, ok := input.Date(typedDay)
		if !ok {
			return to, refuse("refused.day")
		}
		to = directory.Date(date).Time().Add(morning)
	}
	end := newYear(founded.Time().Year() + lastYear + 1)
	switch {
	case !to.After(now):
		return to, refuse("refused.back")
	case !to.Before(end):
		return to, refuse("refused.far", i18n.VI.Date(end.Add(-day)))
	}
	return to, nil
}

// reformPlan is a made-up reform for the rehearsal: in a week, the ward merges into the commune.
func (d *Dashboard) reformPlan(r request) error {
	from, err := d.tour.Plan.Find(tour.Ward)
	if err != nil {
		return err
	}
	into, err := d.tour.Plan.Find(tour.Home)
	if err != nil {
		return err
	}
	r.w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	r.w.Header().Set("Content-Disposition", `attachment; filename="sap-xep.csv"`)
	fmt.Fprintf(r.w, "\ufeffNgày,Văn bản,Việc,Cơ quan,to\r\n%s,Văn bản mẫu số 03,sáp nhập,%s,%s\r\n",
		i18n.VI.Date(d.tour.Clock.Now().Add(7*day)), from, into)
	return nil
}
