package spreadsheet

import (
	"cmp"

	"github.com/xuri/excelize/v2"

	"motcua/directory/catalogue"
)

// Blank writes sheets to be filled in. The first row of each has its headings. Their columns hold text, so that a
// number keeps its leading zeros.
func Blank(sheets ...catalogue.Sheet) ([]byte, error) {
	w := &writer{f: excelize.NewFile()}
	defer w.f.Close()
	err := cmp.Or(w.styles(), w.f.SetSheetName("Sheet1", sheets[0].Name))
	for _, s := range sheets {
		err = cmp.Or(err, w.blank(s))
	}
	if err != nil {
		return nil, err
	}
	out, err := w.f.WriteToBuffer()
	if err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

func (w *writer) blank(s catalogue.Sheet) error {
	f, columns := w.f, len(s.Rows[0])
	_, err := f.NewSheet(s.Name)
	last, errName := excelize.ColumnNumberToName(columns)
	err = cmp.Or(err, errName, f.SetColStyle(s.Name, "A:"+last, w.wrap),
		f.SetColWidth(s.Name, "A", last, float64(max(28, 150/columns))),
		f.SetPanes(s.Name, &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}))
	for i, row := range s.Rows {
		at, errAt := excelize.CoordinatesToCellName(1, i+1)
		err = cmp.Or(err, errAt, f.SetSheetRow(s.Name, at, &row))
	}
	return cmp.Or(err, f.SetCellStyle(s.Name, "A1", last+"1", w.head))
}
