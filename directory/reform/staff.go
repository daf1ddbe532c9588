package reform

import (
	"slices"

	"motcua/directory"
)

// Carried is a role at an office that closes, and the role that a plan has made of it. It is stored.
type Carried struct {
	From directory.Grant `cbor:"1,keyasint"`
	To   directory.Grant `cbor:"2,keyasint"`
}

// Carry returns the grants that an account has by the plans that stand, oldest plan first, and which of them the plans
// gave. Before is what it returned the last time, so a plan that was put off, taken back or mended takes its grants
// along. Calling it again changes nothing.
//
// The role at the closed office stays, so that people go on there until its dossiers have left. If it is taken away
// before the day, the role that was made of it goes too. A role that somebody has taken away at the successor is not
// given again.
func Carry(a directory.Account, before []Carried, plans []Plan, m Map) (grants []directory.Grant, now []Carried) {
	given := func(g directory.Grant) bool {
		return slices.ContainsFunc(before, func(c Carried) bool { return sameGrant(c.To, g) })
	}
	grants = slices.DeleteFunc(slices.Clone(a.Grants), given)
	own, sources := slices.Clone(grants), slices.Clone(grants)
	for _, c := range before {
		if c.To.Valid.From <= m.On && !HasGrant(a.Grants, c.From) && !HasGrant(sources, c.From) {
			sources = append(sources, c.From)
		}
	}
	for _, p := range plans {
		for _, from := range sources {
			o, _ := m.Find(from.Office)
			for _, to := range p.Grants(a, from, o) {
				if slices.ContainsFunc(own, to.Within) {
					continue
				}
				now = append(now, Carried{from, to})
				takenAway := slices.ContainsFunc(before, func(c Carried) bool {
					return sameGrant(c.From, from) && c.To.Office == to.Office && !HasGrant(a.Grants, c.To)
				})
				if !takenAway && !HasGrant(grants, to) {
					grants, sources = append(grants, to), append(sources, to)
				}
			}
		}
	}
	return grants, now
}

// Posting returns where the plan sends an account, false if it does not name it.
func (p Plan) Posting(id directory.AccountID) (Posting, bool) {
	if i := slices.IndexFunc(p.Postings, func(x Posting) bool { return x.Account == id }); i >= 0 {
		return p.Postings[i], true
	}
	return Posting{}, false
}

// Grants returns what the plan makes of a grant at an office. One that is limited to fields follows each field.
// A steward's account serves one office only, so nothing of it follows.
func (p Plan) Grants(a directory.Account, g directory.Grant, o directory.Office) (out []directory.Grant) {
	if !p.Change(o.Code).Closes || a.IsSteward() || g.Valid.To != "" && g.Valid.To <= o.Valid.To {
		return nil
	}
	g.Valid.From = max(g.Valid.From, o.Valid.To.AddDays(1))
	if x, named := p.Posting(a.ID); named {
		if g.Office = x.To; x.To == "" || len(x.Roles) > 0 && !slices.Contains(x.Roles, g.Role) {
			return nil
		}
		return []directory.Grant{g}
	}
	for i, code := range o.Successors {
		part := g
		part.Office = code
		part.Fields = slices.DeleteFunc(slices.Clone(g.Fields), func(f string) bool { return p.ofField(o, f) != code })
		if len(part.Fields) > 0 || len(g.Fields) == 0 && i == 0 {
			out = append(out, part)
		}
	}
	return out
}

// ofField is the successor that gets a field of work as a whole.
func (p Plan) ofField(o directory.Office, field string) directory.OfficeCode {
	for _, s := range p.SharesOf(o) {
		if s.covers(Matter{Field: field}) {
			return s.To
		}
	}
	return o.Successors[0]
}

func sameGrant(a, b directory.Grant) bool { return a.Within(b) && b.Within(a) }

// HasGrant tells whether one of some grants allows exactly what another does.
func HasGrant(all []directory.Grant, g directory.Grant) bool {
	return slices.ContainsFunc(all, func(h directory.Grant) bool { return sameGrant(g, h) })
}
