package movein

import (
	"slices"

	"motcua/directory/catalogue"
)

// months is the greatest number that can be a day or a month.
const months = 12

// dateColumns are the ids of the columns that hold dates.
var dateColumns = []string{"accepted", "due", "since", "at"}

// looksSwapped tells whether a spreadsheet with American settings has opened the table. It takes 05/01/2027 for the
// 1st of May, and leaves 16/11/2026 a text. So no date cell has a day after the 12th, and every text has.
func (h header) looksSwapped(s catalogue.Sheet) bool {
	swapped, texts := false, false
	for i := h.row + 1; i < len(s.Rows); i++ {
		for j, cell := range s.Rows[i][:min(len(s.Rows[i]), len(h.ids))] {
			if !slices.Contains(dateColumns, h.ids[j]) {
				continue
			}
			if d, dated := s.Dates[catalogue.Cell{Row: i, Column: j}]; dated {
				t := d.Date.Time()
				if t.Day() > months {
					return false
				}
				swapped = swapped || t.Day() != int(t.Month())
			} else if t, ok := parseMoment(cell); ok {
				if t.Day() <= months {
					return false
				}
				texts = true
			}
		}
	}
	return swapped && texts
}
