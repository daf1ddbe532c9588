package plots

import (
	"slices"
	"strings"

	"motcua/node/internal/catalogue/codelist"
	"motcua/node/internal/certification/land"
)

// Match says by what a plot was recognised. The surest comes first.
type Match uint8

// The matches.
const (
	BySerial      Match = iota
	ByParcel            // commune, map sheet and parcel
	ByBook              // commune and number in the book of issue
	ByParcelAlone       // commune and parcel, where one of the two papers names no map sheet
)

// term is one way to name a plot. Its text is hashed into tags that other offices keep, so its form never changes.
type term struct {
	by   Match
	text string
}

// maxUnits bounds the communes that one name stands for.
const maxUnits = 4

// scopes are the areas in which a plot's numbers count.
//
// The communes that were merged in 2025 each had their own map sheets. So a plot of a former commune meets one that
// names the present commune, and never one of another former commune.
type scopes struct {
	noted, sought []string
	known         bool // the list has the commune
}

// unitsOf finds the communes that a name may stand for, and returns the name without its kind and remarks.
func unitsOf(communes *codelist.List, commune string) (units []codelist.Unit, bare string) {
	commune = land.WithoutRemarks(commune)
	first, _, _ := strings.Cut(commune, ",")
	bare = codelist.BareName(first)
	for _, text := range []string{commune, first, bare} {
		if units = communes.Units(text); len(units) > 0 {
			break
		}
	}
	return units, bare
}

func scopesOf(communes *codelist.List, commune string) (s scopes) {
	units, bare := unitsOf(communes, commune)
	if len(units) == 0 || len(units) > maxUnits {
		return scopes{noted: []string{"name " + bare}, sought: []string{"name " + bare}}
	}
	for _, u := range units {
		s.noted, s.sought = append(s.noted, "unit "+u.Key), append(s.sought, "unit "+u.Key)
		for _, code := range u.Codes {
			if u.Former {
				s.noted, s.sought = append(s.noted, "part of "+code), append(s.sought, "all of "+code)
			} else {
				s.noted, s.sought = append(s.noted, "all of "+code), append(s.sought, "all of "+code, "part of "+code)
			}
		}
	}
	s.known = true
	return s
}

// notedTerms are the terms under which a cleaned plot is found.
func notedTerms(p Plot, in scopes) []term { return termsOf(p, in.noted, anySheet) }

// soughtTerms are the terms that a lookup of a cleaned plot tries.
func soughtTerms(p Plot, in scopes) []term {
	if p.Sheet == "" {
		return termsOf(p, in.sought, anySheet)
	}
	return termsOf(p, in.sought, noSheet)
}

// What stands for the map sheet where it is not compared. No [land.NumberKey] has brackets.
const (
	anySheet = "(any)"
	noSheet  = "(none)"
)

// termsOf names a plot in each of some scopes: with its map sheet, and with a stand-in.
func termsOf(p Plot, in []string, standIn string) (out []term) {
	if p.Serial != "" {
		out = append(out, term{BySerial, "plot serial\n" + land.SerialKey(p.Serial)})
	}
	for _, scope := range slices.Compact(slices.Sorted(slices.Values(in))) {
		onSheet := func(by Match, sheet string) term {
			return term{by, "plot parcel\n" + scope + "\n" + sheet + "\n" + land.NumberKey(p.Parcel)}
		}
		if p.Parcel != "" && p.Sheet != "" {
			out = append(out, onSheet(ByParcel, land.NumberKey(p.Sheet)), onSheet(ByParcelAlone, standIn))
		} else if p.Parcel != "" {
			out = append(out, onSheet(ByParcelAlone, noSheet), onSheet(ByParcelAlone, standIn))
		}
		if p.Book != "" {
			out = append(out, term{ByBook, "plot book\n" + scope + "\n" + land.NumberKey(p.Book)})
		}
	}
	return out
}
