package residents

import (
	"regexp"
	"slices"
	"strconv"
	"time"

	"motcua/directory/catalogue"
	"motcua/directory/input"
)

var (
	timeOfDay = regexp.MustCompile(`[ T]\d\d?:\d\d.*$`)
	dayFirst  = regexp.MustCompile(`^(\d\d?)[/.-](\d\d?)[/.-](\d\d|\d{4})$`)
	dayCount  = regexp.MustCompile(`^\d{4,5}$`)
)

// date reads a whole or partial date that is not after today, "" if there is none. Year is that of the person's
// number, if the date is a birth.
func (t *table) date(row int, c Column, year string) string {
	for _, j := range t.at[c] {
		at := catalogue.Cell{Row: row, Column: j}
		text := timeOfDay.ReplaceAllString(plain(t.Text(at)), "")
		if d, dated := t.Dates[at]; dated {
			text = d.Typed
		}
		if date := t.readDate(text, year); date != "" && date <= string(t.today) {
			return date
		}
	}
	return ""
}

func (t *table) readDate(text, year string) string {
	if m := dayFirst.FindStringSubmatch(text); m != nil && year != "" && m[3] == year[2:] {
		text = m[1] + "/" + m[2] + "/" + year
	}
	if date, ok := input.Date(text); ok {
		return date
	}
	if date, ok := input.PartialDate(text); ok {
		return date
	}
	for _, layout := range []string{"2-Jan-2006", "2 Jan 2006", "2 January 2006", "Jan 2, 2006", "January 2, 2006"} {
		if day, err := time.Parse(layout, text); err == nil {
			return day.Format(time.DateOnly)
		}
	}
	// A workbook counts days. Package sheet takes no count before 1954 for a date, and the people sought are older.
	if days, _ := strconv.Atoi(text); dayCount.MatchString(text) {
		date := time.Date(1899, 12, 30+days+t.Epoch, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
		if date[:4] == year || year == "" && len(text) == 5 {
			return date
		}
	}
	return ""
}

// months is the greatest number that can be a day or a month.
const months = 12

// monthComesFirst tells whether the table was written, or opened and saved, with American settings. Opening it so
// swaps the days up to the 12th into date cells, and leaves all later ones as texts.
func (t *table) monthComesFirst() bool {
	var monthFirst, lateTexts, earlyTexts, lateCells, earlyCells int
	for row := t.first; row < len(t.Rows); row++ {
		for _, j := range slices.Concat(t.at[Born], t.at[Died]) {
			at := catalogue.Cell{Row: row, Column: j}
			m := dayFirst.FindStringSubmatch(timeOfDay.ReplaceAllString(plain(t.Text(at)), ""))
			d, dated := t.Dates[at]
			switch {
			case dated && d.Date.Time().Day() > months:
				lateCells++
			case dated:
				earlyCells++
			case m == nil:
			case aboveMonths(m[1]):
				lateTexts++
			case aboveMonths(m[2]):
				monthFirst++
			default:
				earlyTexts++
			}
		}
	}
	return monthFirst > 0 && monthFirst >= lateTexts/10 || earlyCells > 0 && lateTexts > 0 && lateCells+earlyTexts == 0
}

func aboveMonths(digits string) bool {
	n, _ := strconv.Atoi(digits) // the pattern has checked them
	return n > months
}
