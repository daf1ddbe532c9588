package eligibility

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// index finds the facts about a person.
type index struct {
	byKind   map[string][]*Fact
	byNumber map[string][]*Fact
	// These two are by folded name. Unsure has the facts without a number for life, and all deaths.
	byName, unsure map[string][]*Fact
}

func newIndex(facts []Fact) index {
	x := index{map[string][]*Fact{}, map[string][]*Fact{}, map[string][]*Fact{}, map[string][]*Fact{}}
	for i := range facts {
		f := &facts[i]
		name := normalize.Name(f.Person.Name)
		if name == "" {
			continue
		}
		x.byKind[f.Kind], x.byName[name] = append(x.byKind[f.Kind], f), append(x.byName[name], f)
		if !f.Person.numbered() || f.Kind == Death {
			x.unsure[name] = append(x.unsure[name], f)
		}
		if n := f.Person.Identity; n != "" {
			x.byNumber[n] = append(x.byNumber[n], f)
		}
	}
	return x
}

// about returns the facts that may be about somebody, the most trusted first.
func (x index) about(p Person) []*Fact {
	name := normalize.Name(p.Name)
	named := x.unsure[name]
	if !p.numbered() {
		named = withoutNamesakes(p, x.byName[name])
	}
	out := slices.Clone(x.byNumber[p.Identity])
	for _, f := range named {
		found := p.Identity != "" && p.Identity == f.Person.Identity
		if !found && (p.mayBe(f.Person) || f.Kind == Death && p.twin(f.Person)) { // its number may be mistyped
			out = append(out, f)
		}
	}
	sorting.SortFunc(out, byTrust)
	return out
}

// withoutNamesakes learns the number of somebody from the facts that are surely his or hers, and drops those of other
// numbers: a namesake's dossier must cost nobody a service. Deaths stay, for a date of birth may be mistyped.
func withoutNamesakes(p Person, named []*Fact) []*Fact {
	own := map[string]bool{}
	for _, f := range named {
		if f.Person.numbered() && p.is(f.Person) {
			own[f.Person.Identity] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(named), func(f *Fact) bool {
		return len(own) > 0 && f.Kind != Death && f.Person.numbered() && !own[f.Person.Identity]
	})
}

// byTrust puts the list first for who resides, and dossiers first for all else. Later dossiers come before earlier
// ones.
func byTrust(a, b *Fact) int {
	rank := func(f *Fact) int {
		if f.Listed() == (f.Kind == Resides) {
			return 0
		}
		return 1
	}
	return cmp.Or(rank(a)-rank(b), cmp.Compare(b.decided, a.decided), strings.Compare(b.Code, a.Code),
		strings.Compare(a.Person.Identity, b.Person.Identity), cmp.Compare(a.Day, b.Day))
}

// deathOf tells whether somebody is dead, and whether anything says that he or she may be.
func deathOf(p Person, about []*Fact) (sure, perhaps bool) {
	for _, f := range about {
		if f.Kind == Death {
			sure, perhaps = sure || f.Standing == Granted && p.is(f.Person), true
		}
		perhaps = perhaps || f.Kind == Unexplained
	}
	return sure, perhaps
}
