package sheet

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/tariff"
)

// spareTariffs are empty rows of text cells: in any other cell a spreadsheet takes 2.000720 for a number.
const spareTariffs = 300

// WriteTariffs writes the body of the annex of tariffs as a workbook.
func WriteTariffs(body []byte) ([]byte, error) {
	b, err := tariff.Parse(body)
	if err != nil {
		return nil, err
	}
	all := catalogue.TariffRows(b)
	var rows [][]any
	for _, texts := range append(all[1:], make([][]string, spareTariffs)...) {
		row := slices.Repeat([]any{""}, len(all[0]))
		for i, s := range texts {
			row[i] = s
		}
		rows = append(rows, row)
	}
	widths := []float64{30, 24, 20, 12, 12, 36, 12, 18, 9, 12, 12, 36, 12, 30, 14}
	return Table(catalogue.TariffSheet, all[0], widths, rows)
}

// HasTariffs tells whether a file has the sheet of tariffs. Of an .xlsx it reads only the names of the sheets. Any
// other table is known by its headings.
func HasTariffs(b []byte) bool {
	if Workbook(b) {
		x, err := openXLSX(b, newTally(Upload(), len(b)))
		return err == nil && slices.ContainsFunc(x.tabs, func(t tab) bool { return t.name == catalogue.TariffSheet })
	}
	if catalogue.IsJSON(b) {
		return false
	}
	book, _ := Read("", b, Upload())
	return slices.ContainsFunc(book.Sheets, catalogue.IsTariffs)
}

// ReadTariffs turns a workbook of tariffs into the JSON file of their annex, and tells the row of each path in it.
func ReadTariffs(name string, b []byte) ([]byte, map[string]catalogue.Place, error) {
	book, err := Read(name, b, Upload())
	if err != nil {
		return nil, nil, err
	}
	filled := slices.DeleteFunc(book.Sheets, func(s catalogue.Sheet) bool { return len(s.Rows) == 0 })
	if len(filled) != 1 {
		return nil, nil, fmt.Errorf("read %s: want the sheet %q alone; move the others, hidden ones too, to a "+
			"workbook of their own", name, catalogue.TariffSheet)
	}
	tariffs, places, err := catalogue.ReadTariffs(filled[0])
	if err != nil {
		return nil, nil, fmt.Errorf("read %s: %w", name, err)
	}
	body, err := json.Marshal(tariffs)
	if err != nil {
		return nil, nil, err
	}
	file, err := json.Marshal(directory.Annex{Name: tariff.Annex, Body: body})
	return file, places, err
}
