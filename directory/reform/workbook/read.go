package workbook

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/directory/reform"
)

// MaxFile bounds a file, in bytes.
const MaxFile = 8 << 20

// Read returns the plans of a file, one a day. A file that can be opened and has mistakes fails with [Faults].
func Read(name string, b []byte, t catalogue.Tables) ([]reform.Plan, error) {
	if len(b) > MaxFile {
		return nil, Faults{{catalogue.Place{File: name}, "rows", strconv.Itoa(maxRows)}}
	}
	book, err := spreadsheet.Read(name, b, spreadsheet.Upload())
	if err != nil {
		return nil, err
	}
	return ReadBook(name, book, t)
}

// reader knows the offices as they are on the eve of the day that it reads.
type reader struct {
	tables  catalogue.Tables
	offices map[directory.OfficeCode]directory.Office
	named   map[string][]directory.OfficeCode
	faults  Faults
}

// ReadBook is Read for the cells of a workbook.
func ReadBook(name string, book catalogue.Book, t catalogue.Tables) (out []reform.Plan, _ error) {
	r := &reader{t, map[directory.OfficeCode]directory.Office{}, map[string][]directory.OfficeCode{}, nil}
	for _, o := range t.Offices {
		r.knowOffice(o)
	}
	days := map[directory.Date][]*row{}
	for _, s := range book.Sheets {
		for _, x := range r.rows(name, s) {
			typed := x.take(colDay)
			if on, ok := input.Date(typed); ok {
				days[directory.Date(on)] = append(days[directory.Date(on)], x)
			} else {
				r.fault(x.place, "day", typed)
			}
		}
	}
	for _, on := range slices.Sorted(maps.Keys(days)) {
		d := &day{reader: r, On: on, changes: map[directory.OfficeCode]*change{}}
		out = append(out, d.read(days[on]))
	}
	if len(out)+len(r.faults) == 0 {
		r.fault(catalogue.Place{File: name}, "empty", written(headings[colAct]))
	}
	if len(r.faults) == 0 {
		return out, nil
	}
	slices.SortStableFunc(r.faults, func(a, b Fault) int {
		return cmp.Or(cmp.Compare(a.Place.Sheet, b.Place.Sheet), cmp.Compare(a.Place.Row, b.Place.Row))
	})
	return nil, r.faults
}

// day gathers the rows of one day into its plan.
type day struct {
	*reader
	reform.Plan
	changes map[directory.OfficeCode]*change
}

// change is what the rows so far say of an office.
type change struct {
	reform.Change
	place  catalogue.Place // of the last of them
	stays  bool            // it is among its own successors
	merges directory.OfficeCode
}

// read goes act by act, so that a row may name what a later row opens.
func (d *day) read(rows []*row) reform.Plan {
	d.knowComing(rows)
	for _, act := range []struct {
		words string
		read  func(*row)
		needs []column
	}{
		{actOpenLevel, d.openLevel, []column{colDecision, colLevel, colName, colRank}},
		{actOpen, d.open, []column{colDecision, colOffice, colName, colLevel, colParent}},
		{actCloseLevel, d.closeLevel, []column{colDecision, colLevel}},
		{actMerge, d.merge, []column{colDecision, colOffice, colTo}},
		{actSplit, d.split, []column{colDecision, colOffice, colTo}},
		{actClose, d.split, []column{colDecision, colOffice}},
		{actChange, d.alter, []column{colDecision, colOffice}},
		{actShare, d.share, []column{colTo}},
		{actPost, d.post, []column{colLogin, colTo}},
		{actLeave, d.leave, []column{colLogin}},
	} {
		rows = slices.DeleteFunc(rows, func(x *row) bool {
			mine := spells(act.words, x.cells[colAct])
			if mine && d.has(x, act.needs...) {
				act.read(x)
				d.checkUsed(x)
			}
			return mine
		})
	}
	for _, x := range rows {
		d.fault(x.place, "act", x.take(colAct))
	}
	return d.finish()
}

// knowComing makes the offices findable that the rows open.
func (d *day) knowComing(rows []*row) {
	for _, x := range rows {
		code := directory.OfficeCode(input.Code(x.cells[colOffice]))
		if spells(actOpen, x.cells[colAct]) && code.Validate() == nil {
			d.knowOffice(directory.Office{Code: code, Valid: directory.Period{From: d.On}})
			d.know(code, x.cells[colName], x.cells[colPlace])
		}
	}
}

func (r *reader) has(x *row, needs ...column) bool {
	all := true
	for _, c := range needs {
		if normalize.Fold(x.cells[c]) == "" {
			r.fault(x.place, "missing", written(headings[c]))
			all = false
		}
	}
	return all
}

func (r *reader) checkUsed(x *row) {
	for c := colOffice; c < columns; c++ {
		if x.cells[c] != "" {
			r.fault(x.place, "unused", written(headings[c]))
		}
	}
}

func (x *row) decision() string { return strings.Join(strings.Fields(x.cells[colDecision]), " ") }

func (x *row) text(vi, en column) directory.Text {
	return directory.Text{VI: x.take(vi), EN: x.take(en)}
}

// of returns the change of an office, and adds the row's decision to it.
func (d *day) of(code directory.OfficeCode, x *row) *change {
	c := cmp.Or(d.changes[code], &change{Office: code, Decision: x.decision()})
	if len(c.Decision) <= maxText && !strings.Contains("; "+c.Decision+";", "; "+x.decision()+";") {
		c.Decision += "; " + x.decision()
	}
	if c.place = x.place; code != "" {
		d.changes[code] = c
	}
	return c
}

