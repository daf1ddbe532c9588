package queue

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"motcua/node/base/sorting"
)

// This file holds the rules of queue management for one day in a waiting hall: people take numbers, and counters call
// them.
//
// A hall has up to [MaxLines] lines, such as land and civil status, with numbers of their own: A001, B001. A counter
// serves one line or several. People with priority are called before the others of those lines: the elderly, people
// with disabilities, pregnant women, and parents with small children. Next are those whose appointment has begun. The
// others are called in the order in which they came. Before its time, an appointment is called only if nobody else
// waits.
//
// A queue is only its tickets. A function that decides returns the tickets in their new state, and the caller stores
// them.

// The bounds of a hall.
const (
	MaxLines    = 8
	MaxCounters = 40
	MaxNumber   = 999 // of a line in a day
)

// The errors that people meet.
var (
	ErrFull  = errors.New("no numbers are left today")
	ErrEmpty = errors.New("nobody waits")
	ErrGone  = errors.New("that number is not there")
)

// Ticket is a number with which somebody waits. Times are Unix milliseconds, 0 for not yet.
type Ticket struct {
	Line     uint8  `cbor:"1,keyasint"` // from 0
	Number   uint16 `cbor:"2,keyasint"` // of its line and day, from 1
	Priority bool   `cbor:"3,keyasint,omitempty"`
	Taken    int64  `cbor:"4,keyasint"`
	Called   int64  `cbor:"5,keyasint,omitempty"` // when last
	Counter  uint8  `cbor:"6,keyasint,omitempty"` // by which, from 1
	Over     int64  `cbor:"7,keyasint,omitempty"` // when its turn was
	Missed   bool   `cbor:"8,keyasint,omitempty"` // nobody came
	Booked   int64  `cbor:"9,keyasint,omitempty"` // the time of its appointment, 0 for none
}

// Name is what people read: the line's letter and the number.
func (t Ticket) Name() string { return fmt.Sprintf("%c%03d", 'A'+rune(t.Line), t.Number) }

// ParseName reads the name of a ticket.
func ParseName(s string) (line uint8, number uint16, ok bool) {
	if len(s) != 4 || s[0] < 'A' || s[0] >= 'A'+MaxLines {
		return 0, 0, false
	}
	n, err := strconv.ParseUint(s[1:], 10, 16)
	return s[0] - 'A', uint16(n), err == nil && n > 0
}

func (t Ticket) waits() bool { return t.Called == 0 }

func (t Ticket) at(counter uint8) bool { return t.Counter == counter && t.Called > 0 && t.Over == 0 }

// Queue is the tickets of a day in any order.
type Queue []Ticket

// Take gives the next number of a line. It is never from before another, even where the clock was put back: nobody is
// called before those who came first.
func (q Queue) Take(line uint8, priority bool, at int64) (Ticket, error) {
	last := uint16(0)
	for _, t := range q {
		at = max(at, t.Taken)
		if t.Line == line {
			last = max(last, t.Number)
		}
	}
	if last >= MaxNumber {
		return Ticket{}, ErrFull
	}
	return Ticket{Line: line, Number: last + 1, Priority: priority, Taken: at}, nil
}

// Waiting are those of some lines who wait, in the order of calling as of the last ticket or call.
func (q Queue) Waiting(lines ...uint8) Queue {
	var last int64
	for _, t := range q {
		last = max(last, t.Taken, t.Called, t.Over)
	}
	return q.waitingAt(last, lines)
}

func (q Queue) waitingAt(now int64, lines []uint8) Queue {
	out := slices.DeleteFunc(slices.Clone(q), func(t Ticket) bool {
		return !t.waits() || !slices.Contains(lines, t.Line)
	})
	sorting.SortFunc(out, func(a, b Ticket) int {
		return cmp.Or(
			cmp.Compare(a.rank(now), b.rank(now)), cmp.Compare(a.Booked, b.Booked),
			cmp.Compare(a.Taken, b.Taken), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Number, b.Number),
		)
	})
	return out
}

// rank groups those who wait. The lowest group is called first.
func (t Ticket) rank(now int64) int {
	switch {
	case t.Priority:
		return 0
	case t.Booked == 0:
		return 2
	case t.Booked <= now:
		return 1
	}
	return 3
}

// At is who is at a counter.
func (q Queue) At(counter uint8) (Ticket, bool) {
	i := slices.IndexFunc(q, func(t Ticket) bool { return t.at(counter) })
	if i < 0 {
		return Ticket{}, false
	}
	return q[i], true
}

// Next calls whoever is next to a counter; the turn of who is there is over.
func (q Queue) Next(counter uint8, lines []uint8, at int64) (Queue, error) {
	waiting := q.waitingAt(at, lines)
	if len(waiting) == 0 {
		return q.End(counter, false, at), ErrEmpty
	}
	return append(q.End(counter, false, at), waiting[0].call(counter, at)), nil
}

// Call calls one number to a counter, such as one that was missed, or again the one that is there.
func (q Queue) Call(counter uint8, line uint8, number uint16, at int64) (Queue, error) {
	i := slices.IndexFunc(q, func(t Ticket) bool { return t.Line == line && t.Number == number })
	if i < 0 {
		return nil, ErrGone
	}
	if q[i].at(counter) {
		return Queue{q[i].call(counter, at)}, nil
	}
	return append(q.End(counter, false, at), q[i].call(counter, at)), nil
}

func (t Ticket) call(counter uint8, at int64) Ticket {
	t.Called, t.Counter, t.Over, t.Missed = at, counter, 0, false
	return t
}

// End ends the turn of who is at a counter, missed where nobody came.
func (q Queue) End(counter uint8, missed bool, at int64) Queue {
	t, there := q.At(counter)
	if !there {
		return nil
	}
	t.Over, t.Missed = at, missed
	return Queue{t}
}

// Shown are the numbers at counters, the last called first.
func (q Queue) Shown() Queue {
	return q.lastCalled(func(t Ticket) bool { return t.Called > 0 && t.Over == 0 })
}

// Missed are the numbers to which nobody came, the last called first.
func (q Queue) Missed() Queue { return q.lastCalled(func(t Ticket) bool { return t.Missed }) }

func (q Queue) lastCalled(keep func(Ticket) bool) Queue {
	out := slices.DeleteFunc(slices.Clone(q), func(t Ticket) bool { return !keep(t) })
	sorting.SortFunc(out, func(a, b Ticket) int {
		return cmp.Or(cmp.Compare(b.Called, a.Called), cmp.Compare(a.Counter, b.Counter))
	})
	return out
}

// Ahead counts those of a ticket's line who are called before it.
func (q Queue) Ahead(t Ticket) int {
	return max(0, slices.IndexFunc(q.Waiting(t.Line), func(o Ticket) bool { return o.Number == t.Number }))
}

// The last calls by which a wait is judged.
const (
	recent  = time.Hour
	fewestN = 3
)

// Wait is how long a number of people of a line will take, by how many of it were called within the last hour; 0 where
// that says nothing.
func (q Queue) Wait(line uint8, people int, now int64) time.Duration {
	called, first := 0, now
	for _, t := range q {
		if t.Line == line && t.Called > now-recent.Milliseconds() {
			called++
			first = min(first, t.Called)
		}
	}
	if called < fewestN {
		return 0
	}
	return time.Duration(now-first) * time.Millisecond * time.Duration(people) / time.Duration(called)
}
