package personfact

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/warning"
)

// The kinds of warnings that the table does not name, with their facts.
const (
	Died       warning.Kind = "died"        // the name and the identity number of somebody who acts
	askedTwice warning.Kind = "asked_twice" // the person
	UnderAge   warning.Kind = "under_age"   // the person, and the lowest age
)

// twinDays is how far apart the birthdays of twins may be.
const twinDays = 1

// standing is how far a dossier has come.
type standing uint8

const (
	void    standing = iota // rejected, withdrawn or recalled
	open                    // it asks for its facts
	entered                 // they are in a ministry's register, and wait for the approval
	granted
)

// fact is what one dossier states of one person.
type fact struct {
	source
	person, other       person
	since, until, ended directory.Date // "" where unknown
	isDated             bool           // the form asks for since; otherwise that is the day of the decision

	standing standing
	at       int64 // of the decision, or else of the acceptance; Unix milliseconds
	dossier  warning.Dossier
}

func (f fact) holds() bool { return f.standing >= entered }

// isUnderAge takes somebody whose birthday is not known as born on the first day of the year.
func (f fact) isUnderAge() bool {
	born := cmp.Or(f.person.born, eligibility.BirthYear(f.person.identity))
	years := f.Ages[f.person.role]
	return years > 0 && born > f.dossier.Day.Time().AddDate(-years, 0, 0).Format(time.DateOnly)
}

// known lists what other dossiers state of a person, sorted by [inOrder].
type known func(person) []fact

// judge finds what speaks against the facts of a dossier, and against those who act in it.
func (t table) judge(own []fact, acting []person, about known) (found warning.List) {
	for _, f := range own {
		if f.isUnderAge() {
			found = append(found, warning.New(UnderAge, f.person.String(), strconv.Itoa(f.Ages[f.person.role])))
		}
		canConflict := f.Once || f.Denies != nil || f.Ended != "" || t.Kinds[f.Fact].Apart > 0
		if !canConflict {
			continue
		}
		if f.Once && f.person.role.Acts() {
			acting = append(acting, f.person)
		}

		others := about(f.person)
		if f.standing == granted { // what came afterwards has a warning of its own
			others = slices.DeleteFunc(others, func(o fact) bool { return o.standing != granted || inOrder(o, f) < 0 })
		}
		for i, o := range others {
			if kind := t.conflict(f, o, others[:i], about); kind != "" {
				found = append(found, warning.New(kind, f.person.String()).From(o.dossier))
				break
			}
		}
	}

	seen := map[string]bool{"": true}
	for _, p := range acting {
		if seen[p.identity] {
			continue
		}
		seen[p.identity] = true
		if death, dead := deathOf(p, about); dead {
			found = append(found, warning.New(Died, p.name, p.identity).From(death.dossier))
		}
	}
	return found
}

// conflict says how a fact repeats or contradicts that of another dossier, "" if it does not.
func (t table) conflict(f, other fact, later []fact, about known) warning.Kind {
	k := t.Kinds[other.Fact]
	repeats := f.Once && other.Fact == f.Fact
	needsEnd := repeats || f.Ended != "" && f.Fact == k.EndedBy
	switch {
	case other.Fact == f.Fact && other.standing != void && areTooClose(f.since, other.since, k.Apart):
		return k.Warning
	case other.standing == open && repeats && other.Once && !f.holds():
		return askedTwice
	case !other.holds():
		return ""
	case needsEnd && f.ended <= other.since && !t.hasEnded(other, later, about):
		return k.Warning
	case slices.Contains(f.Denies, other.Fact) && (f.Until == "" || other.since != "" && other.since < f.until):
		return k.Warning
	}
	return ""
}

func areTooClose(a, b directory.Date, days int) bool {
	if a.Validate() != nil || b.Validate() != nil {
		return false
	}
	first, last := min(a, b), max(a, b)
	return first.AddDays(twinDays) < last && last < first.AddDays(days)
}

func (t table) hasEnded(f fact, later []fact, about known) bool {
	k := t.Kinds[f.Fact]
	ends := func(o fact) bool {
		cameBefore := o.isDated && o.since != "" && o.since <= f.since
		return o.holds() && o.Fact == k.EndedBy && !cameBefore
	}
	if k.EndedBy != "" && slices.ContainsFunc(later, ends) {
		return true
	}
	if !k.Mutual {
		return false
	}
	_, widowed := deathOf(f.other, about)
	return widowed
}

func deathOf(p person, about known) (fact, bool) {
	for _, f := range slices.Backward(about(p)) { // the registration comes before the funeral
		if f.holds() && f.Fact == eligibility.Death {
			return f, true
		}
	}
	return fact{}, false
}

// inOrder puts the latest first, and what is only asked for last.
func inOrder(a, b fact) int {
	return cmp.Or(
		cmp.Compare(min(b.standing, entered), min(a.standing, entered)),
		cmp.Compare(b.at, a.at), cmp.Compare(b.dossier.Code, a.dossier.Code),
	)
}
