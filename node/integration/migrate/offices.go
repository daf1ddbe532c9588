package migrate

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/command"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/directory/reform/workbook"
	"motcua/node/base/officematch"
)

func chartOf(offices []directory.Office, on directory.Date) *officematch.Chart {
	return officematch.NewChart(officematch.Province{Day: on, Offices: offices})
}

func openOffices(t catalogue.Tables) []directory.Office {
	return slices.DeleteFunc(slices.Clone(t.Offices), func(o directory.Office) bool { return !o.Valid.Contains(t.On) })
}

// maxOffices bounds the rows of offices.
const maxOffices = 5000

// Offices returns the changes that make the published offices agree with a book. An empty cell changes nothing, and
// an office that the book does not name stays.
func Offices(b *Book, t catalogue.Tables) (out []command.OfficeChange) {
	rows, words, places := b.mainRows(), catalogue.NewMap(t), map[directory.OfficeCode]string{}
	if !b.atMost(maxOffices, len(rows), "-") {
		return nil
	}
	var listed []directory.Office
	for _, r := range rows {
		listed = append(listed, readOffice(r, words))
	}
	all := chartOf(append(openOffices(t), listed...), t.On)
	for i, r := range rows {
		o := listed[i]
		if first, twice := places[o.Code]; twice {
			r.fail("office_code", "movein.twice", first)
			continue
		}
		if places[o.Code] = r.place; r.cells["parent"] != "" {
			o.Parent = findOffice(all, r.spot, "parent", r.line("parent"))
		}
		changes := officeChanges(r, o, t)
		if len(changes) == 0 {
			b.Unchanged++
		} else if err := validate(changes, t.On); err != nil {
			r.fail("", "movein.invalid", err.Error())
		}
		out = append(out, changes...)
	}
	return out
}

// validate checks the changes of one office. The telephone of one that opens is checked as a later one would be.
func validate(changes []command.OfficeChange, on directory.Date) error {
	check := func(c ...command.OfficeChange) error {
		return (&command.ChangeOffices{On: on, Decision: "-", Offices: c}).Validate()
	}
	err := check(changes...)
	if o := changes[0].Opened; err == nil && o != nil && o.Phone != "" {
		err = check(command.OfficeChange{Kind: directory.ActContact, Office: o.Code, Phone: o.Phone})
	}
	return err
}

// lacksZero matches a fixed or mobile number whose leading 0 a spreadsheet has dropped. A hotline begins with 1.
var lacksZero = lazy.Regexp(`^(2\d{9}|[35789]\d{8})(\.0)?$`)

func readOffice(r row, words *catalogue.Map) directory.Office {
	level, ok := words.Level(r.line("level"))
	if !ok {
		r.fail("level", "movein.no_level", r.line("level"))
	}

	o := officeIn(r)
	o.Unit = r.digits("unit", 5)
	o.Level = cmp.Or(level, "-")
	return o
}

// officeIn reads a row's code, names and contacts.
func officeIn(r row) directory.Office {
	o := directory.Office{
		Code:  directory.OfficeCode(r.code("office_code")),
		Names: []directory.Named{{Text: directory.Text{VI: r.line("office_name"), EN: r.line("english")}}},
		Place: directory.Text{VI: r.line("place")}, Address: directory.Text{VI: r.line("address")},
		Phone: r.line("phone"),
	}
	if !strings.Contains(o.Phone, " ") {
		o.Phone = lacksZero().ReplaceAllString(r.code("phone"), "0$1")
	}
	return o
}

// officeChanges compares a row with the office of its code.
func officeChanges(r row, o directory.Office, t catalogue.Tables) (out []command.OfficeChange) {
	add := func(c command.OfficeChange, what string) {
		c.Office = o.Code
		out = append(out, c)
		r.report.Changes = append(r.report.Changes, Change{string(o.Code), c.Opened != nil, directory.Text{VI: what}})
	}
	name, i := o.Names[0].Text, slices.IndexFunc(t.Offices, func(x directory.Office) bool { return x.Code == o.Code })
	if i < 0 {
		if strings.Contains(string(o.Code), ".") {
			r.has("parent")
		}
		o.Place.VI = cmp.Or(o.Place.VI, workbook.PlaceIn(name.VI))
		add(command.OfficeChange{Kind: directory.ActOpen, Opened: &o},
			joined(name.VI, string(o.Level), string(o.Parent), o.Phone, o.Address.VI))
		return out
	}
	old := t.Offices[i]
	if !old.Valid.Contains(t.On) || old.Level != o.Level || differs(o.Unit, old.Unit) {
		r.fail("office_code", "movein.other_office", old.NameOn(t.On).VI)
		return nil
	}
	was, place := old.NameOn(t.On), old.PlaceOn(t.On)
	if name, unit := renamed(was, place, o); name != was || unit != place {
		add(command.OfficeChange{Kind: directory.ActRename, Name: name, Place: unit},
			joined(was.VI, was.EN, place.VI)+" → "+joined(name.VI, name.EN, unit.VI))
	}
	if above := old.ParentOn(t.On); o.Parent != "" && o.Parent != above {
		add(command.OfficeChange{Kind: directory.ActMove, Parent: o.Parent}, string(above+" → "+o.Parent))
	}
	if !differs(o.Address.VI, old.Address.VI) {
		o.Address = directory.Text{} // else its English would be lost
	}
	if differs(o.Phone, old.Phone) || o.Address.VI != "" {
		add(command.OfficeChange{Kind: directory.ActContact, Phone: o.Phone, Address: o.Address},
			cmp.Or(joined(old.Phone, old.Address.VI), "-")+" → "+
				joined(cmp.Or(o.Phone, old.Phone), cmp.Or(o.Address.VI, old.Address.VI)))
	}
	return out
}

// renamed returns the name and the place that a row leaves an office. An English text ends with its Vietnamese one.
func renamed(name, place directory.Text, row directory.Office) (_, _ directory.Text) {
	typed, unit := row.Names[0].Text, row.Place.VI
	if differs(typed.VI, name.VI) {
		name, unit = typed, cmp.Or(unit, workbook.PlaceIn(typed.VI))
	} else if differs(typed.EN, name.EN) {
		name.EN = typed.EN
	}
	if differs(unit, place.VI) {
		place = directory.Text{VI: unit}
	}
	return name, place
}

// differs is false for an empty cell, and for another spelling of the same words.
func differs(typed, published string) bool {
	return typed != "" && normalize.Key(strings.Replace(typed, "UBND", "Ủy ban nhân dân", 1)) !=
		normalize.Key(strings.Replace(published, "UBND", "Ủy ban nhân dân", 1))
}

func joined(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · ")
}
