package model

import (
	"cmp"
	"slices"
	"time"
)

// An Entry is a number in a book of certification. Its times are zero for what has not happened.
type Entry struct {
	Signed time.Time
	Void   time.Time // it was struck out or recalled
}

// Certification is the phase of a dossier that has ended at the counter with some entries, and when they were settled.
// That is zero while one is unsigned. An entry that was signed before it became void has kept nobody waiting.
func Certification(entries []Entry) (phase string, settled time.Time) {
	phase = "returned"
	counting := slices.DeleteFunc(slices.Clone(entries), func(e Entry) bool { return !e.Void.IsZero() })
	if len(counting) == 0 {
		phase = "void"
		counting = entries
	}

	for _, e := range counting {
		at := cmp.Or(e.Signed, e.Void)
		if at.IsZero() {
			return "uncertified", at
		}
		settled = later(settled, at)
	}
	return phase, settled
}

// positionInBooks is that of a dossier that has ended at the counter.
func (w *walk) positionInBooks() (p Position) {
	p.Phase, _ = Certification(w.Entries)
	if p.Phase == "uncertified" {
		p.Holder = w.Office
	}
	return p
}

// Certify settles a dossier that has ended at the counter as its entries are settled.
func (d *Dossier) Certify(entries []Entry) {
	phase, settled := Certification(entries)
	d.Settled = settled
	if phase == "void" {
		d.end.Event = "stopped"
	}
}