// agree sets a value, and tells whether no other row has given another.
func agree[T comparable](to *T, v T) bool {
	var zero T
	*to = cmp.Or(*to, v)
	return v == zero || *to == v
}

// describe gives some offices the name, parent and contact of a row. It is false if the row has none.
func (d *day) describe(x *row, codes ...directory.OfficeCode) bool {
	if x.cells[colPlace]+x.cells[colNameEN]+x.cells[colPlaceEN] != "" {
		d.has(x, colName)
	}
	before := x.cells
	name, place, parent := x.text(colName, colNameEN), x.text(colPlace, colPlaceEN), d.officeIn(x, colParent)
	address, phone := x.text(colAddress, colAddressEN), input.Plain(x.take(colPhone))
	if x.cells == before {
		return false
	}
	if name.VI != "" && len(codes) > 1 {
		d.fault(x.place, "one", written(headings[colOffice]))
	}
	place.VI = cmp.Or(place.VI, PlaceIn(name.VI))
	for _, code := range codes {
		c := d.of(code, x)
		if !agree(&c.Name, name) || !agree(&c.Place, place) || !agree(&c.Parent, parent) ||
			!agree(&c.Contact.Address, address) || !agree(&c.Contact.Phone, phone) {
			d.fault(x.place, "twice", string(code))
		}
	}
	return true
}

func (d *day) open(x *row) {
	typed := x.take(colOffice)
	c := d.of(directory.OfficeCode(input.Code(typed)), x)
	if c.Office.Validate() != nil || c.Opens {
		d.fault(x.place, "code", typed)
	}
	c.Opens, c.Level, c.Unit = true, d.levelIn(x, colLevel), input.Code(x.take(colUnit))
	d.describe(x, c.Office)
	o := d.offices[c.Office]
	o.Level = c.Level
	d.offices[c.Office] = o
}

func (d *day) alter(x *row) {
	if !d.describe(x, d.officesIn(x, colOffice)...) {
		d.has(x, colName)
	}
}

// merge closes offices in favour of one, which gets what else the row says.
func (d *day) merge(x *row) {
	into := d.officeIn(x, colTo)
	d.describe(x, into)
	for _, code := range d.officesIn(x, colOffice) {
		if code != into && into != "" && !agree(&d.give(x, code, into).merges, into) {
			d.fault(x.place, "merged_twice", string(code))
		}
	}
}

func (d *day) split(x *row) {
	to := d.officesIn(x, colTo)
	for _, code := range d.officesIn(x, colOffice) {
		d.give(x, code, to...)
	}
}

func (d *day) give(x *row, code directory.OfficeCode, to ...directory.OfficeCode) *change {
	c := d.of(code, x)
	for _, heir := range to {
		if c.stays = c.stays || heir == code; heir != code && !slices.Contains(c.To, heir) {
			c.To = append(c.To, heir)
		}
	}
	c.Closes = !c.stays
	return c
}

func (d *day) openLevel(x *row) {
	id, typed := directory.LevelID(input.Plain(x.take(colLevel))), x.take(colRank)
	rank, err := strconv.ParseUint(input.Plain(typed), 10, 8)
	if err != nil || rank == 0 {
		d.fault(x.place, "rank", typed)
	}
	l := reform.LevelChange{ID: id, Decision: x.decision(), Name: x.text(colName, colNameEN), Rank: uint8(rank)}
	d.Levels = append(d.Levels, l)
	d.tables.Levels = append(slices.Clip(d.tables.Levels), directory.Level{ID: id, Name: l.Name})
}

// closeLevel closes a level with all its offices.
func (d *day) closeLevel(x *row) {
	l := reform.LevelChange{ID: d.levelIn(x, colLevel), Decision: x.decision(), Closes: true, To: d.levelIn(x, colTo)}
	d.Levels = append(d.Levels, l)
	for _, o := range d.onTheEve() {
		if o.Level == l.ID {
			d.give(x, o.Code)
		}
	}
}

func (d *day) share(x *row) {
	if x.cells[colField]+x.cells[colProcedure]+x.cells[colArea] == "" {
		d.has(x, colArea)
	}
	s := reform.Share{Office: d.officeIn(x, colOffice), Level: d.levelIn(x, colLevel), To: d.officeIn(x, colTo)}
	if s.Office != "" && s.Level != "" || !d.closes(s.Office) && !d.Level(s.Level).Closes {
		d.fault(x.place, "share", cmp.Or(string(s.Office), string(s.Level)))
	}
	d.checkOpen(x.place, s.To)
	if typed := x.take(colField); typed != "" {
		s.Field = d.field(x, typed)
	}
	if typed := x.take(colProcedure); typed != "" {
		s.Procedure = d.procedure(x, typed)
	}
	areas := d.areasIn(x)
	if len(areas) == 0 {
		areas = []string{""}
	}
	for _, s.Area = range areas {
		d.Shares = append(d.Shares, s)
	}
}

func (d *day) post(x *row) {
	d.addPostings(x, reform.Posting{To: d.officeIn(x, colTo), Roles: d.rolesIn(x)})
}

func (d *day) leave(x *row) { d.addPostings(x, reform.Posting{}) }

func (d *day) addPostings(x *row, p reform.Posting) {
	d.checkOpen(x.place, p.To)
	d.officesIn(x, colOffice) // where the person is today only helps the reader
	x.cells[colLogin] = strings.ReplaceAll(x.cells[colLogin], ",", ";")
	for _, typed := range x.list(colLogin) {
		p.Login = directory.NormalLogin(typed)
		if slices.ContainsFunc(d.Postings, func(o reform.Posting) bool { return o.Login == p.Login }) {
			d.fault(x.place, "twice", typed)
		}
		d.Postings = append(d.Postings, p)
	}
}
