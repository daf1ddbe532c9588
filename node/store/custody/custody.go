// Package custody tells who keeps the books of a closed office, and whether they have arrived whole.
//
// The books are the tables declared as ReadOnly. Package handover copies them. Their keeper follows from the
// directory alone, so every office knows it, also offline.
package custody

import (
	"slices"

	"motcua/directory"
	"motcua/node/store/env"
)

// Succession is the way that an office's books have taken until today.
type Succession struct {
	// Offices begins with the office that wrote the books. Each closed one is followed by its first successor.
	Offices []directory.OfficeCode
	Term    Term
}

// Term counts for each office of a [Succession] how often it has reopened. Every closing and every undo gives a
// term that [slices.Compare] puts after those before.
type Term []int

// Of returns the succession of an office's books.
func Of(here *env.Env, office directory.OfficeCode) Succession {
	return On(here, office, here.Today())
}

// On is [Of] for a day that is still to come.
func On(here *env.Env, office directory.OfficeCode, day directory.Date) (s Succession) {
	stands := func(code directory.OfficeCode) bool {
		return !s.Has(code) && len(directory.Standing(code, day, here.Directory.Office)) > 0
	}
	for {
		f, _ := here.Directory.Office(office)
		s.Offices = append(s.Offices, office)
		s.Term = append(s.Term, reopenings(f))
		next := slices.IndexFunc(f.Successors, stands)
		if next < 0 || f.Valid.To == "" || day <= f.Valid.To {
			return s
		}
		office = f.Successors[next]
	}
}

func reopenings(f directory.Office) (n int) {
	for _, a := range f.Acts {
		if a.Kind == directory.ActReopen {
			n++
		}
	}
	return n
}

// Keeper keeps the books today. An office that is open, or has no successor, keeps its own.
func (s Succession) Keeper() directory.OfficeCode { return s.Offices[len(s.Offices)-1] }

// Has tells whether an office is part of the succession.
func (s Succession) Has(office directory.OfficeCode) bool { return slices.Contains(s.Offices, office) }
