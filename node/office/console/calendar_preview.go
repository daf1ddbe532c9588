package console

import (
	"cmp"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/directory/state"
	"motcua/node/base/sorting"
	"motcua/node/dossier/deadline"
)

// CalendarPreview is what a draft would move. No due date that was given moves by itself: Later counts the dossiers
// that would need an extension, Earlier those that may be finished early, OnDayOff those that are due on a day
// that becomes one off.
type CalendarPreview struct {
	Version uint32                  `json:"version"`
	From    directory.Date          `json:"from"`
	Days    []deadline.ChangedDay   `json:"days"`
	Limits  []deadline.ChangedLimit `json:"limits"`
	Dates   []MovedDate             `json:"dates"`
	Offices []MovedOffice           `json:"offices"`
}

// MovedDate is a due date with the one that would be computed instead.
type MovedDate struct {
	Due   directory.Date `json:"due"`
	Will  directory.Date `json:"will"`
	Count int            `json:"count"`
}

// MovedOffice counts the dossiers of an office that are concerned.
type MovedOffice struct {
	Office   directory.OfficeCode `json:"office"`
	Later    int                  `json:"later"`
	Earlier  int                  `json:"earlier"`
	OnDayOff int                  `json:"on_day_off"`
}

// TriedLimits are the limits that a preview tries, in working days.
const TriedLimits = 30

// PreviewCalendar compares a draft with the calendar in force.
func PreviewCalendar(
	force, draft directory.Calendar, open []state.OpenTracks, now time.Time,
) (p CalendarPreview, err error) {
	if err := draft.Check(); err != nil {
		return p, err
	}
	old, err := deadline.New(force)
	if err != nil {
		return p, err
	}
	next, err := deadline.New(draft)
	if err != nil {
		return p, err
	}
	p.Version, p.From = draft.Version, directory.DateOf(now)
	p.Days = deadline.Changed(old, next, p.From, lastDay(force, draft))
	if p.Limits, err = deadline.ChangedLimits(old, next, now, TriedLimits); err != nil {
		return p, err
	}
	p.dossiers(old, next, open)
	return p, nil
}

// lastDay is the end of the last year of either calendar.
func lastDay(calendars ...directory.Calendar) directory.Date {
	last := directory.Date("")
	for _, c := range calendars {
		for _, y := range c.Years {
			last = max(last, directory.Date(fmt.Sprintf("%04d-12-31", y.Year)))
		}
	}
	return last
}

func (p *CalendarPreview) dossiers(old, next *deadline.Calendar, open []state.OpenTracks) {
	will, moved := map[directory.Date]directory.Date{}, map[directory.Date]int{}
	offices := map[directory.OfficeCode]*MovedOffice{}
	for _, t := range open {
		to, known := will[t.Due]
		if !known {
			to = deadline.Shifted(old, next, p.From, t.Due)
			will[t.Due] = to
		}
		o := offices[t.Root]
		if o == nil {
			o = &MovedOffice{Office: t.Root}
			offices[t.Root] = o
		}
		if t.Due > p.From && !next.Working(t.Due) {
			o.OnDayOff += t.Count
		}
		switch {
		case to > t.Due:
			o.Later += t.Count
		case to < t.Due:
			o.Earlier += t.Count
		default:
			continue
		}
		moved[t.Due] += t.Count
	}
	for d, n := range moved {
		p.Dates = append(p.Dates, MovedDate{d, will[d], n})
	}
	for _, o := range offices {
		if o.Later+o.Earlier+o.OnDayOff > 0 {
			p.Offices = append(p.Offices, *o)
		}
	}
	sorting.SortFunc(p.Dates, func(a, b MovedDate) int { return cmp.Compare(a.Due, b.Due) })
	sorting.SortFunc(p.Offices, func(a, b MovedOffice) int { return cmp.Compare(a.Office, b.Office) })
}
