package khanhhoa

import (
	"fmt"
	"slices"

	"motcua/directory"
)

// State names one of the two sets of tables by its year. The zero State is [ThreeTiers]. It is a [flag.Value].
type State string

// The States.
const (
	ThreeTiers State = "2019"
	TwoTiers   State = "2025"
)

// StateOf is that of a province with some offices: [TwoTiers], unless one of a district is open on a day.
func StateOf(offices []directory.Office, on directory.Date) State {
	isOfDistrict := func(o directory.Office) bool { return o.Level == "district" && o.Valid.Contains(on) }
	if slices.ContainsFunc(offices, isOfDistrict) {
		return ThreeTiers
	}
	return TwoTiers
}

// Set reads a year.
func (s *State) Set(year string) error {
	if State(year) != ThreeTiers && State(year) != TwoTiers {
		return fmt.Errorf("want %s (two tiers) or %s (three tiers)", TwoTiers, ThreeTiers)
	}
	*s = State(year)
	return nil
}

func (s State) String() string { return string(s) }

// Title tells a person which State it is.
func (s State) Title() string {
	if s == TwoTiers {
		return "Khánh Hòa of 2025, two tiers"
	}
	return "Khánh Hòa of 2019, three tiers (--state 2025 gives today's two tiers)"
}

// Levels are its levels of administration.
func (s State) Levels() []directory.Level {
	return slices.DeleteFunc(Levels(), func(l directory.Level) bool { return s == TwoTiers && l.ID == "district" })
}

// Offices are its offices, parents before children.
func (s State) Offices() []directory.Office {
	if s == TwoTiers {
		return Offices2025()
	}
	return Offices()
}

// Fields are its fields of work.
func (s State) Fields() []directory.Field {
	if s == TwoTiers {
		return fields2025()
	}
	return Fields()
}

// Procedures are its procedures.
func (s State) Procedures() []directory.Procedure {
	if s == TwoTiers {
		return procedures2025()
	}
	return Procedures()
}

// Annexes take the place of the built-in ones, which are written for three tiers.
func (s State) Annexes() []directory.Annex {
	if s == TwoTiers {
		return annexes2025()
	}
	return nil
}
