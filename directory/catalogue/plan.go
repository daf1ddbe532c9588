package catalogue

import (
	"cmp"
	"slices"

	"motcua/directory"
)

// Touches counts the dossiers in progress of a procedure. Nodes are the offices that could have reported.
func (t Tables) Touches(code string, nodes []directory.OfficeCode) (out Touched) {
	heard := map[directory.OfficeCode]bool{}
	for _, o := range t.Open {
		heard[o.Office] = true
		if out.AsOf == 0 || o.At < out.AsOf {
			out.AsOf = o.At
		}
		n := 0
		for _, c := range o.Counts {
			if c.Procedure == code {
				n += int(c.Open)
			}
		}
		if n > 0 {
			out.Offices++
		}
		out.Dossiers += n
	}
	for _, n := range nodes {
		if !heard[n] {
			out.Unknown++
		}
	}
	return out
}

// Plan is what publishing a file comes to.
type Plan struct {
	Changes   []Change
	Unchanged int
	// Older are those of the unchanged that say what held once and holds no more: exported before others published.
	Older int
	// Missing are published procedures that the file does not name; nothing happens to them.
	Missing []Change
	// Fields, Levels and Offices are rows of the file that are new or other.
	Fields  []directory.Field
	Levels  []directory.Level
	Offices []directory.Office
}

// Procedures are the new versions, in the order of the file.
func (p Plan) Procedures() (out []directory.Procedure) {
	for _, c := range p.Changes {
		if c.Kind != Ended {
			out = append(out, c.next)
		}
	}
	return out
}

// Whole takes the file for the whole catalogue: what it does not name is withdrawn from a day on, under a decision. It
// returns the withdrawals.
func (p *Plan) Whole(from directory.Date, decision string) (out []directory.Withdrawal) {
	for _, c := range p.Missing {
		c.Kind, c.From = Ended, from
		p.Changes = append(p.Changes, c)
		out = append(out, directory.Withdrawal{Code: c.Code, Version: c.Old, From: from, Decision: decision})
	}
	p.Missing = nil
	return out
}

// Undoing is how many changes were edited from an older version than the one that they replace.
func (p Plan) Undoing() (n int) {
	for _, c := range p.Changes {
		if c.Base > 0 {
			n++
		}
	}
	return n
}

// PlanOf compares a file with what is published and gives each changed procedure its next version. from is the day
// from which the changes hold where an entry does not name a later one, at the earliest today; decision fills in where
// an entry has none.
func PlanOf(c Catalogue, t Tables, nodes []directory.OfficeCode, from directory.Date, decision string) Plan {
	var out Plan
	lives, inFile := t.lives(), map[string]bool{}
	named := t.With(c)     // a change may name a field that is new
	from = max(from, t.On) // nothing is put in force before it is published
	for _, e := range c.Entries {
		known := lives[e.Code]
		inFile[e.Code] = true
		next, change := planOne(e.Procedure, known, named, from, decision)
		if change.Kind == Changed && len(change.Differs) == 0 {
			out.Unchanged++
			if change.older {
				out.Older++
			}
			continue
		}
		if len(known) > 0 {
			change.Touches = t.Touches(e.Code, nodes)
		}
		change.next = next
		out.Changes = append(out.Changes, change)
	}
	for _, p := range t.Current(t.On) {
		if !inFile[p.Code] {
			out.Missing = append(out.Missing, Change{
				Kind: Missing, Code: p.Code, Name: p.Name, Old: lives[p.Code].newest().Version, Touches: t.Touches(p.Code, nodes),
			})
		}
	}
	out.Fields = others(t.Fields, c.Fields, func(f directory.Field) string { return f.ID })
	out.Levels = others(t.Levels, c.Levels, func(l directory.Level) string { return string(l.ID) })
	out.Offices = others(t.Offices, c.Offices, func(o directory.Office) string { return string(o.Code) })
	return out
}

// planOne compares an entry with the version in whose place it is to come: the one that holds on its first day. What
// was published for a later day goes on to hold from that day.
func planOne(
	p directory.Procedure, known life, t Tables, from directory.Date, decision string,
) (directory.Procedure, Change) {
	first, newest := max(p.Valid.From, from), known.newest()
	c := Change{Kind: Added, Code: p.Code, Name: p.Name, Old: newest.Version, From: first}
	c.Version = t.NextVersion(c.Old)
	if c.Old > 0 {
		c.Kind = Changed
		today := known.asToday(p, t)
		if today || known.leftAlone(p, t) {
			c.older = !today
			return p, c
		}
		old := known.on(first)
		c.Differs = known.differ(old, p, from, t)
		if base := known.version(p.Version).Version; base > 0 && base < old.Version {
			c.Base, c.Since = base, old.Version
		}
		if w, ended := t.withdrawn(newest, "9999-12-31"); ended && (w.From <= first || len(c.Differs) > 0) {
			c.Kind = Revived
		}
		if known.said(p.Decision) {
			p.Decision = cmp.Or(decision, old.Decision) // the new version rests on the decision of this publication
		}
	}
	p.Version, p.Decision = c.Version, cmp.Or(p.Decision, decision)
	p.Valid = directory.Period{From: first, To: known.end(p.Valid)}
	if next := known.after(first, t); next != "" && (p.Valid.To == "" || p.Valid.To >= next) {
		p.Valid.To, c.Next = next.AddDays(-1), next
	}
	return p, c
}

// others are the rows of b that a does not have, or has otherwise.
func others[T any](a, b []T, id func(T) string) (out []T) {
	for _, x := range b {
		i := slices.IndexFunc(a, func(y T) bool { return id(y) == id(x) })
		if i < 0 || jsonText(a[i]) != jsonText(x) {
			out = append(out, x)
		}
	}
	return out
}
