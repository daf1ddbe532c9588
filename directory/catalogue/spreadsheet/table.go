package spreadsheet

import (
	"time"

	"github.com/xuri/excelize/v2"

	"motcua/directory"
)

// Table writes a workbook of one sheet: headings, and rows of texts, numbers and times, with which a spreadsheet can
// compute. A text that begins like a formula stays a text.
func Table(name string, headings []string, widths []float64, rows [][]any) ([]byte, error) {
	return writeFile("table", func(f *excelize.File) error { return table(f, name, headings, widths, rows) })
}

// fitPageWidth prints all columns on one A4 page, sideways.
func fitPageWidth(f *excelize.File, name string) error {
	const a4 = 9
	if err := f.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: new(true)}); err != nil {
		return err
	}
	return f.SetPageLayout(name, &excelize.PageLayoutOptions{
		Size: new(a4), Orientation: new("landscape"), FitToWidth: new(1), FitToHeight: new(0),
	})
}

func table(f *excelize.File, name string, headings []string, widths []float64, rows [][]any) error {
	w := &writer{f: f}
	if err := w.styles(); err != nil {
		return err
	}
	grouped, err := f.NewStyle(&excelize.Style{NumFmt: 3}) // #,##0 as the reader's country writes it
	if err != nil {
		return err
	}
	dated, err := f.NewStyle(&excelize.Style{CustomNumFmt: new("dd/mm/yyyy hh:mm")})
	if err != nil {
		return err
	}
	if err := f.SetSheetName("Sheet1", name); err != nil {
		return err
	}
	if err := fitPageWidth(f, name); err != nil {
		return err
	}
	out, err := f.NewStreamWriter(name)
	if err != nil {
		return err
	}
	for i, width := range widths {
		if err := out.SetColWidth(i+1, i+1, width); err != nil {
			return err
		}
	}
	frozen := &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}
	if err := out.SetPanes(frozen); err != nil {
		return err
	}
	head := make([]any, len(headings))
	for i, h := range headings {
		head[i] = excelize.Cell{StyleID: w.head, Value: writable(h)}
	}
	for i, row := range append([][]any{head}, rows...) {
		cells := make([]any, len(row))
		for j, v := range row {
			switch v := v.(type) {
			case string:
				cells[j] = excelize.Cell{StyleID: w.wrap, Value: writable(v)}
			case int64:
				cells[j] = excelize.Cell{StyleID: grouped, Value: v}
			case time.Time:
				if !v.IsZero() {
					cells[j] = excelize.Cell{StyleID: dated, Value: v.In(directory.Zone)}
				}
			default: // a heading or a fraction
				cells[j] = v
			}
		}
		at, err := excelize.CoordinatesToCellName(1, i+1)
		if err == nil {
			err = out.SetRow(at, cells)
		}
		if err != nil {
			return err
		}
	}
	return out.Flush()
}
