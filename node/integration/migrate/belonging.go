package migrate

import (
	"cmp"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
	"motcua/node/base/officematch"
)

// Province tells a [Book] which office reads it, and which others there are. It can be sent as JSON.
type Province officematch.Province

// Province is that of today.
func (m *Mover) Province() Province {
	p := officematch.Province{Own: m.Code, Day: m.Today()}
	if m.Offices != nil {
		p.Offices = m.Offices(p.Day)
	}
	return Province(p.WithFormer(m.Directory.Office))
}

// ReadFor makes a book of dossiers leave out the rows of other offices. Call it before [Book.Read]. Without it, titles
// and the names of sheets are not judged, and [Mover.Check] judges the office of a column or group row.
func (b *Book) ReadFor(p Province) { b.offices = officematch.NewChart(officematch.Province(p)) }

// sortRows says whose the dossiers of a sheet are, by row.
func (b *Book) sortRows(tables []*table, left *catalogue.Omissions) map[int]officematch.Verdict {
	if b.Kind != OfDossiers && b.Kind != OfList {
		return nil
	}
	opt := officematch.Options{Meanings: b.Meanings, Layout: string(b.Kind)}
	if b.offices != nil {
		return officematch.Sort(b.offices, tables, left, opt)
	}

	if b.Meanings != nil { // it would be asked about every office
		opt.Meanings = &catalogue.Meanings{Answers: b.Meanings.Answers}
	}
	return officematch.Sort(officematch.NewChart(officematch.Province{}), tables, left, opt)
}

// checkDoubted refuses a table in which an unexplained column may give rows to other offices.
func (b *Book) checkDoubted(t *table, verdicts map[int]officematch.Verdict, at spot) {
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
		r.find(catalogue.Error, "office", "movein.unexplained", i18n.Both("movein.whose", v.Text))
	case v.Text != "":
		r.find(catalogue.Error, "office", "movein.no_office", i18n.Both("movein.whose", v.Text))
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
func findOffice(c *officematch.Chart, at spot, column, typed string) directory.OfficeCode {
	code := c.Find(typed)
	if code == "" {
		at.fail(column, "movein.no_office", typed)
	}
	return code
}
