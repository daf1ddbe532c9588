package eligibility

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// Case is somebody who is or was due for a service, with the reasons.
type Case struct {
	Rule *Rule
	// Keys name the matter and the person. Two cases that share a key are one, whenever they were found.
	Keys  []string
	Cause *Fact // that has set the rule off; its Person is the subject
	// Grounds are the facts that the rule needs.
	Grounds []*Fact
	// To is who is asked. It has no name where only a family at an address is known, and is zero for a [Task].
	To Person
	// Day is the birthday, the event or the end of the permit. The case is open until Until, or for good if that is "".
	Day, Until directory.Date
	// Filed is the dossier that settles the matter, nil for none.
	Filed *Fact
	// Doubt is set where the subject or the addressee may have died.
	Doubt bool
}

// Open tells whether the case waits for the office on a day.
func (c Case) Open(on directory.Date) bool { return c.Filed == nil && (c.Until == "" || on <= c.Until) }

// Cases returns those that have opened by a day, under the rules of that day. Some have lapsed or are settled: see
// [Case.Open]. They point into the facts, and come in the order of the rules and their days.
func (b Body) Cases(facts []Fact, on directory.Date) (out []Case) {
	x, taken := newIndex(facts), map[string]bool{}
	for i := range b.Rules {
		r := &b.Rules[i]
		if !r.Valid.Contains(on) {
			continue
		}
		var found []Case
		for _, f := range x.byKind[cmp.Or(r.Fact, Resides)] {
			found = append(found, r.cases(x, f, on)...)
		}
		sorting.SortFunc(found, func(a, b Case) int {
			return cmp.Or(cmp.Compare(a.Day, b.Day), strings.Compare(a.Keys[0], b.Keys[0]), byTrust(a.Cause, b.Cause))
		})
		for _, c := range found {
			if !slices.ContainsFunc(c.Keys, func(k string) bool { return taken[k] }) {
				out = append(out, c)
			}
			for _, k := range c.Keys {
				taken[k] = true
			}
		}
	}
	return out
}

// residenceMonths is for how long a dossier shows that its subject lives in the commune.
const residenceMonths = 12

// setsOff tells whether a fact can begin a case on a day.
func (r *Rule) setsOff(f *Fact, on directory.Date) bool {
	switch {
	case f.Standing != Granted || f.Kind != cmp.Or(r.Fact, Resides):
		return false
	case r.Age == 0:
		return f.Day != ""
	}
	return f.Person.numbered() && (f.Listed() || on <= addMonths(f.decided, residenceMonths))
}

// cases are those that one fact sets off.
func (r *Rule) cases(x index, cause *Fact, on directory.Date) (out []Case) {
	if !r.setsOff(cause, on) {
		return nil
	}
	for nth := 1; nth <= max(r.Times, 1); nth++ {
		c := Case{Rule: r, Cause: cause, Day: cause.Person.turns(r.Age)}
		if r.Age == 0 {
			c.Day = addMonths(cause.Day, nth*r.Months)
			c.Until = c.Day.AddDays(r.DaysAfter)
		}
		if c.Day == "" || on < c.Day.AddDays(-r.DaysBefore) {
			break
		}
		if c.Until != "" && c.Until < r.Valid.From {
			continue
		}
		if about := x.about(cause.Person); c.name(about, nth, on) && c.settle(about, nth) && c.qualify(about) {
			c.address(x, about)
			out = append(out, c)
		}
	}
	return out
}

// name gives the case its keys. It returns false if a more trusted source has the same cause.
func (c *Case) name(about []*Fact, nth int, on directory.Date) bool {
	r := c.Rule
	if r.Times > 0 {
		c.Keys = []string{fmt.Sprintf("%s/dossier/%s/%d", r.Matter, c.Cause.Code, nth)}
		return true
	}
	for _, f := range about {
		if !r.setsOff(f, on) || f != c.Cause && !f.Person.is(c.Cause.Person) {
			continue
		}
		if len(c.Keys) == 0 && f != c.Cause {
			return false
		}
		if f.Person.Identity != "" {
			c.Keys = append(c.Keys, r.Matter+"/number/"+f.Person.Identity)
		}
		if r.Age == 0 { // the number may be learnt later, or be forgotten with the list
			c.Keys = append(c.Keys, fmt.Sprint(r.Matter, "/event/", normalize.Name(f.Person.Name), "/", f.Person.year(), "/",
				f.Day))
		}
	}
	return true
}

// settle finds the dossier that settles the nth occasion. It returns false if there is nothing to ask: the list has
// the matter as settled, or the occasion before was not granted.
func (c *Case) settle(about []*Fact, nth int) bool {
	listed, granted := false, 0
	for _, f := range slices.Backward(about) { // the earliest first
		switch {
		case f.Kind != c.Rule.Done || f.Standing == Dropped || !sameThing(f, c.Cause):
		case f.Listed():
			listed = true
		case c.Rule.Age == 0 && f.decided < c.Cause.Day: // it is about something earlier
		case c.Rule.Age > 0 && f.Standing == Rejected && f.decided < c.Day: // the person was younger then
		case granted < nth-1:
			if f.Standing == Granted {
				granted++
			}
		case c.Filed == nil || c.Filed.Standing != Granted:
			c.Filed = f
		}
	}
	return granted == nth-1 && (c.Filed != nil || !listed)
}

func sameThing(a, b *Fact) bool { return a.thing == "" || b.thing == "" || a.thing == b.thing }

// qualify checks the conditions of the rule. What must hold has to be sure, and what may speak against it counts.
func (c *Case) qualify(about []*Fact) bool {
	subject := c.Cause.Person
	if dead, _ := deathOf(subject, about); dead && c.Rule.Fact != Death {
		return false
	}
	for _, kind := range c.Rule.Needs {
		i := slices.IndexFunc(about, func(f *Fact) bool {
			return f.Kind == kind && f.Standing == Granted && subject.is(f.Person) && !hasEnded(f, about, c.Day)
		})
		if i < 0 {
			return false
		}
		c.Grounds = append(c.Grounds, about[i])
	}
	return !slices.ContainsFunc(about, func(f *Fact) bool {
		return slices.Contains(c.Rule.Unless, f.Kind) && (f.Standing == Granted || f.Standing == Pending)
	})
}

// hasEnded tells whether a decision has ended a fact before a day.
func hasEnded(f *Fact, about []*Fact, day directory.Date) bool {
	return slices.ContainsFunc(about, func(end *Fact) bool {
		return end.ends == f.Kind && end.Standing == Granted && f.Day <= end.Day && end.Day < day
	})
}

// address says who is asked, and whether a death may stand against it.
func (c *Case) address(x index, about []*Fact) {
	subject, contact := c.Cause.Person, c.Cause.Contact
	switch {
	case c.Rule.Action == Task:
		return
	case c.Rule.Fact == Death && (contact == nil || contact.mayBe(subject)):
		c.To = Person{Address: subject.Address} // the telephone was that of the dead
		if contact != nil {
			c.To.Address = contact.Address
		}
		return
	case c.Rule.Age > 0 || contact == nil:
		c.To = subject
	default:
		c.To = *contact
	}
	_, c.Doubt = deathOf(c.To, x.about(c.To))
	if _, perhaps := deathOf(subject, about); perhaps && c.Rule.Fact != Death {
		c.Doubt = true
	}
}
