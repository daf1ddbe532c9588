package input

import (
	"math"
	"regexp"
	"strings"
	"time"

	"motcua/directory/lazy"
)

const dateMark = `(?: ?[-/.,] ?| )`

// dateForms are the ways to write a date.
var dateForms = []func() *regexp.Regexp{
	lazy.Regexp(`^(?P<d>\d\d)(?P<m>\d\d)(?P<y>\d{4})$`), // an iPhone's keypad has digits alone
	lazy.Regexp(`^(?:ngày )?(?P<d>\d\d?)` + dateMark + `(?P<m>\d\d?)` + dateMark + `(?P<y>\d{4})\.?$`),
	lazy.Regexp(`^(?P<y>\d{4})` + dateMark + `(?P<m>\d\d?)` + dateMark + `(?P<d>\d\d?)\.?$`),
	lazy.Regexp(`^(?:ng[àa]y )?(?P<d>\d\d?) th[áa]ng (?P<m>\d\d?),? n[ăa]m (?P<y>\d{4})\.?$`),
}

// Date reads a day of the years 1900 to 2200 and returns it as yyyy-mm-dd. It takes 27/07/1968, 27071968, 27 7 1968,
// 27.07.1968, 1968-07-27 and "ngày 27 tháng 7 năm 1968". The month never comes first, and a year has four digits.
func Date(s string) (date string, ok bool) {
	s = strings.ToLower(Plain(s))
	for _, form := range dateForms {
		if !form().MatchString(s) {
			continue
		}
		t, err := time.Parse("2006-1-2", form().ReplaceAllString(s, "$y-$m-$d"))
		if err == nil && t.Year() >= 1900 && t.Year() <= 2200 {
			return t.Format(time.DateOnly), true
		}
	}
	return "", false
}

// Year reads a year that stands alone, within the bounds of [Date], and returns its four digits.
func Year(s string) (year string, ok bool) {
	date, ok := Date("0101" + strings.TrimPrefix(strings.ToLower(Plain(s)), "năm "))
	return strings.TrimSuffix(date, "-01-01"), ok
}

// monthForms are the ways to write a month with its year.
var monthForms = []func() *regexp.Regexp{
	lazy.Regexp(`^(?:00)?(?P<m>\d\d)(?P<y>\d{4})$`),
	lazy.Regexp(`^(?:0{0,2}[-/.]|th[áa]ng )?(?P<m>\d\d?)(?:` + dateMark + `|,? n[ăa]m )(?P<y>\d{4})\.?$`),
	lazy.Regexp(`^(?P<y>\d{4})` + dateMark + `(?P<m>\d\d?)(?:-00)?$`),
}

// PartialDate reads a date whose day, or day and month, are not known, and returns it as yyyy-mm or yyyy. It takes
// 07/1968, 071968, 1968-07, "tháng 7 năm 1968", what [Year] takes, and zeros for what is not known: 00/07/1968.
func PartialDate(s string) (date string, ok bool) {
	s = strings.ToLower(Plain(s))
	for _, form := range monthForms {
		if !form().MatchString(s) {
			continue
		}
		month, year := form().ReplaceAllString(s, "$m"), form().ReplaceAllString(s, "$y")
		if month == "00" {
			return Year(year)
		}
		if date, ok := Date("1/" + month + "/" + year); ok {
			return strings.TrimSuffix(date, "-01"), true
		}
	}
	return Year(s)
}

// SpreadsheetTime is the moment that a spreadsheet means by a number of days: it counts from 30/12/1899.
func SpreadsheetTime(days float64, in *time.Location) time.Time {
	return time.Date(1899, 12, 30, 0, 0, int(math.Round(days*24*60*60)), 0, in)
}
