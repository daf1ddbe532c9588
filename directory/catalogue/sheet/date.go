package sheet

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// serial is how a workbook keeps a day: as a number of days. Those from 1954 on are looked at, smaller numbers are
// numbers.
var serial = regexp.MustCompile(`^[2-9]\d{4}(\.\d+)?$`)

// from1904 is how many days later a workbook begins to count that was made by an old Excel for Mac.
const from1904 = 1462

// dates finds the cells of a sheet that are days by their form.
func dates(f *excelize.File, s catalogue.Sheet) (map[catalogue.Cell]catalogue.DateCell, error) {
	out, forms := map[catalogue.Cell]catalogue.DateCell{}, map[int]string{}
	for i, cells := range s.Rows {
		for j, v := range cells {
			if !serial.MatchString(v) {
				continue
			}
			at, err := excelize.CoordinatesToCellName(j+1, i+1)
			if err != nil {
				return nil, err
			}
			if kind, err := f.GetCellType(s.Name, at); err != nil || kind == excelize.CellTypeSharedString ||
				kind == excelize.CellTypeInlineString {
				continue
			}
			style, err := f.GetCellStyle(s.Name, at)
			if err != nil {
				return nil, err
			}
			form, known := forms[style]
			if !known {
				form = dateForm(f, style)
				forms[style] = form
			}
			if form == "" {
				continue
			}
			days, _ := strconv.ParseFloat(v, 64)
			day := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC).AddDate(0, 0, int(math.Floor(days))+s.Epoch)
			out[catalogue.Cell{Row: i, Column: j}] = catalogue.DateCell{
				Date: directory.Date(day.Format(time.DateOnly)), Typed: day.Format(form),
			}
		}
	}
	return out, nil
}

// unread are the parts of a form of numbers that stand for themselves.
var unread = regexp.MustCompile(`"[^"]*"|\\.|\[[^\]]*\]`)

// dateForm tells how somebody types what a style shows as a date, "" if it shows none: "12/2026" is shown as a month
// and a year, "1/12" as a day and a month.
func dateForm(f *excelize.File, style int) string {
	s, err := f.GetStyle(style)
	if err != nil {
		return ""
	}
	form := ""
	switch {
	case s.CustomNumFmt != nil:
		form = strings.ToLower(unread.ReplaceAllString(*s.CustomNumFmt, ""))
	case s.NumFmt == 14 || s.NumFmt == 15 || s.NumFmt == 22 || s.NumFmt >= 27 && s.NumFmt <= 36 ||
		s.NumFmt >= 50 && s.NumFmt <= 58:
		form = "dmy"
	case s.NumFmt == 16:
		form = "dm"
	case s.NumFmt == 17:
		form = "my"
	}
	day, year := strings.Contains(form, "d"), strings.Contains(form, "y")
	switch {
	case day && year:
		return "02/01/2006"
	case year:
		return "1/2006"
	case day:
		return "2/1"
	}
	return ""
}
