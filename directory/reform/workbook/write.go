package workbook

import (
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/reform"
)

// spareRows are empty rows of text cells: in any other cell a spreadsheet drops the 0 of a telephone number.
const spareRows = 200

// Write returns a workbook with some plans, and below them the open offices that they leave alone, to be filled in.
// The lines of a guide stand among the notes.
func Write(plans []reform.Plan, t catalogue.Tables, guide []string) ([]byte, error) {
	w := writer{tables: t, named: map[directory.OfficeCode]bool{}}
	for _, p := range plans {
		w.plan(p)
	}
	w.on = t.On.AddDays(1)
	for _, o := range t.Offices {
		if o.Valid.Contains(t.On) && !w.named[o.Code] {
			w.rows = append(w.rows, cells{colOffice: w.offices(o.Code)})
		}
	}
	var rows [][]any
	for i, x := range append(w.rows, make([]cells, spareRows)...) {
		if i < len(guide) {
			x[colNote] = guide[i]
		}
		rows = append(rows, nil)
		for _, s := range x {
			rows[i] = append(rows[i], s)
		}
	}
	heads, widths := make([]string, columns), make([]float64, columns)
	wide := [columns]float64{colDecision: 30, colOffice: 54, colTo: 54, colName: 42, colPlace: 26, colParent: 40,
		colAddress: 36, colNameEN: 46, colPlaceEN: 26, colNote: 140}
	for c := range columns {
		heads[c], widths[c] = written(headings[c]), max(wide[c], 14)
	}
	return spreadsheet.Table("Phương án sắp xếp", heads, widths, rows)
}

type cells [columns]string

type writer struct {
	tables catalogue.Tables
	on     directory.Date
	rows   []cells
	named  map[directory.OfficeCode]bool
}

func (w *writer) add(act, decision string, x cells) {
	x[colDay], x[colDecision], x[colAct] = w.on.Time().Format("02/01/2006"), decision, written(act)
	w.rows = append(w.rows, x)
}

// offices names them as on the eve, one a line.
func (w *writer) offices(codes ...directory.OfficeCode) string {
	var out []string
	for _, code := range codes {
		name := string(code)
		if i := slices.IndexFunc(w.tables.Offices, func(o directory.Office) bool { return o.Code == code }); i >= 0 {
			name = strings.ReplaceAll(catalogue.OfficeCell(w.tables.Offices[i], w.on.AddDays(-1)), ";", "")
		}
		out = append(out, name)
	}
	return strings.Join(out, "\n")
}

func (w *writer) plan(p reform.Plan) {
	w.on = p.On
	for _, l := range p.Levels {
		if l.Closes {
			w.add(actCloseLevel, l.Decision, cells{colLevel: string(l.ID), colTo: string(l.To)})
			continue
		}
		w.add(actOpenLevel, l.Decision, cells{
			colLevel: string(l.ID), colName: l.Name.VI, colNameEN: l.Name.EN, colRank: strconv.Itoa(int(l.Rank)),
		})
	}
	for _, c := range p.Offices {
		w.change(c)
	}
	for _, s := range p.Shares {
		w.add(actShare, "", cells{
			colOffice: w.offices(s.Office), colLevel: string(s.Level), colTo: w.offices(s.To),
			colField: s.Field, colProcedure: s.Procedure, colArea: s.Area,
		})
	}
	for _, x := range p.Postings {
		if x.To == "" {
			w.add(actLeave, "", cells{colLogin: x.Login})
		} else {
			w.add(actPost, "", cells{colLogin: x.Login, colTo: w.offices(x.To), colRoles: joined(x.Roles)})
		}
	}
}

func (w *writer) change(c reform.Change) {
	w.named[c.Office] = true
	x := cells{
		colName: c.Name.VI, colNameEN: c.Name.EN, colPlace: c.Place.VI, colPlaceEN: c.Place.EN,
		colAddress: c.Contact.Address.VI, colAddressEN: c.Contact.Address.EN, colPhone: c.Contact.Phone,
		colParent: w.offices(c.Parent), colLevel: string(c.Level), colUnit: c.Unit,
	}
	if c.Opens {
		x[colOffice] = string(c.Office)
		w.add(actOpen, c.Decision, x)
	} else if x != (cells{}) {
		x[colOffice] = w.offices(c.Office)
		w.add(actChange, c.Decision, x)
	}
	x = cells{colOffice: w.offices(c.Office), colTo: w.offices(c.To...)}
	switch {
	case c.Closes:
		w.add([]string{actClose, actMerge, actSplit}[min(len(c.To), 2)], c.Decision, x)
	case len(c.To) > 0:
		x[colTo] = x[colOffice] + "\n" + x[colTo]
		w.add(actSplit, c.Decision, x)
	}
}
