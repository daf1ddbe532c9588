// Package officematch says to which office each row of an imported table belongs.
//
// A [Chart] recognises offices as people write them. [Sort] reads a row's columns, the group row above it, the
// title and the sheet's name. The nearest of these that names another office leaves the row out. Where they disagree
// or are not understood, a person is asked. Only a row of which nothing names any office is the importer's unasked.
//
// The package does no I/O. Its work grows with the text of a sheet.
package officematch

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
)

// Province is what an importing office knows of itself and of the others.
type Province struct {
	Own     directory.OfficeCode
	Day     directory.Date
	Offices []directory.Office // also closed ones
	// Heirs has who took over from each closed office. It lacks one that the importer shares with others.
	Heirs map[directory.OfficeCode]directory.OfficeCode

	find func(directory.OfficeCode) (directory.Office, bool) // may be nil
}

// WithFormer adds the closed offices from which the listed ones have taken over.
func (p Province) WithFormer(find func(directory.OfficeCode) (directory.Office, bool)) Province {
	seen := map[directory.OfficeCode]bool{}
	for _, o := range p.Offices {
		seen[o.Code] = true
	}

	p.find = find
	p.Offices = slices.Clone(p.Offices)
	p.Heirs = map[directory.OfficeCode]directory.OfficeCode{}
	for i := 0; i < len(p.Offices); i++ {
		for _, code := range relatives(&p.Offices[i]) {
			o, known := find(code)
			if !known || seen[code] {
				continue
			}
			seen[code] = true
			p.Offices = append(p.Offices, o)
			p.addHeir(code)
		}
	}
	return p
}

func (p *Province) addHeir(code directory.OfficeCode) {
	heirs := directory.Standing(code, p.Day, p.find)
	shared := len(heirs) > 1 && slices.Contains(heirs, p.Own)
	if len(heirs) > 0 && !shared {
		p.Heirs[code] = heirs[0]
	}
}

// relatives are an office's predecessors and successors, and its parents of all times.
func relatives(o *directory.Office) []directory.OfficeCode {
	all := parents(o)
	for _, act := range o.Acts {
		all = append(all, act.Others...)
	}
	return all
}

func parents(o *directory.Office) []directory.OfficeCode {
	all := []directory.OfficeCode{o.Parent}
	for _, under := range o.Parents {
		all = append(all, under.Parent)
	}
	return slices.Compact(all)
}

// Chart finds offices by what people call them. It is not safe for concurrent use.
type Chart struct {
	Province
	byCode map[directory.OfficeCode]*directory.Office
	// names are folded and have no blanks. The first words of a name are a key too, without offices.
	names map[string][]directory.OfficeCode
	alone map[string]directory.OfficeCode // names that count only as a whole text
	cells map[string]reading              // a cache
}

// NewChart knows each office by code, name and place. A former name counts unless an office has it today.
func NewChart(p Province) *Chart {
	c := &Chart{
		Province: p, byCode: map[directory.OfficeCode]*directory.Office{},
		names: map[string][]directory.OfficeCode{}, cells: map[string]reading{},
		alone: map[string]directory.OfficeCode{},
	}
	former := map[string][]directory.OfficeCode{}
	for i, o := range p.Offices {
		c.byCode[o.Code] = &p.Offices[i]
	}
	for _, o := range p.Offices {
		if o.Valid.Contains(p.Day) {
			c.addNames(c.names, o.Code, o.NameOn(p.Day).VI, o.PlaceOn(p.Day).VI)
		}
		for _, name := range o.Names {
			c.addNames(former, o.Code, name.Text.VI, cmp.Or(name.Place.VI, o.Place.VI))
		}
	}

	for key, codes := range former {
		if c.names[key] == nil {
			c.names[key] = codes
		}
	}
	return c
}

func (c *Chart) addNames(names map[string][]directory.OfficeCode, code directory.OfficeCode, name, place string) {
	name = normal(name)
	place = normal(place)
	if unit, ok := strings.CutPrefix(name, "ubnd "); ok {
		name = unit
		place = cmp.Or(place, unit)
	}
	if above := c.byCode[c.byCode[code].Parent]; above != nil && name == "ttpvhcc" { // each commune has one too
		name += " " + normal(above.Place.VI)
	}

	all := []string{name, place}
	if bare := unitWord().ReplaceAllString(place, ""); strings.Contains(bare, " ") {
		all = append(all, bare)
	}
	if m := ofProvince().FindStringSubmatch(name); m != nil && place == "" {
		all = append(all, m[1]+m[2])
		if !room().MatchString(m[1]) {
			all = append(all, m[1])
		} else if c.Own == "" || c.Own == code { // to a commune, "the service centre" may be its own
			c.alone[m[1]] = code
		}
	}

	for _, s := range all {
		var key strings.Builder
		for word := range strings.FieldsSeq(s) {
			key.WriteString(word)
			if names[key.String()] == nil {
				names[key.String()] = nil
			}
		}
		if key.String() != "" && !slices.Contains(names[key.String()], code) {
			names[key.String()] = append(names[key.String()], code)
		}
	}
}

// knows tells whether an office has a code. It looks up one that is not listed.
func (c *Chart) knows(code directory.OfficeCode) bool {
	if c.byCode[code] == nil && c.find != nil {
		if o, known := c.find(code); known {
			c.byCode[code] = &o
			c.addHeir(code)
		}
	}
	return c.byCode[code] != nil
}

// Find returns the office that a cell names, and "" unless it surely names exactly one. That may have closed.
func (c *Chart) Find(cell string) directory.OfficeCode {
	if r := c.readCell(cell); r.sure && len(r.offices) == 1 {
		return r.offices[0]
	}
	return ""
}

// isAbove tells whether an office is or was one or two levels above another.
func (c *Chart) isAbove(upper, lower directory.OfficeCode) bool {
	o := c.byCode[lower]
	return o != nil && slices.ContainsFunc(parents(o), func(p directory.OfficeCode) bool {
		return p == upper || c.byCode[p] != nil && c.byCode[p].Parent == upper
	})
}

func (c *Chart) isOwn(code directory.OfficeCode) bool { return cmp.Or(c.Heirs[code], code) == c.Own }

// isOther is false for a closed office that was divided: some of its rows may be the importer's.
func (c *Chart) isOther(code directory.OfficeCode) bool {
	return !c.isOwn(code) && (c.Heirs[code] != "" || c.byCode[code].Valid.Contains(c.Day))
}

func (c *Chart) isSuperior(code directory.OfficeCode) bool { return c.isAbove(code, c.Own) }

// isDepartment tells whether an office serves the whole province, so that its letterhead may head anybody's rows.
func (c *Chart) isDepartment(code directory.OfficeCode) bool { return c.byCode[code].Place.VI == "" }
