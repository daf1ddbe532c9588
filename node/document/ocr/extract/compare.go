package extract

import (
	"slices"

	"motcua/directory/normalize"
)

// Person is somebody whom a dossier names. Either part may be "".
type Person struct{ Name, Identity string }

// Difference is a name or identity number of a page that is not as the dossier has it.
type Difference struct {
	Fact    int    // its place in the summary
	Dossier string // what the dossier has; "" if nobody on the page is in the dossier
}

// Compare returns the differences between a page and the people of a dossier. A paper may name people whom the dossier
// does not. So a value differs only if the dossier has another for the same person, or one that is nearly the same; or
// if the page names nobody of the dossier at all.
func Compare(s Summary, people []Person) (out []Difference) {
	anybody := false
	for i, f := range s.Facts {
		if f.Field != Name && f.Field != Identity {
			continue
		}
		var partner Fact
		if j := s.Partner(i); j >= 0 {
			partner = s.Facts[j]
		}
		theirs, known := counterpart(f, partner, people)
		if anybody = anybody || known; theirs != "" {
			out = append(out, Difference{i, theirs})
		}
	}
	if first := s.Find(Name); !anybody && first >= 0 {
		return []Difference{{Fact: first}}
	}
	return out
}

func (p Person) value(field Field) string {
	if field == Name {
		return p.Name
	}
	return p.Identity
}

// counterpart returns the dossier's value if it differs from a fact, and whether the dossier knows the person.
func counterpart(f, partner Fact, people []Person) (differing string, known bool) {
	var candidates []string
	for _, p := range people {
		theirs := p.value(f.Field)
		switch {
		case theirs == "":
		case f.Agrees(theirs):
			known = true
			if partner.Value == "" || p.value(partner.Field) == "" || partner.Agrees(p.value(partner.Field)) {
				return "", true
			}
		case f.Field == Identity && len(theirs) != len(f.Value): // a former card has another number
		case partner.Value != "" && partner.Agrees(p.value(partner.Field)):
			candidates = slices.Insert(candidates, 0, theirs)
		case f.isNear(theirs) && (partner.Value == "" || p.value(partner.Field) == ""):
			candidates = append(candidates, theirs)
		}
	}
	if len(candidates) == 0 {
		return "", known
	}
	return candidates[0], true
}

// Agrees tells whether a fact says the same as a typed value. Capitals and spaces do not count, nor the marks of a
// name that was not read surely.
func (f Fact) Agrees(typed string) bool {
	if f.Field == Name && !f.Sure {
		return normalize.Fold(f.Value) == normalize.Fold(typed)
	}
	return normalize.Key(f.Value) == normalize.Key(typed)
}

// isNear tells whether a value looks like a slip of the pen: another mark or letter in a name, or two other digits.
func (f Fact) isNear(typed string) bool {
	if f.Field == Name {
		return normalize.Distance(normalize.Name(f.Value), normalize.Name(typed)) <= 1
	}
	return normalize.Distance(f.Value, typed) <= 2
}
