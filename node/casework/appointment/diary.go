package appointment

import (
	"slices"
	"time"

	"motcua/directory"
)

// Plan is what an office offers.
type Plan struct {
	On      bool `cbor:"1,keyasint,omitempty"`
	Minutes int  `cbor:"2,keyasint"` // of one appointment
	Places  int  `cbor:"3,keyasint"` // at one time
	Days    int  `cbor:"4,keyasint"` // calendar days after today

	Closed []directory.Date `cbor:"-"` // working days on which the office keeps no appointments
}

// The bounds of a plan.
const (
	MinMinutes, MaxMinutes = 10, 120
	MaxPlaces              = 10
	MaxDays                = 30
	MaxClosed              = 60
)

func (p Plan) isValid() bool {
	within := func(n, least, most int) bool { return least <= n && n <= most }
	return within(p.Minutes, MinMinutes, MaxMinutes) && within(p.Places, 1, MaxPlaces) && within(p.Days, 1, MaxDays) &&
		len(p.Closed) <= MaxClosed
}

const (
	minute  = int64(time.Minute / time.Millisecond)
	maxOpen = 2 // bookings of one telephone number or account, unless a clerk makes them
)

// diary is an office's appointments at one moment. Its methods are pure.
type diary struct {
	Plan
	office   string
	now      time.Time
	sessions []directory.Session
	working  func(directory.Date) bool
	all      []Appointment
}

func (d *diary) isOpenOn(day directory.Date) bool {
	return d.working(day) && !slices.Contains(d.Closed, day)
}

// grid lists the times of a day, free or not. Each ends within its session.
func (d *diary) grid(day directory.Date) (times []int64) {
	if !d.isOpenOn(day) {
		return nil
	}

	midnight := day.Time().UnixMilli()
	for _, s := range d.sessions {
		for from := int(s.From); from+d.Minutes <= int(s.To); from += d.Minutes {
			times = append(times, midnight+int64(from)*minute)
		}
	}
	return times
}

// on returns the bookings of a day, cancelled ones too, without the one that has a code.
func (d *diary) on(day directory.Date, but string) (out []Appointment) {
	from, to := day.Time().UnixMilli(), day.AddDays(1).Time().UnixMilli()
	for _, b := range d.all {
		if from <= b.At && b.At < to && b.Code != but {
			out = append(out, b)
		}
	}
	return out
}

// free lists the times of a day that can be booked. A booking that moves does not stand in its own way.
func (d *diary) free(day directory.Date, moving string) []int64 {
	today := directory.DateOf(d.now)
	if !d.On || day > today.AddDays(d.Days) {
		return nil
	}

	others := d.on(day, moving)
	return slices.DeleteFunc(d.grid(day), func(at int64) bool {
		taken := 0
		for _, b := range others { // one of an earlier plan may have another length
			overlaps := b.At < at+int64(d.Minutes)*minute && at < b.At+int64(b.Minutes)*minute
			if overlaps && !b.Cancelled {
				taken++
			}
		}
		return at <= d.now.UnixMilli() || taken >= d.Places
	})
}

// admit returns the Refusal of a new or moved booking, or nil. Clerks are bound only by the free places.
func (d *diary) admit(b *Appointment, byClerk bool) error {
	switch {
	case !d.On:
		return ErrOff
	case !slices.Contains(d.free(b.Day(), b.Code), b.At):
		return ErrTaken
	case !byClerk && d.exceedsShare(b):
		return ErrShare
	}
	return nil
}

// hasEnough tells whether the person of a new booking may have no more.
func (d *diary) hasEnough(b *Appointment) bool {
	open := 0
	for _, other := range d.all {
		samePerson := other.Phone == b.Phone || b.Account != "" && other.Account == b.Account
		if samePerson && other.IsOpen(directory.DateOf(d.now)) {
			open++
		}
	}
	return open >= maxOpen
}

// exceedsShare keeps another office's portal to half the places of a day. Its cancelled bookings are bounded too, so
// that it cannot fill the table.
func (d *diary) exceedsShare(b *Appointment) bool {
	if b.Portal == "" || b.Portal == d.office {
		return false
	}

	held, made := 0, 0
	for _, other := range d.on(b.Day(), b.Code) {
		if other.Portal != b.Portal {
			continue
		}
		made++
		if !other.Cancelled {
			held++
		}
	}

	places := len(d.grid(b.Day())) * d.Places
	return 2*held >= places || made >= 2*places
}

// clashes tells whether an open booking is outside working time, as after a holiday was published or a day closed.
func (d *diary) clashes(b *Appointment) bool {
	if !b.IsOpen(directory.DateOf(d.now)) {
		return false
	}

	begins := uint16((b.At - b.Day().Time().UnixMilli()) / minute)
	inSession := func(s directory.Session) bool { return s.From <= begins && begins < s.To }
	return !d.isOpenOn(b.Day()) || !slices.ContainsFunc(d.sessions, inSession)
}
