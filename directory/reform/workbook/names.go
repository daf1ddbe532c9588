package workbook

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
)

// know makes an office findable by a name.
func (r *reader) know(code directory.OfficeCode, names ...string) {
	for _, name := range names {
		if key := nameKey(name); key != "" && !slices.Contains(r.named[key], code) {
			r.named[key] = append(r.named[key], code)
		}
	}
}

func nameKey(name string) string {
	return strings.TrimPrefix(strings.TrimPrefix(normalize.Alike(name), "ubnd "), "uy ban nhan dan ")
}

// PlaceIn returns the unit that the name of a people's committee holds, and "" for any other name.
func PlaceIn(name string) string {
	for _, committee := range []string{"Ủy ban nhân dân ", "Uỷ ban nhân dân ", "UBND "} {
		if unit, ok := strings.CutPrefix(name, committee); ok {
			return unit
		}
	}
	return ""
}

func (r *reader) knowOffice(o directory.Office) {
	r.offices[o.Code] = o
	r.know(o.Code, o.Unit, strings.TrimLeft(o.Unit, "0"), o.Place.VI)
	for _, n := range o.Names {
		r.know(o.Code, n.Text.VI, n.Place.VI)
	}
}

// find returns the offices that a text may mean. After a code may stand a name, which must not be another office's.
func (r *reader) find(typed string, on directory.Date) []directory.OfficeCode {
	first, rest, _ := strings.Cut(strings.TrimSpace(typed), " ")
	code := directory.OfficeCode(input.Code(first))
	if _, known := r.offices[code]; known {
		out := []directory.OfficeCode{code}
		if others := r.named[nameKey(rest)]; !slices.Contains(others, code) {
			out = append(out, others...)
		}
		for word := range strings.FieldsSeq(strings.ReplaceAll(rest, ",", " ")) {
			if other, known := r.offices[directory.OfficeCode(input.Code(word))]; known {
				out = append(out, other.Code)
			}
		}
		return out
	}
	return slices.DeleteFunc(slices.Clone(r.named[nameKey(typed)]), func(c directory.OfficeCode) bool {
		last := r.offices[c].Valid.To
		return last != "" && last < on.AddDays(-1)
	})
}

// officesIn takes a cell of offices. Commas part them too, unless they belong to a name.
func (d *day) officesIn(x *row, c column) (out []directory.OfficeCode) {
	for _, typed := range x.list(c) {
		parts := strings.Split(typed, ",")
		unknown := func(s string) bool { return len(d.find(s, d.On)) == 0 }
		if !unknown(typed) && slices.ContainsFunc(parts, unknown) {
			parts = []string{typed}
		}
		for _, part := range parts {
			switch found := d.find(part, d.On); {
			case len(found) == 0:
				d.fault(x.place, "office", strings.TrimSpace(part))
			case len(found) > 1:
				d.fault(x.place, "several", strings.TrimSpace(part)+": "+joined(found))
			case !slices.Contains(out, found[0]):
				out = append(out, found[0])
			}
		}
	}
	return out
}

// officeIn takes a cell of one office; "" if it has none.
func (d *day) officeIn(x *row, c column) directory.OfficeCode {
	all := d.officesIn(x, c)
	if len(all) > 1 {
		d.fault(x.place, "one", written(headings[c]))
	}
	return append(all, "")[0]
}

func joined[T ~string](all []T) string {
	var out []string
	for _, s := range all {
		out = append(out, string(s))
	}
	return strings.Join(out, "; ")
}

func (r *reader) levelIn(x *row, c column) directory.LevelID {
	typed := x.take(c)
	if typed == "" {
		return ""
	}
	for _, l := range r.tables.Levels {
		names := string(l.ID) + "|" + l.Name.VI + "|" + l.Name.EN
		if spells(names, typed) || spells(names, "cấp "+typed) {
			return l.ID
		}
	}
	r.fault(x.place, "level", typed)
	return ""
}

func (r *reader) field(x *row, typed string) string {
	for _, f := range r.tables.Fields {
		if spells(f.ID+"|"+f.Name.VI, typed) {
			return f.ID
		}
	}
	r.fault(x.place, "field", typed)
	return ""
}

func (r *reader) procedure(x *row, typed string) string {
	code := input.Code(typed)
	if !slices.ContainsFunc(r.tables.Procedures, func(p directory.Procedure) bool { return p.Code == code }) {
		r.fault(x.place, "procedure", typed)
	}
	return code
}

var commaOrAnd = regexp.MustCompile(`\s*,\s*| và | and `)

// areasIn takes a cell of areas. Commas part only areas of one kind, as in "thôn 1, thôn 2". In "thôn 1, 2" the
// second would fit any house number 2, and in "thôn 1, xã Cam An" every address of the commune.
func (r *reader) areasIn(x *row) (out []string) {
	kind := func(area string) string { return append(normalize.Words(area), "")[0] }
	for _, typed := range x.list(colArea) {
		areas := slices.DeleteFunc(commaOrAnd.Split(typed, -1), func(s string) bool { return s == "" })
		unclear := func(s string) bool {
			return kind(s) != kind(areas[0]) || !strings.ContainsFunc(s, unicode.IsLetter) ||
				strings.Contains(s, " đến ")
		}
		if len(areas) == 0 || slices.ContainsFunc(areas, unclear) {
			r.fault(x.place, "area", typed)
		}
		out = append(out, areas...)
	}
	return out
}

// roleNames begin with the role itself.
var roleNames = [...]string{
	"desk|một cửa|cán bộ một cửa", "specialist|chuyên viên", "signatory|ký duyệt|người ký duyệt",
	"admin|quản trị|quản trị hệ thống",
}

func (r *reader) rolesIn(x *row) (out []directory.Role) {
	x.cells[colRoles] = strings.ReplaceAll(x.cells[colRoles], ",", ";")
	for _, typed := range x.list(colRoles) {
		if i := slices.IndexFunc(roleNames[:], func(s string) bool { return spells(s, typed) }); i >= 0 {
			out = append(out, directory.Role(written(roleNames[i])))
		} else {
			r.fault(x.place, "role", typed)
		}
	}
	return out
}
