package catalogue

import (
	"cmp"
	"slices"

	"motcua/directory"
)

// life is every version of one procedure, oldest first. Of those whose period contains a day, the newest holds on it.
type life []directory.Procedure

// lives are the versions of all procedures, by code.
func (t Tables) lives() map[string]life {
	out := map[string]life{}
	for _, p := range t.Procedures {
		out[p.Code] = append(out[p.Code], p)
	}
	for _, l := range out {
		slices.SortFunc(l, func(a, b directory.Procedure) int { return cmp.Compare(a.Version, b.Version) })
	}
	return out
}

// newest is the version with the highest number, zero if there is none.
func (l life) newest() (p directory.Procedure) {
	if len(l) > 0 {
		p = l[len(l)-1]
	}
	return p
}

// on is the version that holds on a day; the newest where none does.
func (l life) on(day directory.Date) directory.Procedure {
	for _, p := range slices.Backward(l) {
		if p.Valid.Contains(day) {
			return p
		}
	}
	return l.newest()
}

// version is the one of a number, zero if there is none.
func (l life) version(n uint32) (p directory.Procedure) {
	if i := slices.IndexFunc(l, func(p directory.Procedure) bool { return p.Version == n }); i >= 0 {
		p = l[i]
	}
	return p
}

// after is the first day after a day on which another version begins to hold, "" if none is decided. A version that
// only repeats the one before, as a cancellation leaves it, does not count.
func (l life) after(day directory.Date, t Tables) (next directory.Date) {
	for _, p := range l {
		from := p.Valid.From
		if begins := from > day && l.on(from).Version == p.Version; begins && l.turns(from, t) {
			next = min(cmp.Or(next, from), from)
		}
	}
	return next
}

// end is the last day of a period, "" where it ends only because another version begins the day after.
func (l life) end(v directory.Period) directory.Date {
	if v.To != "" && slices.ContainsFunc(l, func(p directory.Procedure) bool { return p.Valid.From == v.To.AddDays(1) }) {
		return ""
	}
	return v.To
}

// said tells whether a decision is that of an earlier version, or none: a row that was exported and edited still bears
// it.
func (l life) said(decision string) bool {
	return decision == "" || slices.ContainsFunc(l, func(p directory.Procedure) bool { return p.Decision == decision })
}

// leftAlone tells whether an entry says just what the version says that it bears the number of: it was exported and
// not edited. What others have published since goes on to hold. Another first day is an edit.
func (l life) leftAlone(p directory.Procedure, t Tables) bool {
	base := l.version(p.Version)
	return base.Version > 0 && len(l.differ(base, p, "", t)) == 0
}

// asToday tells whether an entry says what holds today, and no more. Such a row was exported and left alone: it
// changes nothing, also where something else is decided for the day from which the rest of its file is to hold.
func (l life) asToday(p directory.Procedure, t Tables) bool {
	now := l.on(t.On)
	_, ended := t.withdrawn(now, t.On)
	return now.Valid.Contains(t.On) && !ended && len(l.differ(now, p, t.On, t)) == 0
}

// differ compares an entry with a version. A first day that has come by from, a decision of before and an end that is
// only the beginning of another version are no differences.
func (l life) differ(old, p directory.Procedure, from directory.Date, t Tables) []Difference {
	if p.Valid.From <= from {
		p.Valid.From = old.Valid.From
	}
	if l.said(p.Decision) {
		p.Decision = old.Decision
	}
	old.Valid.To, p.Valid.To = l.end(old.Valid), l.end(p.Valid)
	return Diff(old, p, t)
}
