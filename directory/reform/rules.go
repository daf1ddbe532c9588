package reform

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Annex names the annex in which the [Rules] travel. The directory writes it; no editor does.
const Annex = "reforms"

// Rules is what nodes know of all plans that stand. It names no person.
type Rules struct {
	// Closed are the offices that a plan closes, each with the day of that plan. They hand over without an order.
	Closed map[directory.OfficeCode]directory.Date `json:"closed,omitempty"`
	Shares map[directory.Date][]Share              `json:"shares,omitempty"`
	Levels map[directory.LevelID]EndedLevel        `json:"levels,omitempty"`
	// Parts are the offices that stay, each with those that get a part of its area.
	Parts map[directory.OfficeCode][]directory.OfficeCode `json:"parts,omitempty"`
}

// EndedLevel is a level that a plan closes.
type EndedLevel struct {
	On directory.Date    `json:"on"`
	To directory.LevelID `json:"to,omitempty"`
}

// RulesOf makes the rules of some plans.
func RulesOf(plans ...Plan) Rules {
	r := Rules{
		Closed: map[directory.OfficeCode]directory.Date{}, Shares: map[directory.Date][]Share{},
		Levels: map[directory.LevelID]EndedLevel{}, Parts: map[directory.OfficeCode][]directory.OfficeCode{},
	}
	for _, p := range plans {
		r.Shares[p.On] = p.Shares
		for _, c := range p.Offices {
			if c.Closes {
				r.Closed[c.Office] = p.On
			} else if len(c.To) > 0 {
				r.Parts[c.Office] = append(r.Parts[c.Office], c.To...)
			}
		}
		for _, l := range p.Levels {
			if l.Closes {
				r.Levels[l.ID] = EndedLevel{p.On, l.To}
			}
		}
	}
	return r
}

// ReadRules reads the annex. One that is missing or cannot be read has no rules: then nothing moves without an order.
func ReadRules(a directory.Annex) (r Rules) {
	if json.Unmarshal(a.Body, &r) != nil {
		return Rules{}
	}
	return r
}

// Matter is what is known of a dossier or a step that needs an office. Any part may be empty.
type Matter struct {
	Procedure, Field string
	Address          string               // of the applicant
	Root             directory.OfficeCode // answers to the applicant
	Portal           directory.OfficeCode // where it was handed in
}

// Map answers who has the work of whom on a day.
type Map struct {
	Rules
	Departments Departments
	On          directory.Date
	Find        func(directory.OfficeCode) (directory.Office, bool)
}

// Heir returns the office that has a matter of another: that office itself while it is open, or if nobody takes over.
// Of the several successors of an office that no plan has closed nobody can tell which, so the matter stays there too.
func (m Map) Heir(code directory.OfficeCode, x Matter) directory.OfficeCode {
	for range directory.MaxDepth {
		if all := directory.Standing(code, m.On, m.Find); len(all) == 1 {
			return all[0]
		} else if len(all) == 0 {
			break
		}
		o, _ := m.Find(code)
		if m.Closed[code] == "" && m.Closed[o.Successors[0]] == "" {
			break
		}
		code = m.choose(o, x)
	}
	return code
}

// choose picks a successor: by a share, by who has the rest of the dossier, by the address, by the portal.
func (m Map) choose(o directory.Office, x Matter) directory.OfficeCode {
	for _, s := range sharesOf(m.Shares[m.Closed[o.Code]], o) {
		if s.covers(x) && slices.Contains(o.Successors, s.To) {
			return s.To
		}
	}
	if x.Portal == o.ParentOn(o.Valid.To) {
		x.Portal = "" // it served all parts alike
	}
	near := func(other directory.OfficeCode) directory.OfficeCode {
		if other == "" || other == o.Code {
			return ""
		}
		then, rest := m, x
		then.On, rest.Root = o.Valid.To.AddDays(1), ""
		if other == x.Portal {
			rest.Portal = ""
		}
		return then.Heir(other, rest)
	}
	for _, code := range []directory.OfficeCode{near(x.Root), m.byAddress(o, x.Address), near(x.Portal)} {
		if slices.Contains(o.Successors, code) {
			return code
		}
	}
	return o.Successors[0]
}

