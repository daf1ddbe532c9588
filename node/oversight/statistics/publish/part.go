package publish

import (
	"motcua/crypto/digest"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
)

// Part is an office's part of the interlinked work of a month. It is signed apart from the month's file, whose format
// is closed. Keys are append only.
type Part struct {
	// Version is that of the month whose dossiers Elsewhere counts.
	Version digest.Digest `cbor:"1,keyasint"`
	// Elsewhere counts the late and overdue dossiers that would be in time if other offices had kept to their time.
	Elsewhere int `cbor:"2,keyasint,omitempty"`

	// These count the requests of other offices. They are Withheld, and zero, if they are too few together.
	Withheld bool `cbor:"3,keyasint,omitempty"`
	OnTime   int  `cbor:"4,keyasint,omitempty"`
	Late     int  `cbor:"5,keyasint,omitempty"`
	InTime   int  `cbor:"6,keyasint,omitempty"`
	Overdue  int  `cbor:"7,keyasint,omitempty"`
}

// Requests is how many requests are published.
func (p Part) Requests() int { return p.OnTime + p.Late + p.InTime + p.Overdue }

// Columns lists the numbers. Names and order are promised to programs: append only.
func (p Part) Columns() []published.Column {
	return []published.Column{
		{Name: "late_elsewhere", N: p.Elsewhere},
		{Name: "requests_on_time", N: p.OnTime, Withheld: p.Withheld},
		{Name: "requests_late", N: p.Late, Withheld: p.Withheld},
		{Name: "requests_in_time", N: p.InTime, Withheld: p.Withheld},
		{Name: "requests_overdue", N: p.Overdue, Withheld: p.Withheld},
	}
}

// Own is the work that the office answers for: its dossiers, but for those that others delayed, and the requests.
func (p Part) Own(f published.Figures) indicator.Timeliness {
	settled := min(p.Elsewhere, f.Late)
	return indicator.Timeliness{
		OnTime:  f.OnTime + p.OnTime,
		Late:    f.Late - settled + p.Late,
		Overdue: f.Overdue - (p.Elsewhere - settled) + p.Overdue,
	}
}

// Part returns the office's part of a month. It excuses no dossier of another version than the one that holds.
func (o Office) Part(m published.Month) (Part, bool) {
	p, stated := o.parts.Months[m]
	v, published := o.Latest(m)
	if !stated || !published {
		return Part{}, false
	}
	if p.Version != v.ID || p.Elsewhere > v.Figures.Late+v.Figures.Overdue {
		p.Elsewhere = 0
	}
	return p, true
}
