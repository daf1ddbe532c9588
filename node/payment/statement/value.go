package statement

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

var (
	// textMarks keep a spreadsheet from reading a cell as a number: '0123 and ="0123".
	textMarks = lazy.Regexp(`^'|^="(.*)"$`)
	numberish = lazy.Regexp(`^[-+( ]*(₫|(?i:vnd))? ?\d`)
	moneyForm = lazy.Regexp(`^([-+(]?) ?(.*?) ?([-)]?)$`)
	// storedForm is how Java stores ten million and more in a workbook. With "E+" it would be a rounded display.
	storedForm = lazy.Regexp(`^-?\d\.\d+E(\d|1[0-2])$`)
	// noFraction is a fraction of zeros that cannot be a group of thousands.
	noFraction = lazy.Regexp(`^(.*\d)[.,](?:00?|0{4,})( ?\D*)$`)
)

func plain(cell string) string { return textMarks().ReplaceAllString(input.Plain(cell), "$1") }

func beginsAsNumber(cell string) bool { return numberish().MatchString(plain(cell)) }

// blank tells whether a cell of money says nothing.
func blank(cell string) bool { return strings.Trim(plain(cell), "- ") == "" }

// money reads whole đồng, with either mark between thousands. A minus may lead or trail, or be written as brackets.
func money(cell string) (dong int64, ok bool) {
	if blank(cell) {
		return 0, true
	}
	if s := plain(cell); storedForm().MatchString(s) {
		n, _ := strconv.ParseFloat(s, 64)
		return int64(n), n == math.Trunc(n)
	}
	m := moneyForm().FindStringSubmatch(plain(cell))
	if m == nil || (m[1] == "(") != (m[3] == ")") || m[3] == "-" && m[1] != "" {
		return 0, false
	}
	n, ok := input.Money(noFraction().ReplaceAllString(m[2], "$1$2"))
	if !ok || n > math.MaxInt64/(2*MaxLines) {
		return 0, false
	}
	if m[1] == "-" || m[3] != "" {
		return -int64(n), true
	}
	return int64(n), true
}

var (
	serialForm = lazy.Regexp(`^[3-7]\d{4}(\.\d+)?$`)
	// shortYears are of this century in a statement.
	shortYears = []string{"2/1/06", "2-1-06", "2.1.06", "2-Jan-06"}
)

// moment reads a day with or without a time. Rest is what follows them in the cell: some banks put a number there.
// Epoch is that of the workbook, for a cell that holds a number of days.
func moment(cell string, epoch int) (at time.Time, rest string, ok bool) {
	s := plain(cell)
	if serialForm().MatchString(s) {
		days, _ := strconv.ParseFloat(s, 64)
		return input.SpreadsheetTime(days+float64(epoch), directory.Zone), "", true
	}
	since, s, ok := catalogue.CutClock(s)
	day, dated := dayOf(s)
	if first, more, _ := strings.Cut(s, " "); !dated && strings.ContainsAny(more, "0123456789") {
		day, dated = dayOf(first)
		rest = more
	}
	return day.Add(since), rest, ok && dated
}

func dayOf(s string) (time.Time, bool) {
	if day, ok := catalogue.ReadMoment(s); ok && day.Year() >= 2000 {
		return day, true
	}
	for _, form := range shortYears {
		if t, err := time.ParseInLocation(form, s, directory.Zone); err == nil && t.Year() >= 2000 {
			return t, true
		}
	}
	return time.Time{}, false
}

// timeOfDay reads a cell that has only a time, also as the part of a day that a workbook stores.
func timeOfDay(cell string) time.Duration {
	if part, err := strconv.ParseFloat(cell, 64); err == nil && part >= 0 && part < 1 {
		return time.Duration(math.Round(part*86400)) * time.Second
	}
	if since, rest, ok := catalogue.CutClock(plain(cell)); ok && rest == "" {
		return since
	}
	return 0
}

// roundedForm is a long number of which a spreadsheet has kept only the first digits.
var roundedForm = lazy.Regexp(`(?i)^\d[.,]?\d*e\+\d+$`)

func referenceOf(cell string) string {
	if s := plain(cell); !roundedForm().MatchString(s) {
		return s
	}
	return ""
}
