package catalogue

import (
	"math"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

var (
	clockForm = lazy.Regexp(`(?i)(?:^|[ T,-]+)(\d\d?)(?::|h| giờ )(\d\d)(?::(\d\d)(?:\.\d+)?| phút)? ?(am|pm|sa|ch)?` +
		`(Z$|[-+]\d\d:?\d\d$)?`)
	numericDate = lazy.Regexp(`^(\d\d?)[/.-](\d\d?)[/.-](\d\d|\d{4})$`)
	// programDates are written by programs. The first is the National Portal's.
	programDates = []string{
		"20060102150405", "20060102", "2-Jan-2006", "2 Jan 2006", "2/Jan/2006", "Jan 2, 2006", "January 2, 2006",
		"2 January 2006",
	}
)

// CutClock takes the time of day out of a text, as the time since midnight in Viet Nam. It is false for a time that
// no clock shows.
func CutClock(s string) (since time.Duration, rest string, ok bool) {
	m := clockForm().FindStringSubmatch(s)
	if m == nil {
		return 0, s, true
	}
	part := func(s string) time.Duration {
		n, _ := strconv.Atoi(s) // what is not given is 0
		return time.Duration(n)
	}
	hour, minute, second := part(m[1]), part(m[2]), part(m[3])
	ok = hour < 24 && minute < 60 && second < 60
	switch strings.ToLower(m[4]) {
	case "am", "sa":
		hour %= 12
	case "pm", "ch":
		hour = hour%12 + 12
	}
	since = hour*time.Hour + minute*time.Minute + second*time.Second
	if m[5] != "" {
		zone := part(strings.ReplaceAll(m[5], ":", ""))
		since += 7*time.Hour - zone/100*time.Hour - zone%100*time.Minute
	}
	return since, input.Plain(strings.Trim(strings.Replace(s, m[0], " ", 1), " ,-")), ok
}

// ReadMoment reads a day, with a time before or after it. Without one it gives midnight. The year has four digits, and
// a month comes first only by its name.
func ReadMoment(s string) (time.Time, bool) {
	since, s, ok := CutClock(input.Plain(s))
	if !ok {
		return time.Time{}, false
	}
	if day, ok := input.Date(s); ok {
		return directory.Date(day).Time().Add(since), true
	}
	for _, form := range programDates {
		if t, err := time.ParseInLocation(form, s, directory.Zone); err == nil && t.Year() >= 1900 && t.Year() <= 2200 {
			return t.Add(since), true
		}
	}
	return time.Time{}, false
}

// DateCell returns a cell that the spreadsheet keeps as a date.
func (t *Table[C]) DateCell(row, column int) (DateCell, bool) {
	d, dated := t.Dates[t.source(row, column)]
	return d, dated
}

// Moment reads a date cell, or a text that [ReadMoment] takes.
func (t *Table[C]) Moment(row, column int) (time.Time, bool) {
	d, dated := t.DateCell(row, column)
	if !dated {
		return ReadMoment(t.Cell(row, column))
	}
	days, _ := strconv.ParseFloat(t.Cell(row, column), 64) // without a number there is no time of day
	_, part := math.Modf(days)
	return d.Date.Time().Add(time.Duration(part * float64(24*time.Hour)).Round(time.Second)), true
}

// months is the greatest number that can be a day or a month.
const months = 12

// DateCount counts dates by what they tell of the order of day and month. A late date has a day after the 12th.
type DateCount struct{ earlyCells, lateCells, earlyTexts, lateTexts, monthFirst int }

// Swapped tells whether a spreadsheet with American settings has opened the table. It takes 05/01/2027 for the 1st of
// May, and leaves 16/11/2026 a text. So no date cell is late, and every text is.
func (n DateCount) Swapped() bool {
	return n.earlyCells > 0 && n.lateTexts > 0 && n.lateCells+n.earlyTexts == 0
}

// MonthFirst tells whether more texts have the month first than slips would explain.
func (n DateCount) MonthFirst() bool { return n.monthFirst > 0 && n.monthFirst >= n.lateTexts/10 }

// CountDates counts the dates of the records in some columns.
func (t *Table[C]) CountDates(columns ...C) (n DateCount) {
	for _, c := range columns {
		for _, j := range t.at[c] {
			for _, row := range t.Records {
				if d, dated := t.DateCell(row, j); dated {
					n.addCell(d.Date.Time())
				} else {
					n.addText(t.Cell(row, j))
				}
			}
		}
	}
	return n
}

func (n *DateCount) addCell(day time.Time) {
	if day.Day() > months {
		n.lateCells++
	} else if day.Day() != int(day.Month()) {
		n.earlyCells++
	}
}

func (n *DateCount) addText(text string) {
	_, text, _ = CutClock(strings.Trim(input.Plain(text), `'="`))
	m := numericDate().FindStringSubmatch(text)
	if m == nil {
		return
	}
	first, _ := strconv.Atoi(m[1]) // the pattern has checked both
	second, _ := strconv.Atoi(m[2])
	switch {
	case first > months:
		n.lateTexts++
	case second > months:
		n.monthFirst++
	default:
		n.earlyTexts++
	}
}
