package statement

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
)

var (
	// textMarks keep a spreadsheet from reading a cell as a number: '0123 and ="0123".
	textMarks = regexp.MustCompile(`^'|^="(.*)"$`)
	numberish = regexp.MustCompile(`^[-+( ]*(₫|(?i:vnd))? ?\d`)
	moneyForm = regexp.MustCompile(`^([-+(]?) ?(.*?) ?([-)]?)$`)
	// storedForm is how Java stores ten million and more in a workbook. With "E+" it would be a rounded display.
	storedForm = regexp.MustCompile(`^-?\d\.\d+E(\d|1[0-2])$`)
	// noFraction is a fraction of zeros that cannot be a group of thousands.
	noFraction = regexp.MustCompile(`^(.*\d)[.,](?:00?|0{4,})( ?\D*)$`)
)

func plain(cell string) string { return textMarks.ReplaceAllString(input.Plain(cell), "$1") }

func beginsAsNumber(cell string) bool { return numberish.MatchString(plain(cell)) }

// blank tells whether a cell of money says nothing.
func blank(cell string) bool { return strings.Trim(plain(cell), "- ") == "" }

// money reads whole đồng, with either mark between thousands. A minus may lead or trail, or be written as brackets.
func money(cell string) (dong int64, ok bool) {
	if blank(cell) {
		return 0, true
	}
	if s := plain(cell); storedForm.MatchString(s) {
		n, _ := strconv.ParseFloat(s, 64)
		return int64(n), n == math.Trunc(n)
	}
	m := moneyForm.FindStringSubmatch(plain(cell))
	if m == nil || (m[1] == "(") != (m[3] == ")") || m[3] == "-" && m[1] != "" {
		return 0, false
	}
	n, ok := input.Money(noFraction.ReplaceAllString(m[2], "$1$2"))
	if !ok || n > math.MaxInt64/(2*MaxLines) {
		return 0, false
	}
	if m[1] == "-" || m[3] != "" {
		return -int64(n), true
	}
	return int64(n), true
}

var (
	clockForm  = regexp.MustCompile(`(?i)(?:^|[ T,-]+)(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)? ?(am|pm|sa|ch)?(Z|[-+]\d\d:?\d\d)?`)
	serialForm = regexp.MustCompile(`^[3-7]\d{4}(\.\d+)?$`)
	dayForms   = []string{"2/1/06", "2-1-06", "2.1.06", "20060102", "2-Jan-2006", "2-Jan-06", "2 Jan 2006", "2/Jan/2006",
		"Jan 2, 2006", "January 2, 2006", "2 January 2006"}
)

// moment reads a day with or without a time. Rest is what follows them in the cell: some banks put a number there.
// Epoch is that of the workbook, for a cell that holds a number of days.
func moment(cell string, epoch int) (at time.Time, rest string, ok bool) {
	s := plain(cell)
	if serialForm.MatchString(s) {
		days, _ := strconv.ParseFloat(s, 64)
		zero := time.Date(1899, 12, 30+epoch, 0, 0, 0, 0, directory.Zone)
		return zero.Add(time.Duration(math.Round(days*86400)) * time.Second), "", true
	}
	since, s, ok := cutClock(s)
	day, dated := dayOf(s)
	if first, more, _ := strings.Cut(s, " "); !dated && strings.ContainsAny(more, "0123456789") {
		day, dated = dayOf(first)
		rest = more
	}
	return day.Add(since), rest, ok && dated
}

// cutClock takes the time of day out of a text, as the time since midnight in Viet Nam.
func cutClock(s string) (since time.Duration, rest string, ok bool) {
	m := clockForm.FindStringSubmatch(s)
	if m == nil {
		return 0, s, true
	}
	number := func(s string) time.Duration { n, _ := strconv.Atoi(s); return time.Duration(n) }
	hour, minute, second := number(m[1]), number(m[2]), number(m[3])
	switch strings.ToLower(m[4]) {
	case "am", "sa":
		hour %= 12
	case "pm", "ch":
		hour = hour%12 + 12
	}
	since = hour*time.Hour + minute*time.Minute + second*time.Second
	if m[5] != "" {
		zone := number(strings.ReplaceAll(m[5], ":", ""))
		since += 7*time.Hour - zone/100*time.Hour - zone%100*time.Minute
	}
	return since, strings.Trim(strings.Replace(s, m[0], "", 1), " ,-"), hour < 24 && minute < 60 && second < 60
}

func dayOf(s string) (time.Time, bool) {
	if date, ok := input.Date(s); ok && date >= "2000" {
		return directory.Date(date).Time(), true
	}
	for _, form := range dayForms {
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
	if since, rest, ok := cutClock(plain(cell)); ok && rest == "" {
		return since
	}
	return 0
}

// roundedForm is a long number of which a spreadsheet has kept only the first digits.
var roundedForm = regexp.MustCompile(`(?i)^\d[.,]?\d*e\+\d+$`)

func referenceOf(cell string) string {
	if s := plain(cell); !roundedForm.MatchString(s) {
		return s
	}
	return ""
}
