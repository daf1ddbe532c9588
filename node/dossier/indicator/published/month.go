package published

import (
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/dossier/indicator"
)

// Month is a reporting month, named by the year and month in which it ends: 202612. See [indicator.TermOf].
type Month uint32

// MonthOf returns the month in which a day counts.
func MonthOf(day directory.Date) Month {
	t := indicator.TermOf(day, indicator.Month, 0)
	return Month(t.Year*100 + t.N)
}

// ParseMonth reads what String writes.
func ParseMonth(s string) (Month, bool) {
	t, err := time.Parse("2006-01", s)
	m := Month(t.Year()*100 + int(t.Month()))
	return m, err == nil && m.valid()
}

// valid keeps to the years that a dossier code can name.
func (m Month) valid() bool { return m >= 200002 && m <= 209912 && m%100 >= 1 && m%100 <= 12 }

// String is the form for addresses and data: "2026-12".
func (m Month) String() string { return fmt.Sprintf("%04d-%02d", m/100, m%100) }

// MarshalText writes the month as String does.
func (m Month) MarshalText() ([]byte, error) { return []byte(m.String()), nil }

// Add returns the month that is n months later.
func (m Month) Add(n int) Month {
	all := int(m/100)*12 + int(m%100) - 1 + n
	return Month(all/12*100 + all%12 + 1)
}

// Term returns the days of the month.
func (m Month) Term() indicator.Term {
	return indicator.TermOf(directory.Date(m.String()+"-01"), indicator.Month, 0)
}

// Period returns the month as it stands at a moment.
func (m Month) Period(at time.Time) indicator.Period {
	t := m.Term()
	return indicator.Days(t.From, t.To, at)
}
