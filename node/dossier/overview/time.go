package overview

import "time"

// Millis is when something happened, in Unix milliseconds; 0 for not yet.
type Millis int64

// IsZero tells that it has not happened.
func (m Millis) IsZero() bool { return m == 0 }

// Time is the zero time for 0.
func (m Millis) Time() time.Time {
	if m.IsZero() {
		return time.Time{}
	}
	return time.UnixMilli(int64(m))
}

// Seconds is a deadline, in Unix seconds; 0 for none.
type Seconds int64

// SecondsOf is the deadline at a time, none for the zero time.
func SecondsOf(t time.Time) Seconds { return Seconds(max(t.Unix(), 0)) }

// IsZero tells that there is no deadline.
func (s Seconds) IsZero() bool { return s <= 0 }

// Time is the zero time where there is no deadline.
func (s Seconds) Time() time.Time {
	if s.IsZero() {
		return time.Time{}
	}
	return time.Unix(int64(s), 0)
}
