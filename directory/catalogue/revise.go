package catalogue

import (
	"fmt"
	"maps"
	"slices"

	"motcua/directory"
)

// Revision takes back what was published for a day to come, or puts it off. A version once published never changes, so
// further versions and withdrawals say again what holds from that day on.
type Revision struct {
	On directory.Date
	// To is the later day on which it is to happen, "" to take it back.
	To directory.Date
	// Codes are the procedures; none for all that change on the day.
	Codes    []string
	Decision string
}

// phase is what holds of a procedure from a day on: a version, or none, by a withdrawal where there is one.
type phase struct {
	from       directory.Date
	holds      directory.Procedure
	withdrawal directory.Withdrawal
}

// Plan returns the versions to publish, and the withdrawals that follow them.
func (r Revision) Plan(t Tables, nodes []directory.OfficeCode) (plan Plan, ended []directory.Withdrawal, err error) {
	switch {
	case r.On <= t.On:
		return plan, nil, fmt.Errorf("%s has come: publish what is right as the next version", DateWords(r.On))
	case r.To != "" && r.To <= r.On:
		return plan, nil, fmt.Errorf("%s is not after %s: for an earlier day, publish it again from that day",
			DateWords(r.To), DateWords(r.On))
	}
	lives := t.lives()
	codes := slices.Compact(slices.Sorted(slices.Values(r.Codes)))
	if len(codes) == 0 {
		codes = slices.DeleteFunc(slices.Sorted(maps.Keys(lives)), func(c string) bool { return !lives[c].turns(r.On, t) })
	}
	if len(codes) == 0 {
		return plan, nil, fmt.Errorf("no procedure changes on %s: see motcua catalogue history", DateWords(r.On))
	}
	for _, code := range codes {
		phases, err := r.phases(lives[code], t)
		if err != nil {
			return Plan{}, nil, fmt.Errorf("procedure %s: %w", code, err)
		}
		changes, withdrawals := r.restate(lives[code], phases, t, t.Touches(code, nodes))
		plan.Changes, ended = append(plan.Changes, changes...), append(ended, withdrawals...)
	}
	return plan, ended, nil
}

// phases returns what is to hold from the day on.
func (r Revision) phases(l life, t Tables) ([]phase, error) {
	if !l.turns(r.On, t) {
		return nil, fmt.Errorf("nothing is to happen to it on %s: see motcua catalogue history", DateWords(r.On))
	}
	before, decided := l.phase(r.On.AddDays(-1), t), l.phase(r.On, t)
	before.from, decided.from = r.On, r.To
	out := []phase{before}
	if r.To != "" {
		out = append(out, decided)
	}
	for _, day := range l.turnsAfter(r.On, t) {
		if day <= r.To {
			return nil, fmt.Errorf("it changes again on %s: postpone or cancel that first", DateWords(day))
		}
		out = append(out, l.phase(day, t))
	}
	return slices.CompactFunc(out, func(a, b phase) bool { return a.holds.Version == b.holds.Version }), nil
}

// restate makes a version or a withdrawal of each phase. Each outranks all before it from its day on.
func (r Revision) restate(l life, phases []phase, t Tables, n Touched) (out []Change, ended []directory.Withdrawal) {
	newest := l.newest()
	for _, p := range phases {
		c := Change{Kind: Ended, Code: newest.Code, Name: newest.Name, Old: newest.Version, From: p.from, Touches: n}
		if p.holds.Version == 0 {
			w := p.withdrawal
			w.Code, w.Version, w.From = c.Code, c.Old, p.from
			if w.Decision == "" {
				w.Decision = r.Decision
			}
			out, ended = append(out, c), append(ended, w)
			continue
		}
		newest = p.holds
		newest.Version, newest.Valid = t.NextVersion(c.Old), directory.Period{From: p.from}
		c.Kind, c.Name, c.Version, c.next = Revived, newest.Name, newest.Version, newest
		if was := l.phase(p.from, t); was.holds.Version > 0 {
			c.Kind, c.Differs = Changed, Diff(was.holds, p.holds, t)
		}
		out = append(out, c)
	}
	return out, ended
}

// phase returns what holds on a day. The version comes without its period.
func (l life) phase(day directory.Date, t Tables) phase {
	p := l.on(day)
	if w, gone := t.withdrawn(p, day); gone || !p.Valid.Contains(day) {
		return phase{from: day, withdrawal: w}
	}
	p.Valid = directory.Period{}
	return phase{from: day, holds: p}
}

// turns tells whether something else holds on a day than on the day before.
func (l life) turns(day directory.Date, t Tables) bool {
	a, b := l.phase(day.AddDays(-1), t).holds, l.phase(day, t).holds
	return a.Version != b.Version && (a.Version == 0 || b.Version == 0 || len(Diff(a, b, t)) > 0)
}

// turnsAfter returns the later days on which the procedure changes, in order.
func (l life) turnsAfter(day directory.Date, t Tables) (days []directory.Date) {
	for _, p := range l {
		if days = append(days, p.Valid.From); p.Valid.To != "" {
			days = append(days, p.Valid.To.AddDays(1))
		}
	}
	for _, w := range t.Withdrawn {
		days = append(days, w.From)
	}
	slices.Sort(days)
	return slices.DeleteFunc(slices.Compact(days), func(d directory.Date) bool { return d <= day || !l.turns(d, t) })
}
