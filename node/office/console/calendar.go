package console

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/holiday"
	"motcua/node/base/sorting"
)

// YearOf returns the year of a date in the draft, which must be there.
func YearOf(name string, c *directory.Calendar, d directory.Date) (*directory.CalendarYear, error) {
	i := slices.IndexFunc(c.Years, func(y directory.CalendarYear) bool { return int(y.Year) == d.Time().Year() })
	if i < 0 {
		return nil, fmt.Errorf("%s: the calendar has no year %d: add it with motcua calendar add-year",
			name, d.Time().Year())
	}
	return &c.Years[i], nil
}

// decide notes one more decision behind a year.
func decide(y *directory.CalendarYear, decision string) {
	if decision != "" && !strings.Contains(y.Decision, decision) {
		y.Decision = strings.Trim(y.Decision+"; "+decision, "; ")
	}
}

// SortYear orders the days of a year.
func SortYear(y *directory.CalendarYear) {
	sorting.SortFunc(y.Off, func(a, b directory.DayOff) int { return strings.Compare(string(a.Date), string(b.Date)) })
	sorting.Sort(y.Worked)
}

// checkRemoved refuses the removal of a day that offices would count as off all the same.
func checkRemoved(y directory.CalendarYear, d directory.Date) error {
	if y.Final || !slices.ContainsFunc(holiday.Missing(y), func(o directory.DayOff) bool { return o.Date == d }) {
		return nil
	}
	return fmt.Errorf("calendar holiday: %s is off by law while %d is not announced: name the days that the notice "+
		"gives in its place, or enter the year with motcua calendar add-year --final",
		catalogue.DateWords(d), y.Year)
}

// RemoveSwap takes both days of a swap out of a draft.
func RemoveSwap(c *directory.Calendar, off, worked directory.Date, decision string) error {
	removed := 0
	for i := range c.Years {
		y := &c.Years[i]
		n := len(y.Off) + len(y.Worked)
		y.Off = slices.DeleteFunc(y.Off, func(o directory.DayOff) bool { return o.Date == off })
		y.Worked = slices.DeleteFunc(y.Worked, func(d directory.Date) bool { return d == worked })
		if n -= len(y.Off) + len(y.Worked); n > 0 {
			removed += n
			decide(y, decision)
		}
	}
	if removed != 2 {
		return fmt.Errorf("calendar swap: the draft does not have both %s off and %s worked",
			catalogue.DateWords(off), catalogue.DateWords(worked))
	}
	return nil
}

// SetDayOff adds a day off to a draft, or takes it out.
func SetDayOff(cal *directory.Calendar, off directory.DayOff, remove bool, decision string) error {
	d := off.Date
	y, err := YearOf("calendar holiday", cal, d)
	if err != nil {
		return err
	}
	n := len(y.Off)
	y.Off = slices.DeleteFunc(y.Off, func(o directory.DayOff) bool { return o.Date == d })
	if remove && len(y.Off) == n {
		return fmt.Errorf("calendar holiday: %s is not off in the draft", catalogue.DateWords(d))
	}
	if !remove {
		y.Off = append(y.Off, off)
	}
	SortYear(y)
	decide(y, decision)
	return checkRemoved(*y, d)
}

// Swap makes a working day free, and a day of the weekend worked for it.
func Swap(cal *directory.Calendar, free, work directory.Date, decision string) error {
	y, err := YearOf("calendar swap", cal, free)
	if err != nil {
		return err
	}
	y.Off = append(y.Off, directory.DayOff{Date: free, Name: directory.Text{
		VI: fmt.Sprintf("Nghỉ hoán đổi với %s %s", Weekday(work), catalogue.DateWords(work)[:5]),
		EN: "Swapped with " + work.Time().Format("Monday 2 January"),
	}})
	decide(y, decision)
	SortYear(y)
	z, err := YearOf("calendar swap", cal, work)
	if err != nil {
		return err
	}
	z.Worked = append(z.Worked, work)
	decide(z, decision)
	SortYear(z)
	return nil
}

var weekdays = [...]string{"Chủ nhật", "Thứ Hai", "Thứ Ba", "Thứ Tư", "Thứ Năm", "Thứ Sáu", "Thứ Bảy"}

// Weekday is the Vietnamese name of a day of the week.
func Weekday(d directory.Date) string { return weekdays[d.Time().Weekday()] }
