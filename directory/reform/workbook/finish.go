package workbook

import (
	"cmp"
	"maps"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/reform"
)

// finish adds what the rows imply, and leaves the offices as the next day of the workbook finds them.
func (d *day) finish() reform.Plan {
	for _, c := range d.sorted() {
		d.checkOpen(c.place, append([]directory.OfficeCode{c.Parent}, c.To...)...)
		if c.Opens || c.Name.VI != "" || c.Parent != "" || c.Contact != (reform.Contact{}) {
			d.checkOpen(c.place, c.Office)
		}
	}
	eve := d.onTheEve()
	for _, o := range eve {
		if to := d.Level(o.Level).To; to != "" && len(d.changes[o.Code].To) == 0 {
			d.changes[o.Code].To = d.heirsOnLevel(o, to, eve)
		}
	}
	for _, o := range eve {
		if parent := d.parentOf(o.Code); d.closes(parent) && !d.closes(o.Code) {
			moved := &change{Office: o.Code, Decision: d.changes[parent].Decision}
			c := cmp.Or(d.changes[o.Code], moved)
			c.Parent, d.changes[o.Code] = cmp.Or(c.Parent, d.inPlaceOf(parent)), c
		}
	}
	for _, c := range d.sorted() {
		o := d.offices[c.Office]
		if o.Parent, o.Parents = cmp.Or(c.Parent, d.parentOf(o.Code)), nil; c.Closes {
			o.Valid.To = d.On.AddDays(-1)
		}
		d.know(c.Office, c.Name.VI, c.Place.VI)
		d.Offices, d.offices[c.Office] = append(d.Offices, c.Change), o
	}
	return d.Plan
}

func (d *day) sorted() []*change {
	return slices.SortedFunc(maps.Values(d.changes), func(a, b *change) int { return cmp.Compare(a.Office, b.Office) })
}

func (d *day) closes(code directory.OfficeCode) bool {
	return d.changes[code] != nil && d.changes[code].Closes
}

func (d *day) checkOpen(at catalogue.Place, codes ...directory.OfficeCode) {
	for _, code := range codes {
		if d.closes(code) {
			d.fault(at, "closes", string(code))
		}
	}
}

func (d *day) onTheEve() (out []directory.Office) {
	eve := d.On.AddDays(-1)
	for _, code := range slices.Sorted(maps.Keys(d.offices)) {
		if o := d.offices[code]; o.Valid.Contains(eve) {
			out = append(out, o)
		}
	}
	return out
}

func (d *day) parentOf(code directory.OfficeCode) directory.OfficeCode {
	return d.offices[code].ParentOn(d.On.AddDays(-1))
}

// heirsOnLevel are the successors of an office whose level closes in favour of another: what its own offices of that
// level become, or else the one above it.
func (d *day) heirsOnLevel(
	o directory.Office, level directory.LevelID, all []directory.Office,
) (out []directory.OfficeCode) {
	for _, u := range all {
		if u.Level != level || d.parentOf(u.Code) != o.Code && d.parentOf(o.Code) != u.Code {
			continue
		}
		became := []directory.OfficeCode{u.Code}
		if d.closes(u.Code) {
			became = d.changes[u.Code].To
		}
		for _, code := range became {
			if !slices.Contains(out, code) {
				out = append(out, code)
			}
		}
	}
	return out
}

// inPlaceOf is the parent of those whose own closes: the equal that it merges into, or else the next above it.
func (d *day) inPlaceOf(parent directory.OfficeCode) directory.OfficeCode {
	for i := 0; i < directory.MaxDepth && d.closes(parent); i++ {
		c := d.changes[parent]
		if len(c.To) > 0 && d.offices[c.To[0]].Level == d.offices[parent].Level {
			if len(c.To) > 1 {
				return "" // the workbook must say which; the directory names each office that lacks one
			}
			return c.To[0]
		}
		parent = d.parentOf(parent)
	}
	return parent
}
