package law

import (
	"cmp"
	"maps"
	"slices"

	"motcua/directory"
)

// Coverage says how much of the law under a catalogue the book knows. The end of an unknown act goes unnoticed.
type Coverage struct {
	// Cited counts the acts that procedures, their fees and their forms name.
	Cited int `json:"cited"`
	// Unknown are those of them that the book neither lists nor changes, the most cited first.
	Unknown []UnknownAct `json:"unknown"`
	// Procedures counts those that hold. Unwatched of them name no act that the book knows.
	Procedures int `json:"procedures"`
	Unwatched  int `json:"unwatched"`
}

// UnknownAct is an act that some procedures name, and of which the book says nothing.
type UnknownAct struct {
	Number     string   `json:"number"`
	Procedures []string `json:"procedures"`
}

func (x *Index) coverage(all []directory.Procedure, uses map[version][]Use) Coverage {
	out := Coverage{Procedures: len(all), Unknown: []UnknownAct{}}
	known, unknown := map[number]bool{}, map[number]UnknownAct{}
	for _, p := range all {
		watched := false
		for _, c := range x.citedBy(uses[version{p.Code, p.Version}]) {
			if c.unknown == "" {
				known[c.number] = true
				watched = true
			} else if a := unknown[c.number]; !slices.Contains(a.Procedures, p.Code) {
				unknown[c.number] = UnknownAct{max(a.Number, c.unknown), append(a.Procedures, p.Code)}
			}
		}
		if !watched {
			out.Unwatched++
		}
	}
	out.Cited = len(known) + len(unknown)
	out.Unknown = slices.AppendSeq(out.Unknown, maps.Values(unknown))
	slices.SortFunc(out.Unknown, func(a, b UnknownAct) int {
		return cmp.Or(len(b.Procedures)-len(a.Procedures), cmp.Compare(a.Number, b.Number))
	})
	return out
}

func (x *Index) citedBy(uses []Use) (out []citation) {
	for _, u := range uses {
		for _, line := range u.Basis {
			out = append(out, x.cited(line)...)
		}
	}
	return out
}
