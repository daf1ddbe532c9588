package refresh

import (
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
)

var codeForm = lazy.Regexp(`^[0-9]\.[0-9]{6}(\.[0-9A-Z]{1,8})*$`)

var codeHeadings = []string{"code", "ma", "ma so", "ma tthc", "ma so tthc", "ma thu tuc", "ma thu tuc hanh chinh"}

const codeColumn, fillerColumn = "code", "filler"

func columnOf(heading string) string {
	switch {
	case heading == fillerColumn:
		return fillerColumn
	case slices.Contains(codeHeadings, normalize.Fold(heading)):
		return codeColumn
	}
	return ""
}

// withFiller adds an empty column, because [catalogue.Find] knows a table only by two headings.
func withFiller(s catalogue.Sheet) catalogue.Sheet {
	s.Rows = slices.Clone(s.Rows)
	for i, row := range s.Rows {
		if slices.ContainsFunc(row, func(cell string) bool { return columnOf(cell) == codeColumn }) {
			s.Rows[i] = append(slices.Clip(row), fillerColumn)
		}
	}
	return s
}

// EndedCodes reads a table of procedures that have ended. If it returns findings, the codes must not be used.
func EndedCodes(file string, book catalogue.Book) (codes []string, wrong []catalogue.Finding) {
	layout := catalogue.Layout[string]{Column: columnOf, Required: []string{codeColumn}}
	refuse := func(sheet string, row int, words func(i18n.Lang) string) {
		f := Note("", words)
		f.Place = catalogue.Place{File: file, Sheet: sheet, Row: row}
		wrong = append(wrong, f)
	}

	for _, s := range book.Sheets {
		tables, left := catalogue.Find(withFiller(s), layout)
		for _, t := range tables {
			for _, row := range t.Records {
				code := t.Value(row, codeColumn)
				codes = append(codes, code)
				if !codeForm().MatchString(code) {
					refuse(s.Name, row+1, func(l i18n.Lang) string { return l.T("refresh.no_code", shorten(code)) })
				}
			}
		}

		for _, row := range left.Rows(catalogue.RemarkRow) {
			if strings.Trim(s.Rows[row][0], " 0123456789") == "" { // it is no section's name
				line := shorten(strings.Join(s.Rows[row], " "))
				refuse(s.Name, row+1, func(l i18n.Lang) string { return l.T("refresh.no_code", line) })
			}
		}

		hasCode := func(row int) bool { return slices.ContainsFunc(s.Rows[row], codeForm().MatchString) }
		for _, o := range left {
			if slices.ContainsFunc(o.Rows, hasCode) {
				refuse("", 0, func(l i18n.Lang) string { return o.Words().In(string(l)) })
			}
		}
	}

	if len(codes) == 0 {
		refuse("", 0, func(l i18n.Lang) string { return l.T("refresh.no_codes") })
	}
	return codes, wrong
}
