package spreadsheet

import (
	"math"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

// serial is how a workbook keeps a day: as a number of days. Those from 1906 on are looked at. A smaller number may be
// a year that was typed into a column of dates.
var serial = lazy.Regexp(`^([1-9]\d{4}|[3-9]\d{3}|2[2-9]\d\d)(\.\d+)?$`)

// from1904 is how many days later a workbook begins to count that was made by an old Excel for Mac.
const from1904 = 1462

// dateOf reads a number as a day. Form is what [dateForm] says of its cell.
func dateOf(number, form string, epoch int) (catalogue.DateCell, bool) {
	if form == "" || !serial().MatchString(number) {
		return catalogue.DateCell{}, false
	}
	days, _ := strconv.ParseFloat(number, 64)
	day := input.SpreadsheetTime(math.Floor(days)+float64(epoch), time.UTC)
	return catalogue.DateCell{Date: directory.Date(day.Format(time.DateOnly)), Typed: day.Format(form)}, true
}

// unread are the parts of a form of numbers that stand for themselves.
var unread = lazy.Regexp(`"[^"]*"|\\.|\[[^\]]*\]`)

// wholeDate is the form of a date with day, month and year.
const wholeDate = "02/01/2006"

// maxFormat is the length of the longest format of numbers that Excel takes.
const maxFormat = 255

// dateForm tells how somebody types what a format shows as a date, "" if it shows none: "12/2026" is shown as a month
// and a year, "1/12" as a day and a month.
func dateForm(format string) string {
	format = strings.ToLower(unread().ReplaceAllString(format[:min(len(format), maxFormat)], ""))
	day, year := strings.Contains(format, "d"), strings.Contains(format, "y")
	switch {
	case day && year:
		return wholeDate
	case year:
		return "1/2006"
	case day:
		return "2/1"
	}
	return ""
}

// builtinDateForm is [dateForm] for the formats that a workbook names by number (ECMA-376, part 1, 18.8.30).
func builtinDateForm(id int) string {
	switch {
	case id == 14 || id == 15 || id == 22 || id >= 27 && id <= 36 || id >= 50 && id <= 58:
		return wholeDate
	case id == 16:
		return "2/1"
	case id == 17:
		return "1/2006"
	}
	return ""
}
