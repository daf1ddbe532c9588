package indicator

import (
	"fmt"
	"math/bits"
	"time"

	"motcua/directory"
)

// Cell is a number of a table, and the list of what it counts. Its names stand in addresses.
type Cell uint8

// The cells. Up to Overdue they are the columns of the statutory table.
const (
	Received Cell = iota
	Online        // accepted in the period, handed in at a portal, alone or with an officer's help
	Counter       // accepted in the period, handed in at a counter or by post
	Carried       // in progress when the period began
	Settled
	Before // its day
	OnTime // on its day
	Late
	Open // in progress when the period ended, or now
	InTime
	Overdue

	Begun         // in the period, however
	LateHere      // settled late or overdue, and this office had it when its time ran out
	LateElsewhere // … and another office had it
	Apologised    // settled late or overdue, and its applicant was told a later date
	Ended         // settled without a result
	Files         // begun in the period, with papers as files
	Results       // settled with an approval, which carries its result as a file
	Timely        // settled before its day or on it
	Granted       // settled with an approval, its result a file or on paper
	Decided       // settled with an approval or a rejection

	// These are for the index. They follow what is known of a dossier today, also in a period that is over.
	Punctual     // timely, or in time and its applicant not asked twice
	WhollyOnline // of Online, without any visit
	WithFee      // of Begun
	PaidOnline   // of WithFee
	Digitised    // of Results, with papers as files
	Reused       // of Begun, with a paper from another dossier
	cells
)

var names = [cells]string{
	"received", "online", "counter", "carried", "settled", "before", "on-time", "late", "open", "in-time", "overdue",
	"begun", "late-here", "late-elsewhere", "apologised", "ended", "files", "results", "timely", "granted",
	"decided", "punctual", "wholly-online", "with-fee", "paid-online", "digitised", "reused",
}

// String is the name of a cell.
func (c Cell) String() string {
	if c >= cells {
		return fmt.Sprintf("cell %d", uint8(c))
	}
	return names[c]
}

// ParseCell is the cell of a name, false for none.
func ParseCell(name string) (Cell, bool) {
	for c, s := range names {
		if s == name {
			return Cell(c), true
		}
	}
	return 0, false
}

// Columns are those of the statutory table, in its order.
func Columns() []Cell {
	out := make([]Cell, Overdue+1)
	for c := range out {
		out[c] = Cell(c)
	}
	return out
}

// Period is what figures are about, as they stand at its end, or now where that is to come: Unix milliseconds, Until
// excluded.
type Period struct{ From, Until int64 }

// Days is the period of some days, both among them, as it stands at a moment.
func Days(from, to directory.Date, now time.Time) Period {
	return Period{from.Time().UnixMilli(), min(to.AddDays(1).Time().UnixMilli(), now.UnixMilli()+1)}
}

// Cells is a set of cells.
type Cells uint32

// Has tells whether a cell is in the set.
func (s Cells) Has(c Cell) bool { return s&(1<<c) != 0 }

func set(in ...Cell) (s Cells) {
	for _, c := range in {
		s |= 1 << c
	}
	return s
}

// Cells are those that count an item. Numbers and lists both ask here, and so agree.
func (p Period) Cells(i Item) Cells {
	if i.Begun >= p.Until || i.Settled < p.From {
		return 0
	}
	s := set(Received)
	switch {
	case i.Begun < p.From:
		s |= set(Carried)
	case i.Marks&OnPaper != 0:
		s |= set(Begun, Counter)
	default:
		s |= set(Begun, Online)
	}
	if s.Has(Begun) && i.Marks&Scanned != 0 {
		s |= set(Files)
	}
	late := false
	if i.Settled < p.Until {
		late = i.Marks&Tardy != 0
		s |= i.settled()
	} else if late = i.Due < p.Until-1; late { // Until is the moment after the last that counts
		s |= set(Open, Overdue)
	} else {
		s |= set(Open, InTime)
	}
	if late {
		s |= i.late()
	}
	return s | i.forIndex(s)
}

// forIndex are the cells that follow from the others.
func (i Item) forIndex(s Cells) (more Cells) {
	is := func(m Mark) bool { return i.Marks&m == m }
	for cell, counts := range [cells]bool{
		Decided:      s.Has(Settled) && !s.Has(Ended),
		Punctual:     s.Has(Timely) || s.Has(InTime) && !is(AskedTwice),
		WhollyOnline: s.Has(Online) && is(NoVisit),
		WithFee:      s.Has(Begun) && is(Chargeable),
		PaidOnline:   s.Has(Begun) && is(Chargeable|OnlineMoney),
		Digitised:    s.Has(Results) && is(Scanned),
		Reused:       s.Has(Begun) && is(KnownPapers),
	} {
		if counts {
			more |= 1 << cell
		}
	}
	return more
}

func (i Item) settled() Cells {
	s := set(Settled)
	switch {
	case i.Marks&Tardy != 0:
		s |= set(Late)
	case i.Marks&Early != 0:
		s |= set(Before, Timely)
	default:
		s |= set(OnTime, Timely)
	}
	if i.Marks&Stopped != 0 {
		s |= set(Ended)
	}
	if i.Marks&Approved != 0 {
		s |= set(Results, Granted)
	}
	if i.Marks&Served != 0 {
		s |= set(Granted)
	}
	return s
}

func (i Item) late() Cells {
	s := set(LateHere)
	if i.Marks&Elsewhere != 0 {
		s = set(LateElsewhere)
	}
	if i.Marks&Excused != 0 {
		s |= set(Apologised)
	}
	return s
}

// Count is a row of a table: a number for each cell.
type Count [cells]int

// Add counts an item in some cells.
func (n *Count) Add(s Cells) {
	for ; s != 0; s &= s - 1 {
		n[bits.TrailingZeros32(uint32(s))]++
	}
}
