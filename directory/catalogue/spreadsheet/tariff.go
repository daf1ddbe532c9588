package spreadsheet

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/tariff"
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

// tariffHead is within how many bytes a text shows the headings of tariffs.
const tariffHead = 64 << 10

// HasTariffs tells whether a file has the sheet of tariffs, by its name or by its headings. Of a text that is too
// large, the beginning tells.
func HasTariffs(b []byte) bool {
	if Workbook(b) {
		x, err := openXLSX(b, newTally(Upload(), len(b)))
		if err == nil && slices.ContainsFunc(x.tabs, func(t tab) bool { return t.name == catalogue.TariffSheet }) {
			return true
		}
		if err != nil || len(x.tabs) > 3 { // a catalogue is not read twice; a fresh workbook has up to three sheets
			return false
		}
	} else if catalogue.IsJSON(b) {
		return false
	}
	book, err := Read("", b, Upload())
	if err != nil {
		book, _ = Read("", b[:min(len(b), tariffHead)], Upload())
	}
	return slices.ContainsFunc(book.Sheets, catalogue.IsTariffs)
}

// ReadTariffs is [ReadTariffTable] for those who need not know what is left out.
func ReadTariffs(name string, b []byte) ([]byte, map[string]catalogue.Place, error) {
	file, t, err := ReadTariffTable(name, b)
	return file, t.Places, err
}

// ReadTariffTable turns a workbook of tariffs into the JSON file of their annex, and tells what became of each row.
func ReadTariffTable(name string, b []byte) (file []byte, t catalogue.TariffTable, _ error) {
	return ReadTariffsAsking(name, b, nil)
}

// ReadTariffsAsking is [ReadTariffTable] with answers out of [catalogue.TariffChoices].
func ReadTariffsAsking(name string, b []byte, m *catalogue.Meanings) (file []byte, t catalogue.TariffTable, _ error) {
	book, err := Read(name, b, Upload())
	if err != nil {
		return nil, t, err
	}
	filled := slices.DeleteFunc(book.Sheets, func(s catalogue.Sheet) bool { return len(s.Rows) == 0 })
	if len(filled) != 1 {
		return nil, t, fmt.Errorf("read %s: want the sheet %q alone; move the others, hidden ones too, to a "+
			"workbook of their own", name, catalogue.TariffSheet)
	}
	if t, err = catalogue.ReadTariffsAsking(filled[0], m); err != nil {
		return nil, t, fmt.Errorf("read %s: %w", name, err)
	}
	body, err := json.Marshal(t.Book)
	if err != nil {
		return nil, t, err
	}
	file, err = json.Marshal(directory.Annex{Name: tariff.Annex, Body: body})
	return file, t, err
}
