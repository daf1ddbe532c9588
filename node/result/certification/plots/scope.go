package plots

import (
	"slices"
	"strings"

	"motcua/node/base/codelist"
	"motcua/node/dossier/land"
)

// maxUnits bounds the communes that one name stands for.
const maxUnits = 4

// scopes are the areas in which a plot's numbers count.
//
// Communes that were merged each had their own map sheets. So a plot of a former commune meets one that names a
// successor, and never one of another former commune.
type scopes struct {
	noted, sought []string
	// older are sought in pointers of release 0.3, which noted a commune from before 2025 under a namesake.
	older []string
	known bool // the list has the commune as it is written, and all its successors
}

// unitsOf finds the communes that a name may stand for. If the list does not have it as it is written, they are its
// namesakes in the province: a stop notice must not be lost by a slip in the kind or district.
func unitsOf(communes *codelist.List, commune string) (units []codelist.Unit, known bool) {
	commune = land.WithoutRemarks(commune)
	first, areas, _ := strings.Cut(commune, ",")
	if units = preferHome(communes.Units(commune)); len(units) > 0 {
		sure := slices.ContainsFunc(units, func(u codelist.Unit) bool { return !u.Unsure })
		partial := slices.ContainsFunc(units, func(u codelist.Unit) bool { return u.Unsure && u.Earlier })
		return units, sure && !partial && (areas != "" || !units[0].Away)
	}
	bare := codelist.BareName(first)
	for _, text := range []string{bare + "," + areas, first, bare} {
		if units = slices.DeleteFunc(communes.Units(text), isAway); len(units) > 0 {
			break
		}
	}
	return units, false
}

// olderUnitsOf finds the communes that release 0.3 takes a name for.
func olderUnitsOf(communes *codelist.List, commune string) (units []codelist.Unit) {
	commune = land.WithoutRemarks(commune)
	first, _, _ := strings.Cut(commune, ",")
	for _, text := range []string{commune, first, codelist.BareName(first)} {
		units = slices.DeleteFunc(communes.Units(text), func(u codelist.Unit) bool { return u.Earlier })
		if len(units) > 0 {
			break
		}
	}
	return preferHome(units)
}

func isAway(u codelist.Unit) bool { return u.Away }

func preferHome(units []codelist.Unit) []codelist.Unit {
	if home := slices.DeleteFunc(slices.Clone(units), isAway); len(home) > 0 {
		return home
	}
	return units
}

func scopesOf(communes *codelist.List, commune string) scopes {
	units, known := unitsOf(communes, commune)
	s := scopesIn(units)
	s.known = known && len(s.noted) > 0
	s.older = scopesIn(olderUnitsOf(communes, commune)).sought

	first, _, _ := strings.Cut(land.WithoutRemarks(commune), ",")
	byName := "name " + codelist.BareName(first)
	s.sought = append(s.sought, byName)
	if len(s.noted) == 0 || len(s.older) == 0 { // release 0.3 seeks it by its name
		s.noted = append(s.noted, byName)
	}
	return s
}

// scopesToSeek adds to [scopesOf] where release 0.3 noted the plots of the commune's predecessors from before 2025.
func scopesToSeek(communes *codelist.List, commune string) scopes {
	s := scopesOf(communes, commune)
	isSought := func(scope string) bool { return slices.Contains(s.sought, scope) }
	for name, u := range communes.Earlier {
		if !slices.ContainsFunc(scopesIn([]codelist.Unit{u}).noted, isSought) {
			continue
		}
		first, _, _ := strings.Cut(name, ",")
		bare := codelist.BareName(first)
		for _, typed := range []string{name, first, bare} {
			namesakes := olderUnitsOf(communes, typed)
			noted := scopesIn(namesakes).noted
			if len(noted) == 0 {
				s.older = append(s.older, "name "+bare)
			} else if !slices.ContainsFunc(noted, isSought) {
				for _, namesake := range namesakes {
					s.older = append(s.older, "unit "+namesake.Key)
				}
			}
		}
	}
	return s
}

// scopesIn gives none for a name that too many communes have.
func scopesIn(units []codelist.Unit) (s scopes) {
	if len(units) > maxUnits {
		return s
	}
	for _, u := range units {
		s.noted = append(s.noted, "unit "+u.Key)
		s.sought = append(s.sought, "unit "+u.Key)
		if u.Into != "" {
			s.noted = append(s.noted, "merged into "+u.Into)
			s.sought = append(s.sought, "unit "+u.Into)
		} else if u.Former {
			s.sought = append(s.sought, "merged into "+u.Key)
		}
		for _, code := range u.Codes {
			s.sought = append(s.sought, "all of "+code)
			if u.Former {
				s.noted = append(s.noted, "part of "+code)
			} else {
				s.noted = append(s.noted, "all of "+code)
				s.sought = append(s.sought, "part of "+code)
			}
		}
	}
	return s
}

// IsUnplaced tells whether a plot's numbers need a commune that the list cannot identify.
func (r *Register) IsUnplaced(plot land.Plot) bool {
	return plot.Parcel+plot.Book != "" && !scopesOf(r.communes(), plot.Commune).known
}
