// Package holiday computes public holidays: the days off that the law gives in a year whose official notice is not out
// yet. It is pure. It never changes a year that is published as announced.
//
// The Labour Code (45/2019/QH14, art. 112) gives 1 January, five days at Tết, the tenth of the third lunar month,
// 30 April, 1 May, and 2 September with a day beside it. One that falls on a weekend is made up for on the next
// working day (art. 111). Resolution 28/2026/QH16 adds 24 November. By press reports, the amendment of
// 21 November 2026 puts that day and 27 July into article 112. That both are then made up for is inferred.
//
// The Prime Minister chooses each year which five days are Tết, and the day beside 2 September. Until then, the
// package assumes the choice of the notices of 2024 to 2026. Days that a calendar names replace the assumed ones.
package holiday

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
)

// The years that are computed: from that in which the Code came into force, to the last that a date can name.
const (
	firstYear = 2021
	lastYear  = 9998
)

const (
	cultureDaySince = 2026
	martyrsDaySince = 2027
	statutes        = "Bộ luật Lao động 45/2019/QH14, Điều 111 và 112; Nghị quyết 28/2026/QH16"
	swapName        = "Nghỉ hoán đổi"
)

// holiday is the days off that one occasion gives.
type holiday struct {
	name directory.Text
	days []directory.Date // the most certain first
	// choice is where the notice may put them; zero where the law fixes the day.
	choice directory.Period
}

// statutory returns the holidays of a year, each with the weekdays that are off for it.
func statutory(year int) []holiday {
	if year < firstYear || year > lastYear {
		return nil
	}
	solar := func(day string) directory.Date { return directory.Date(fmt.Sprintf("%d-%s", year, day)) }
	all := []holiday{
		fixed(solar("01-01"), "Tết Dương lịch", "New Year’s Day"),
		tet(lunarDate(year, 1, 1)),
		fixed(lunarDate(year, 3, 10), "Giỗ Tổ Hùng Vương", "Hùng Kings’ Commemoration Day"),
		fixed(solar("04-30"), "Ngày Chiến thắng", "Reunification Day"),
		fixed(solar("05-01"), "Ngày Quốc tế Lao động", "International Labour Day"),
		nationalDay(solar("09-02")),
	}
	if year >= martyrsDaySince {
		all = append(all, fixed(solar("07-27"), "Ngày Thương binh, liệt sĩ", "War Invalids and Martyrs Day"))
	}
	if year >= cultureDaySince {
		all = append(all, fixed(solar("11-24"), "Ngày Văn hóa Việt Nam", "Viet Nam Culture Day"))
	}
	makeUp(all)
	return all
}

func fixed(d directory.Date, vi, en string) holiday {
	return holiday{name: directory.Text{VI: vi, EN: en}, days: []directory.Date{d}}
}

// tet is the last two days of the old year and three of the new; the whole week where the new year is a Tuesday.
func tet(first directory.Date) holiday {
	fifth := first.AddDays(-2)
	if first.Time().Weekday() == time.Tuesday {
		fifth = first.AddDays(3)
	}
	return holiday{
		name:   directory.Text{VI: "Tết Nguyên đán (dự kiến)", EN: "Lunar New Year (expected)"},
		days:   []directory.Date{first, first.AddDays(1), first.AddDays(2), first.AddDays(-1), fifth},
		choice: directory.Period{From: first.AddDays(-4), To: first.AddDays(7)},
	}
}

// nationalDay takes the day before with it, unless the day after makes the longer weekend.
func nationalDay(d directory.Date) holiday {
	beside := d.AddDays(-1)
	if beside.Weekend() || d.Time().Weekday() == time.Thursday {
		beside = d.AddDays(1)
	}
	return holiday{
		name:   directory.Text{VI: "Nghỉ lễ Quốc khánh (dự kiến)", EN: "National Day holiday (expected)"},
		days:   []directory.Date{d, beside},
		choice: directory.Period{From: d.AddDays(-1), To: d.AddDays(3)},
	}
}

// makeUp replaces each day on a weekend by the next weekday that is no holiday.
func makeUp(all []holiday) {
	taken := func(d directory.Date) bool {
		return d.Weekend() || slices.ContainsFunc(all, func(h holiday) bool { return slices.Contains(h.days, d) })
	}
	for i := range all {
		h := &all[i]
		if len(h.days) == 1 && h.days[0].Weekend() {
			h.name = directory.Text{VI: h.name.VI + ", nghỉ bù", EN: h.name.EN + ", day in lieu"}
		}
		for _, d := range slices.Clone(h.days) {
			if d.Weekend() {
				for taken(d) {
					d = d.AddDays(1)
				}
				h.days = append(h.days, d)
			}
		}
		h.days = slices.DeleteFunc(h.days, directory.Date.Weekend)
	}
}

// missing returns the days of the holiday that a list of days off is short of.
func (h holiday) missing(off []directory.DayOff) (out []directory.DayOff) {
	short := len(h.days)
	for _, o := range off {
		if h.choice.From != "" && h.choice.Contains(o.Date) && !IsSwap(o) {
			short--
		}
	}
	for _, d := range h.days {
		if len(out) < short && !slices.ContainsFunc(off, func(o directory.DayOff) bool { return o.Date == d }) {
			out = append(out, directory.DayOff{Date: d, Name: h.name})
		}
	}
	return out
}

// IsSwap tells by its name whether a day is off in exchange for a weekend day that is worked.
func IsSwap(d directory.DayOff) bool { return strings.HasPrefix(d.Name.VI, swapName) }

// Missing returns the days off that the law gives and a year lacks, in order.
func Missing(y directory.CalendarYear) (out []directory.DayOff) {
	for _, h := range statutory(int(y.Year)) {
		out = append(out, h.missing(y.Off)...)
	}
	slices.SortFunc(out, byDate)
	return out
}

func byDate(a, b directory.DayOff) int { return cmp.Compare(a.Date, b.Date) }

// complete adds what a year lacks, unless it is announced. The days that it added before are chosen again.
func complete(y directory.CalendarYear) directory.CalendarYear {
	if y.Final {
		return y
	}
	y.Off = slices.Clone(y.Off)
	for _, h := range statutory(int(y.Year)) {
		y.Off = slices.DeleteFunc(y.Off, func(o directory.DayOff) bool {
			return o.Name == h.name && slices.Contains(h.days, o.Date)
		})
	}
	y.Off = append(y.Off, Missing(y)...)
	slices.SortStableFunc(y.Off, byDate)
	return y
}

// Year returns a year as offices count it: as published if it is announced, otherwise with what the law gives.
func Year(c directory.Calendar, year int) directory.CalendarYear {
	y, ok := c.Year(year)
	if !ok {
		y = directory.CalendarYear{Year: uint16(year), Decision: statutes, Worked: []directory.Date{}}
	}
	return complete(y)
}

// Complete returns a calendar whose years are as offices count them, with more years if they are named.
func Complete(c directory.Calendar, more ...int) directory.Calendar {
	c.Years = slices.Clone(c.Years)
	for i, y := range c.Years {
		c.Years[i] = complete(y)
	}
	for _, year := range more {
		if _, ok := c.Year(year); !ok && firstYear <= year && year <= lastYear {
			c.Years = append(c.Years, Year(c, year))
			slices.SortFunc(c.Years, func(a, b directory.CalendarYear) int { return cmp.Compare(a.Year, b.Year) })
		}
	}
	return c
}