func (s Share) covers(x Matter) bool {
	return (s.Procedure == "" || s.Procedure == x.Procedure) && (s.Field == "" || s.Field == x.Field) &&
		(s.Area == "" || mentions(x.Address, s.Area))
}

// mentions compares whole words, with or without accents: "tổ 1" is not in "tổ 12".
func mentions(address, place string) bool {
	return strings.Contains(" "+normalize.Alike(address)+" ", " "+normalize.Alike(place)+" ")
}

// byAddress finds the successor of the unit below an office that an address names; "" for none. The longest name
// wins, because "xã Cam An" is the beginning of "xã Cam An Bắc".
func (m Map) byAddress(o directory.Office, address string) directory.OfficeCode {
	if address == "" {
		return ""
	}
	units := slices.Clone(o.Successors)
	for code := range m.Closed {
		units = append(units, code)
	}
	slices.Sort(units)
	var best directory.OfficeCode
	longest := 0
	for _, code := range units {
		u, _ := m.Find(code)
		place := u.PlaceOn(o.Valid.To).VI
		if u.ParentOn(o.Valid.To) == o.Code && len(place) > longest && namesUnit(address, place) {
			best, longest = code, len(place)
		}
	}
	m.On = o.Valid.To.AddDays(1)
	return m.Heir(best, Matter{Address: address})
}

// namesUnit also takes a part of an address that leaves out the kind of the unit, or shortens it: "P. Lộc Thọ".
func namesUnit(address, place string) bool {
	const shortKind = 2 // letters
	whole := normalize.Alike(place)
	for part := range strings.SplitSeq(address, ",") {
		words := normalize.AlikeWords(part)
		if len(words) > 2 && len(words[0]) <= shortKind {
			words = words[1:]
		}
		if len(words) > 1 && strings.HasSuffix(whole, " "+strings.Join(words, " ")) {
			return true
		}
	}
	return mentions(address, place)
}

// Ended tells whether a plan has closed a level.
func (m Map) Ended(l directory.LevelID) bool {
	e, ok := m.Levels[l]
	return ok && e.On <= m.On
}

// ofLevel returns who does what a procedure asks of a level: one office, or else those of a level. The level is the
// same while it is open, and where nobody takes over.
func (m Map) ofLevel(l directory.LevelID, x Matter) (directory.LevelID, directory.OfficeCode) {
	for i := 0; i < directory.MaxDepth && m.Ended(l); i++ {
		e := m.Levels[l]
		for _, s := range m.Shares[e.On] {
			if s.Level == l && s.covers(x) {
				o, _ := m.Find(m.Heir(s.To, x))
				return o.Level, o.Code
			}
		}
		if e.To == "" {
			break
		}
		l = e.To
	}
	return l, ""
}

// InCharge returns the level that is in charge of a procedure, and the office if it is one alone: the procedure's
// own, else the one that the [Departments] name, or whoever has taken over. It reads code, field, level and office.
func (m Map) InCharge(p directory.Procedure) (directory.LevelID, directory.OfficeCode) {
	x := Matter{Procedure: p.Code, Field: p.Field}
	if office := cmp.Or(p.Office, m.Departments.of(&p)); office != "" {
		return p.Level, m.Heir(office, x)
	}
	return m.ofLevel(p.Level, x)
}

// Step returns who does a step of a level that has ended, for a root office; false for nobody. It is the heir of the
// office that stood above on the last day, or else somebody of the level that took over.
func (m Map) Step(l directory.LevelID, x Matter) (directory.OfficeCode, bool) {
	if !m.Ended(l) {
		return "", false
	}
	if then, ok := directory.Ancestor(x.Root, l, m.Levels[l].On.AddDays(-1), m.Find); ok {
		if heir := m.Heir(then, x); heir != then {
			return heir, true
		}
	}
	level, office := m.ofLevel(l, x)
	if office != "" {
		return office, true
	}
	return directory.Ancestor(m.Heir(x.Root, x), level, m.On, m.Find)
}
