package migrate

import (
	"cmp"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/command"
	"motcua/directory/normalize"
	"motcua/node/base/codelist"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
)

// ofFounding is the list of offices with which a province is founded. It needs only codes and names.
const ofFounding Kind = "founding"

// Founded is what was understood of a province's list of offices. It counts only if the report has no errors.
type Founded struct {
	// Open are the offices to be made. The province comes first, and parents before children.
	Open []directory.Office
	// Closed are not made. Their level is "" where their name gives none.
	Closed []directory.Office
	Report Report
}

// Founding is [FoundingAsking] without answers. It returns the open offices.
func Founding(name string, file []byte, from directory.Date) ([]directory.Office, Report, error) {
	found, err := FoundingAsking(name, file, from, nil)
	return found.Open, found.Report, err
}

// FoundingAsking reads a province's list of offices, which are open from a day on. Level and status follow from names,
// columns and group rows. Where these give no level or disagree, the report has an error, and m a question: see
// [FoundingChoices]. The error is that of a file that cannot be opened.
func FoundingAsking(name string, file []byte, from directory.Date, m *catalogue.Meanings) (Founded, error) {
	b := &Book{Kind: ofFounding, Meanings: cmp.Or(m, new(catalogue.Meanings))}
	if err := b.Read(name, file); err != nil {
		return Founded{Report: b.Report}, err
	}
	rows := b.mainRows()
	if len(rows) == 0 || !b.atMost(maxOffices, len(rows), name) {
		return Founded{Report: b.Report}, nil
	}

	f := founding{
		valid: directory.Period{From: from}, meanings: b.Meanings,
		places: map[string]string{}, reported: map[string]bool{},
	}
	f.findProvince(rows)
	sorting.SortStableFunc(rows, func(x, y row) int { return cmp.Compare(x.code("office_code"), y.code("office_code")) })
	if f.prefix != "" {
		f.readAll(rows)
	}
	if f.places[string(f.prefix)] == "" && b.Errors() == 0 {
		spot{&b.Report, name}.fail("", "movein.no_province")
	}
	return Founded{f.offices, f.closed, b.Report}, nil
}

// founding gathers the offices of a list.
type founding struct {
	valid    directory.Period
	meanings *catalogue.Meanings

	prefix        directory.OfficeCode
	province      codelist.Entry
	communeSuffix string // with which the code list ends the names of its communes

	offices, closed []directory.Office
	places          map[string]string // where each office code and each unit was first read
	reported        map[string]bool   // the words and rows that a finding asks about
}

// findProvince notes the province's own row. Of several, as after a merger, it takes that with most open offices.
func (f *founding) findProvince(rows []row) {
	sizes := map[string]int{}
	for _, r := range rows {
		if statusOfWords(r.line("status")) != isClosed {
			prefix, _, _ := strings.Cut(r.code("office_code"), ".")
			sizes[prefix]++
		}
	}

	for _, r := range rows {
		code := r.code("office_code")
		if sizes[code] <= sizes[string(f.prefix)] {
			continue
		}
		for place := range strings.SplitSeq(placeOf(r.line("office_name")), " - ") {
			if e, ok := provinceNamed(place); ok {
				f.prefix = directory.OfficeCode(code)
				f.province = e
			}
		}
	}

	for _, r := range rows {
		if f.prefix == "" && sizes[r.code("office_code")] > 1 {
			message := i18n.Both("movein.founding.which_province", r.line("office_name"))
			r.find(catalogue.Error, "office_name", "no_province", message)
		}
	}

	provinces, _ := codelist.Named(codelist.Provinces)
	official, _ := provinces.ByCode(f.province.Code)
	f.communeSuffix = ", " + placeName(official).VI
}

// candidate is the row of an office that is open.
type candidate struct {
	row
	naming
	office directory.Office
	answer string // about its level
}

