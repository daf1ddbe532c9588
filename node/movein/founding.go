package movein

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/fold"
	"motcua/node/internal/base/lazy"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/catalogue/codelist"
)

// ofFounding is the list of offices with which a province is founded. It needs only codes and names.
const ofFounding Kind = "founding"

var (
	committeeWords  = lazy.Regexp(`(?i)^(UBND|(Ủy|Uỷ|Uy) ban nh[aâ]n d[aâ]n) `)
	dashAndProvince = lazy.Regexp(`(?i) - (tỉnh|thành phố) `)
	// The others match folded names.
	unitName   = lazy.Regexp(`^(ubnd|uy ban nhan dan|xa|phuong|dac khu) `)
	centreName = lazy.Regexp(`^trung tam (pvhcc|(phuc vu )?hanh chinh cong)`)
	landName   = lazy.Regexp(`^(chi nhanh )?(van phong dang ky dat dai|vpdk)`)
)

// Founding reads a province's list of offices, which are open from a day on. Levels, parents and administrative units
// follow from codes and names. The province comes first, and parents before children. The offices count only if the
// report has no errors. The error is that of a file that cannot be opened.
func Founding(name string, file []byte, from directory.Date) ([]directory.Office, Report, error) {
	b := &Book{Kind: ofFounding}
	if err := b.Read(name, file); err != nil {
		return nil, b.Report, err
	}
	rows := b.mainRows()
	if len(rows) == 0 || !b.atMost(maxOffices, len(rows), name) {
		return nil, b.Report, nil
	}

	f := founding{valid: directory.Period{From: from}, places: map[string]string{}}
	if !slices.ContainsFunc(rows, f.takeProvince) {
		spot{&b.Report, name}.fail("", "movein.no_province")
		return nil, b.Report, nil
	}

	sorting.SortStableFunc(rows, func(x, y row) int { return cmp.Compare(x.code("office_code"), y.code("office_code")) })
	for _, r := range rows {
		if o, ok := f.officeOf(r); ok {
			f.add(r, o)
		}
	}
	return f.offices, b.Report, nil
}

// founding gathers the offices of a list.
type founding struct {
	valid    directory.Period
	prefix   directory.OfficeCode
	province codelist.Entry
	offices  []directory.Office
	places   map[string]string // where each office code and each unit was first read
}

func placeOf(r row) string { return committeeWords().ReplaceAllString(r.line("office_name"), "") }

// takeProvince tells whether a row is the province's own, and notes it.
func (f *founding) takeProvince(r row) (ok bool) {
	provinces, _ := codelist.Named(codelist.Provinces)
	f.prefix = directory.OfficeCode(r.code("office_code"))
	f.province, ok = provinces.Resolve(placeOf(r))
	return ok && !strings.Contains(string(f.prefix), ".")
}

// officeOf reads a row. It is false, with a warning, for one that is left out.
func (f *founding) officeOf(r row) (directory.Office, bool) {
	o := officeIn(r)
	o.Names[0].Text.VI = dashAndProvince().ReplaceAllStringFunc(o.Names[0].Text.VI, func(s string) string {
		return strings.ToLower(strings.TrimPrefix(s, " -"))
	})
	o.Level = "department"
	o.Parent = f.prefix
	name := fold.Fold(r.line("office_name"))
	number, belongs := strings.CutPrefix(string(o.Code), string(f.prefix)+".")

	switch {
	case o.Code == f.prefix:
		o.Parent = ""
		return committeeOf(o, "province", f.province), true
	case !belongs:
		r.warn("office_code", "movein.other_province", o.Code, f.prefix)
		return o, false
	case unitName().MatchString(name):
		commune, ok := f.communeOf(r)
		if !ok {
			r.warn("office_name", "movein.no_commune", r.line("office_name"))
			return o, false
		}
		return committeeOf(o, "commune", commune), true
	case landName().MatchString(name):
		o.Parent = f.above(o.Code)
	case strings.Contains(number, "."):
		r.warn("office_name", "movein.inner_unit", r.line("office_name"))
		return o, false
	case centreName().MatchString(name):
		o.Level = "province"
	}
	return o, true
}

// above returns the office with the longest code with which another begins.
func (f *founding) above(code directory.OfficeCode) (parent directory.OfficeCode) {
	for _, o := range f.offices {
		if strings.HasPrefix(string(code), string(o.Code)+".") {
			parent = o.Code
		}
	}
	return parent
}

// communeOf finds a commune of the province by the code of its unit, or else by its present name.
func (f *founding) communeOf(r row) (codelist.Entry, bool) {
	communes, _ := codelist.Named(codelist.Communes)
	for _, text := range []string{r.digits("unit", 5), placeOf(r), placeOf(r) + ", " + f.province.Name.VI} {
		e, ok := communes.Resolve(text)
		own, province, _ := strings.Cut(e.Name.VI, ", ")
		meant := e.Code == text || strings.Contains(codelist.BareName(placeOf(r)), codelist.BareName(own))
		if ok && meant && strings.EqualFold(province, f.province.Name.VI) {
			return e, true
		}
	}
	return codelist.Entry{}, false
}

// committeeOf makes an office the People's Committee of a unit, under its official name.
func committeeOf(o directory.Office, level directory.LevelID, unit codelist.Entry) directory.Office {
	place, _, _ := strings.Cut(unit.Name.VI, ", ")
	firstWord, rest, _ := strings.Cut(place, " ")
	o.Place.VI = strings.ToLower(firstWord) + " " + rest
	o.Place.EN, _, _ = strings.Cut(unit.Name.EN, ", ")

	o.Level = level
	o.Unit = unit.Code
	o.Names[0].Text = directory.Text{VI: "Ủy ban nhân dân " + o.Place.VI, EN: "People’s Committee of " + o.Place.EN}
	return o
}

func (f *founding) add(r row, o directory.Office) {
	if first := cmp.Or(f.places[string(o.Code)], f.places[o.Unit]); first != "" {
		r.fail("", "movein.twice", first)
		return
	}
	f.places[string(o.Code)] = r.place
	if o.Unit != "" {
		f.places[o.Unit] = r.place
	}

	opening := []command.OfficeChange{{Kind: directory.ActOpen, Office: o.Code, Opened: &o}}
	if err := validate(opening, f.valid.From); err != nil {
		r.fail("", "movein.invalid", err.Error())
	}

	o.Valid = f.valid
	o.Names[0].Valid = f.valid
	f.offices = append(f.offices, o)
}
