package directory

import "fmt"

// MonthFigures are what an office has received and settled in a reporting month, and what was in progress at its end,
// or when they were told: numbers alone. Those of several months add up, but for Carried, which is that of the first,
// and what is in progress, which is that of the last.
type MonthFigures struct {
	Month   uint32 `cbor:"1,keyasint"` // year and month in which it ends: 202612
	Carried uint32 `cbor:"2,keyasint,omitempty"`
	Begun   uint32 `cbor:"3,keyasint,omitempty"`
	Before  uint32 `cbor:"4,keyasint,omitempty"` // settled before the day on which it was due
	OnTime  uint32 `cbor:"5,keyasint,omitempty"`
	Late    uint32 `cbor:"6,keyasint,omitempty"`
	InTime  uint32 `cbor:"7,keyasint,omitempty"` // in progress
	Overdue uint32 `cbor:"8,keyasint,omitempty"`
	OnPaper uint32 `cbor:"9,keyasint,omitempty"` // of Begun: at the counter or by post
}

// OfficeFigures is what an office last said of its months.
type OfficeFigures struct {
	Office OfficeCode     `cbor:"1,keyasint"`
	At     int64          `cbor:"2,keyasint"` // when the directory was told, Unix milliseconds
	Months []MonthFigures `cbor:"3,keyasint"`
}

// MaxMonths bounds the months that an office tells of.
const MaxMonths = 24

// ValidMonths checks that months are in their order, and that each adds up.
func ValidMonths(months []MonthFigures) error {
	if len(months) == 0 || len(months) > MaxMonths {
		return fmt.Errorf("figures of %d months, want 1 to %d", len(months), MaxMonths)
	}
	for i, m := range months {
		received := uint64(m.Carried) + uint64(m.Begun)
		accounted := uint64(m.Before) + uint64(m.OnTime) + uint64(m.Late) + uint64(m.InTime) + uint64(m.Overdue)
		switch {
		case m.Month%100 < 1 || m.Month%100 > 12 || m.Month > 999912 || i > 0 && m.Month <= months[i-1].Month:
			return fmt.Errorf("figures of month %d: no month, or out of order", m.Month)
		case m.OnPaper > m.Begun:
			return fmt.Errorf("figures of month %d: %d dossiers on paper, of %d", m.Month, m.OnPaper, m.Begun)
		case received != accounted:
			return fmt.Errorf("figures of month %d: %d received, %d settled or in progress", m.Month, received, accounted)
		}
	}
	return nil
}

// Beneath tells whether an office is under another on a date, or that one itself. One that has the level of the office
// above it works in its place: the provincial centre for the province.
func Beneath(code, above OfficeCode, on Date, find func(OfficeCode) (Office, bool)) bool {
	for range MaxDepth {
		o, _ := find(above)
		p, ok := find(o.ParentOn(on))
		if !ok || p.Level != o.Level {
			break
		}
		above = p.Code
	}
	for range MaxDepth {
		o, ok := find(code)
		if !ok || code == above {
			return ok
		}
		code = o.ParentOn(on)
	}
	return false
}
