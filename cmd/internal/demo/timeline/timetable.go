package timeline

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/dossier/deadline"
)

// Slot counts working time, in steps of SlotTime from the first morning on.
type Slot int

// SlotTime is the length of a slot.
const SlotTime = 5 * time.Minute

// Lengths of working time.
const (
	Hour    Slot = Slot(time.Hour / SlotTime)
	Workday      = 8 * Hour
)

// Timetable is the working time of a history. It is pure.
type Timetable struct {
	Days    *deadline.Calendar
	Starts  []time.Time // of the slots, to the end of the present's day
	Present time.Time
	Last    Slot // the last that is over at the present
}

// NewTimetable lists the working time from a first day to the present.
func NewTimetable(days *deadline.Calendar, first directory.Date, present time.Time) Timetable {
	h := Timetable{Days: days, Present: present}
	end := days.End(directory.DateOf(present))
	for t := days.Roll(first.Time()); t.Before(end); t = days.Roll(t.Add(SlotTime)) {
		h.Starts = append(h.Starts, t)
	}
	h.Last = h.slotAt(present.Add(-SlotTime)) - 1
	return h
}

// slotAt is the first slot that does not begin before a time.
func (h Timetable) slotAt(t time.Time) Slot {
	i, _ := slices.BinarySearchFunc(h.Starts, t, time.Time.Compare)
	return Slot(i)
}

// Start is when a slot begins. All that are not over yet begin tomorrow.
func (h Timetable) Start(s Slot) time.Time {
	if s > h.Last {
		return h.Present.AddDate(0, 0, 1)
	}
	return h.Starts[max(s, 0)]
}

// Left is the working time from a slot that is over to a time.
func (h Timetable) Left(from Slot, until time.Time) Slot {
	return Slot(h.Days.Left(h.Start(from), until) / SlotTime)
}

// WorkingDays lists those that have begun.
func (h Timetable) WorkingDays() (out []directory.Date) {
	for _, t := range h.Starts[:h.Last+1] {
		out = append(out, directory.DateOf(t))
	}
	return slices.Compact(out)
}

// Today ends the working day that runs at the present. In its last hour and after it, that is the next one.
func (h Timetable) Today() time.Time {
	return h.Days.End(directory.DateOf(h.Days.Roll(h.Present.Add(time.Hour))))
}

// DueBy is the last slot in which a dossier can be accepted that is due by a time.
func (h Timetable) DueBy(limit directory.Limit, by time.Time) (Slot, error) {
	for s := h.Last; s > 0; s-- {
		due, _, err := h.Days.Due(h.Start(s).Add(SlotTime-time.Second), limit)
		if err != nil || !due.After(by) {
			return s, err
		}
	}
	return 0, nil
}
