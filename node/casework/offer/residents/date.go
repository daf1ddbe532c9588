package residents

import (
	"strconv"
	"strings"
	"time"

	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

var (
	dayFirst = lazy.Regexp(`^(\d\d?)[/.-](\d\d?)[/.-](\d\d|\d{4})$`)
	dayCount = lazy.Regexp(`^\d{4,5}$`)
)

// date reads a whole or partial date that is not after today, "" if there is none. Year is that of the person's
// number, if the date is a birth.
func (t *table) date(row int, c Column, year string) string {
	for _, text := range t.dateTexts(row, c) {
		if date := t.readDate(text, year); date != "" && date <= string(t.today) {
			return date
		}
	}
	return ""
}

func (t *table) dateTexts(row int, c Column) (out []string) {
	if c == Born && t.birth != nil {
		for _, j := range t.birth {
			out = append(out, plain(t.Cell(row, j)))
		}
		return []string{strings.TrimLeft(strings.Join(out, "/"), "/")}
	}
	for _, j := range t.At(c) {
		if d, dated := t.DateCell(row, j); dated {
			out = append(out, d.Typed)
		} else {
			_, text, _ := catalogue.CutClock(plain(t.Cell(row, j)))
			out = append(out, text)
		}
	}
	return out
}

func (t *table) readDate(text, year string) string {
	if m := dayFirst().FindStringSubmatch(text); m != nil && year != "" && m[3] == year[2:] {
		text = m[1] + "/" + m[2] + "/" + year
	}
	if at, ok := catalogue.ReadMoment(text); ok {
		return at.Format(time.DateOnly)
	}
	if date, ok := input.PartialDate(text); ok {
		return date
	}
	// A date that has lost its format is a count of days.
	if days, _ := strconv.Atoi(text); dayCount().MatchString(text) {
		date := input.SpreadsheetTime(float64(days+t.Epoch), time.UTC).Format(time.DateOnly)
		if date[:4] == year || year == "" && len(text) == 5 {
			return date
		}
	}
	return ""
}
