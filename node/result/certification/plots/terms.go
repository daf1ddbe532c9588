package plots

import (
	"slices"

	"motcua/node/base/sorting"
	"motcua/node/dossier/land"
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
	by    Match
	text  string
	older bool // it counts only for pointers without placedTerm
}

// placedTerm is noted beside the terms of every act. A pointer without it is of release 0.3: see [scopes].
const placedTerm = "plot placed"

// notedTerms are the terms under which a cleaned plot is found.
func notedTerms(p land.Plot, in scopes) []term { return termsOf(p, in.noted, anySheet) }

// soughtTerms are the terms that a lookup of a cleaned plot tries.
func soughtTerms(p land.Plot, in scopes) []term {
	standIn := noSheet
	if p.Sheet == "" {
		standIn = anySheet
	}
	out := termsOf(p, in.sought, standIn)
	for _, t := range termsOf(p, in.older, standIn) {
		if !slices.Contains(out, t) {
			t.older = true
			out = append(out, t)
		}
	}
	return out
}

// What stands for the map sheet where it is not compared. No [land.NumberKey] has brackets.
const (
	anySheet = "(any)"
	noSheet  = "(none)"
)

// termsOf names a plot in each of some scopes: with its map sheet, and with a stand-in.
func termsOf(p land.Plot, in []string, standIn string) (out []term) {
	if p.Serial != "" {
		out = append(out, term{by: BySerial, text: "plot serial\n" + land.SerialKey(p.Serial)})
	}
	for _, scope := range slices.Compact(sorting.Sorted(in)) {
		onSheet := func(by Match, sheet string) term {
			return term{by: by, text: "plot parcel\n" + scope + "\n" + sheet + "\n" + land.NumberKey(p.Parcel)}
		}
		if p.Parcel != "" && p.Sheet != "" {
			out = append(out, onSheet(ByParcel, land.NumberKey(p.Sheet)), onSheet(ByParcelAlone, standIn))
		} else if p.Parcel != "" {
			out = append(out, onSheet(ByParcelAlone, noSheet), onSheet(ByParcelAlone, standIn))
		}
		if p.Book != "" {
			out = append(out, term{by: ByBook, text: "plot book\n" + scope + "\n" + land.NumberKey(p.Book)})
		}
	}
	return out
}
