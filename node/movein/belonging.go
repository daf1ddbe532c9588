package movein

import (
	"cmp"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/internal/base/bilingual"
	"motcua/node/internal/catalogue/rowoffice"
)

// Province tells a [Book] which office reads it, and which others there are. It can be sent as JSON.
type Province rowoffice.Province

// Province is that of today.
func (m *Mover) Province() Province {
	p := rowoffice.Province{Own: m.Code, Day: m.Today()}
	if m.Offices != nil {
		p.Offices = m.Offices(p.Day)
	}
	return Province(p.WithFormer(m.Directory.Office))
}

// ReadFor makes a book of dossiers leave out the rows of other offices. Call it before [Book.Read]. Without it, titles
// and the names of sheets are not judged, and [Mover.Check] judges the office of a column or group row.
func (b *Book) ReadFor(p Province) { b.offices = rowoffice.NewChart(rowoffice.Province(p)) }

// sortRows says whose the dossiers of a sheet are, by row.
func (b *Book) sortRows(tables []*table, left *catalogue.Omissions) map[int]rowoffice.Verdict {
	if b.Kind != OfDossiers && b.Kind != OfList {
		return nil
	}
	opt := rowoffice.Options{Meanings: b.Meanings, Layout: string(b.Kind)}
	if b.offices != nil {
		return rowoffice.Sort(b.offices, tables, left, opt)
	}

	if b.Meanings != nil { // it would be asked about every office
		opt.Meanings = &catalogue.Meanings{Answers: b.Meanings.Answers}
	}
	return rowoffice.Sort(rowoffice.NewChart(rowoffice.Province{}), tables, left, opt)
}

// checkDoubted refuses a table in which an unexplained column may give rows to other offices.
func (b *Book) checkDoubted(t *table, verdicts map[int]rowoffice.Verdict, at spot) {
	if b.offices == nil && t.At("office") != nil {
		return
	}

	told := map[string]bool{"": true}
	for _, i := range t.Records {
		if heading := verdicts[i].Heading; !told[heading] {
			told[heading] = true
			at.fail("", "movein.doubtful_column", heading)
		}
	}
}

// isOurs counts a row of another office, and reports one that waits for an answer.
func (b *Book) isOurs(r row) bool {
	switch v := r.office; {
	case b.offices == nil:
		return true
	case v.Elsewhere:
		b.Elsewhere++
	case v.Text != "" && b.Kind == OfList:
		r.find(catalogue.Error, "office", "movein.unexplained", bilingual.Text("movein.whose", v.Text))
	case v.Text != "":
		r.find(catalogue.Error, "office", "movein.no_office", bilingual.Text("movein.whose", v.Text))
	}
	return r.office.IsOurs()
}

// officeOf is what [Mover.Check] is told of a row that the book has kept.
func (b *Book) officeOf(r row) string {
	if b.offices != nil {
		return string(b.offices.Own)
	}
	return cmp.Or(r.line("office"), r.office.Group)
}

// findOffice returns "" with a finding, unless a cell names exactly one office.
func findOffice(c *rowoffice.Chart, at spot, column, typed string) directory.OfficeCode {
	code := c.Find(typed)
	if code == "" {
		at.fail(column, "movein.no_office", typed)
	}
	return code
}
