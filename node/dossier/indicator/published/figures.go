package published

import (
	"fmt"
	"slices"
	"strconv"
)

// MinGroup is the size of the smallest group of dossiers or ratings of which it is published how it divides.
const MinGroup = 5

// Figures are the published numbers of a month. Package indicator says what is counted. The parts of a group that is
// too small are zero: see [Figures.Columns].
type Figures struct {
	// Withheld tells that the whole month has too few dossiers. All numbers are zero then.
	Withheld bool `cbor:"1,keyasint,omitempty"`

	Carried  int `cbor:"2,keyasint,omitempty"` // in progress when the month began
	Received int `cbor:"3,keyasint,omitempty"` // accepted in the month
	Online   int `cbor:"4,keyasint,omitempty"`
	Counter  int `cbor:"5,keyasint,omitempty"`
	Settled  int `cbor:"6,keyasint,omitempty"`
	OnTime   int `cbor:"7,keyasint,omitempty"`
	Late     int `cbor:"8,keyasint,omitempty"`
	Open     int `cbor:"9,keyasint,omitempty"` // in progress when the month ended
	InTime   int `cbor:"10,keyasint,omitempty"`
	Overdue  int `cbor:"11,keyasint,omitempty"`

	// The office gave Received - Brought + Elsewhere codes in the month.
	Unused    int `cbor:"12,keyasint,omitempty"` // numbers that were passed over
	Elsewhere int `cbor:"13,keyasint,omitempty"` // codes that count as received in another month or office
	Brought   int `cbor:"14,keyasint,omitempty"` // of Received, with a code of another month or office

	Stated Stated `cbor:"15,keyasint,omitzero"`
}

// Stated are the figures that an office signs, and that its list cannot bear out.
type Stated struct {
	Decided      int `cbor:"1,keyasint,omitempty"`
	TookMinutes  int `cbor:"2,keyasint,omitempty"` // the working time of the Decided together
	LegalMinutes int `cbor:"3,keyasint,omitempty"` // what the law gave them
	Rated        int `cbor:"4,keyasint,omitempty"`
	Satisfied    int `cbor:"5,keyasint,omitempty"`
}

// maxStated bounds every figure, so that no sum overflows.
const maxStated = 1<<31 - 1

// published leaves out the groups that are too small.
func (s Stated) published() Stated {
	if s.Decided < MinGroup {
		s.Decided, s.TookMinutes, s.LegalMinutes = 0, 0, 0
	}
	if s.Rated < MinGroup {
		s.Rated, s.Satisfied = 0, 0
	}
	return s
}

// Plus adds the figures of another office. What either withholds is not in the sum.
func (f Figures) Plus(o Figures) Figures {
	sum, more := f.numbers(), o.numbers()
	for i := range sum {
		*sum[i] += *more[i]
	}
	f.Withheld = false
	return f
}

func (f *Figures) numbers() []*int {
	s := &f.Stated
	return []*int{
		&f.Carried, &f.Received, &f.Online, &f.Counter, &f.Settled, &f.OnTime, &f.Late, &f.Open, &f.InTime, &f.Overdue,
		&f.Unused, &f.Elsewhere, &f.Brought, &s.Decided, &s.TookMinutes, &s.LegalMinutes, &s.Rated, &s.Satisfied,
	}
}

// possible tells whether the figures can be those of a list, by their sizes and by the rule for small groups.
func (f Figures) possible() bool {
	for _, n := range f.numbers() {
		if *n < 0 || *n > maxStated {
			return false
		}
	}
	s := f.Stated
	splits := func(all, a, b int) bool { return all < MinGroup && a+b == 0 || all >= MinGroup && a+b == all }
	return (!f.Withheld || f == Figures{Withheld: true}) && !small(f.Settled+f.Open) &&
		f.Carried+f.Received == f.Settled+f.Open && f.Settled+f.Open <= MaxEntries &&
		splits(f.Received, f.Online, f.Counter) && splits(f.Settled, f.OnTime, f.Late) &&
		splits(f.Open, f.InTime, f.Overdue) &&
		s == s.published() && s.Decided <= f.Settled && s.Satisfied <= s.Rated
}

func small(group int) bool { return group > 0 && group < MinGroup }

// Column is a figure by its name in the open data.
type Column struct {
	Name     string
	N        int
	Withheld bool // its group is too small, and N is zero
}

// Columns lists the figures. Names and order are promised to programs: append only.
func (f Figures) Columns() []Column {
	s := f.Stated
	part := func(name string, n, group, parts int) Column { return Column{name, n, group > 0 && parts == 0} }
	out := []Column{
		{Name: "carried", N: f.Carried}, {Name: "received", N: f.Received},
		part("online", f.Online, f.Received, f.Online+f.Counter),
		part("counter", f.Counter, f.Received, f.Online+f.Counter),
		{Name: "settled", N: f.Settled},
		part("on_time", f.OnTime, f.Settled, f.OnTime+f.Late), part("late", f.Late, f.Settled, f.OnTime+f.Late),
		{Name: "open", N: f.Open},
		part("in_time", f.InTime, f.Open, f.InTime+f.Overdue), part("overdue", f.Overdue, f.Open, f.InTime+f.Overdue),
		{"decided", s.Decided, s.Decided == 0}, {"took_minutes", s.TookMinutes, s.Decided == 0},
		{"legal_minutes", s.LegalMinutes, s.Decided == 0},
		{"rated", s.Rated, s.Rated == 0}, {"satisfied", s.Satisfied, s.Rated == 0},
		{Name: "codes_unused", N: f.Unused}, {Name: "codes_elsewhere", N: f.Elsewhere},
		{Name: "codes_brought", N: f.Brought},
	}
	for i := range out {
		out[i].Withheld = out[i].Withheld || f.Withheld
	}
	return out
}

// Column returns the figure of a name, which must be one of Columns.
func (f Figures) Column(name string) Column {
	all := f.Columns()
	return all[slices.IndexFunc(all, func(c Column) bool { return c.Name == name })]
}

// MarshalJSON writes the columns as an object, with null for what is withheld.
func (f Figures) MarshalJSON() ([]byte, error) {
	b := []byte{'{'}
	for _, c := range f.Columns() {
		value := strconv.Itoa(c.N)
		if c.Withheld {
			value = "null"
		}
		b = fmt.Appendf(b, "%q:%s,", c.Name, value)
	}
	b[len(b)-1] = '}'
	return b, nil
}