func (f *founding) readAll(rows []row) {
	var open []candidate
	committees := map[string]bool{} // by the code of the commune
	for _, r := range rows {
		c, ok := f.candidateOf(r)
		if !ok {
			continue
		}
		open = append(open, c)
		if c.commune.Code != "" && (c.bare || c.level == atCommune) {
			committees[c.commune.Code] = true
		}
	}

	namesakes := map[string][]row{}
	for _, c := range open {
		if c.local && c.answer == "" && committees[c.commune.Code] {
			c.warn("office_name", "movein.inner_unit", c.line("office_name"))
		} else if o, ok := f.officeOf(c); ok {
			f.add(c.row, o)
			f.checkNamesakes(namesakes, c.row, o)
		}
	}
}

// candidateOf reads a row. It is false for one that is closed, left out or asked about.
func (f *founding) candidateOf(r row) (candidate, bool) {
	c := candidate{row: r, office: officeIn(r), answer: f.answerFor(r, "level")}
	o := &c.office
	o.Names[0].Text.VI = f.tidyName(o.Names[0].Text.VI)
	number, belongs := strings.CutPrefix(string(o.Code), string(f.prefix)+".")
	name := normalize.Fold(r.line("office_name"))
	if belongs {
		c.naming = f.namingOf(r)
	}
	mayBeNested := c.answer != "" || c.level == atCommune || c.bare || landName().MatchString(name)

	switch {
	case o.Code == f.prefix:
	case !belongs:
		r.warn("office_code", "movein.other_province", o.Code, f.prefix)
		return c, false
	case c.answer == isOmitted:
		r.warn("", "movein.founding.omitted", r.line("office_name"))
		return c, false
	case strings.Contains(number, ".") && !mayBeNested:
		r.warn("office_name", "movein.inner_unit", r.line("office_name"))
		return c, false
	}

	status := f.statusOf(r)
	if status == isClosed {
		o.Level = directory.LevelID(c.level)
		f.closed = append(f.closed, *o)
	}
	return c, status == isOpen
}

// officeOf gives an office its level, parent and unit. It is false, with a finding, for one that is not made.
func (f *founding) officeOf(c candidate) (directory.Office, bool) {
	o, level := c.office, c.answer
	switch {
	case o.Code == f.prefix:
		o.Level = atProvince
		return committeeOf(o, f.province), true
	case level == "" && c.level == atCommune && c.commune.Code == "":
		c.warn("office_name", "movein.no_commune", c.line("office_name"))
		return o, false
	case level == "":
		level = f.levelOf(c.row, c.naming)
	}

	o.Level = directory.LevelID(level)
	switch {
	case level == "":
	case level == isOmitted:
		c.warn("", "movein.founding.omitted", c.line("office_name"))
	case level != atCommune:
		o.Parent = f.above(o.Code)
		return o, true
	case c.commune.Code == "":
		f.askAbout(c.row, "level", "movein.founding.which_commune")
	default:
		o.Parent = f.prefix
		return committeeOf(o, c.commune), true
	}
	return o, false
}

// checkNamesakes asks which of two departments of one name is open, for procedures find theirs by the name.
func (f *founding) checkNamesakes(seen map[string][]row, r row, o directory.Office) {
	if o.Unit != "" || o.Parent != f.prefix {
		return
	}

	name, _ := cutProvince(o.Names[0].Text.VI, f.province.Code)
	name = normalize.Fold(name)
	seen[name] = append(seen[name], r)
	if len(seen[name]) < 2 {
		return
	}

	for _, r := range []row{seen[name][0], r} {
		if f.answerFor(r, "status") == "" && !f.reported[r.place] {
			f.reported[r.place] = true
			f.askAbout(r, "status", "movein.founding.namesake")
		}
	}
}

// above returns the office with the longest code with which another begins.
func (f *founding) above(code directory.OfficeCode) directory.OfficeCode {
	parent := f.prefix
	for _, o := range f.offices {
		if strings.HasPrefix(string(code), string(o.Code)+".") {
			parent = o.Code
		}
	}
	return parent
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
