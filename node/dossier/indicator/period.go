package indicator

import (
	"time"

	"motcua/directory"
)

// Span is the length of a reporting period.
type Span uint8

// The spans.
const (
	Month Span = iota
	Quarter
	Year
)

// Term is a reporting period: the month, quarter or year N (a quarter from 1 to 4) of Year.
type Term struct {
	Span     Span
	N, Year  int
	From, To directory.Date
}

// TermOf is the reporting period that a day is in, or another so many before it. Figures are closed on the 14th: the
// fourth quarter goes from 15 September to 14 December (Decree 09/2019/ND-CP, art. 12; in Khánh Hòa Decision
// 01/2023/QD-UBND, art. 4).
func TermOf(day directory.Date, s Span, before int) Term {
	t := day.Time()
	first := time.Date(t.Year(), t.Month(), 1, 0, 0, 0, 0, directory.Zone)
	if t.Day() > lastDay {
		first = first.AddDate(0, 1, 0)
	}
	months := map[Span]int{Month: 1, Quarter: 3, Year: 12}[s]
	n := (int(first.Month())-1)/months - before
	start := time.Date(first.Year(), time.Month(n*months+1), 1, 0, 0, 0, 0, directory.Zone)
	out := Term{Span: s, N: (int(start.Month())-1)/months + 1, Year: start.Year()}
	out.From = directory.DateOf(start.AddDate(0, -1, lastDay))
	out.To = directory.DateOf(start.AddDate(0, months-1, lastDay-1))
	return out
}

// lastDay is the day of the month on which figures are closed.
const lastDay = 14

// Told is what the directory is told of a reporting month.
func Told(t Term, n Count) directory.MonthFigures {
	u := func(c Cell) uint32 { return uint32(n[c]) }
	return directory.MonthFigures{
		Month: uint32(t.Year*100 + t.N), Carried: u(Carried), Begun: u(Begun), Before: u(Before), OnTime: u(OnTime),
		Late: u(Late), InTime: u(InTime), Overdue: u(Overdue),
		OnPaper: u(Counter),
	}
}

// Sum is the table of several months that follow each other.
func Sum(months []directory.MonthFigures) (n Count) {
	for i, m := range months {
		if i == 0 {
			n[Carried] = int(m.Carried)
		}
		n[Begun] += int(m.Begun)
		n[Counter] += int(m.OnPaper)
		n[Before] += int(m.Before)
		n[OnTime] += int(m.OnTime)
		n[Late] += int(m.Late)
		n[InTime], n[Overdue] = int(m.InTime), int(m.Overdue)
	}
	n[Online] = n[Begun] - n[Counter]
	n[Timely] = n[Before] + n[OnTime]
	n[Settled], n[Open] = n[Timely]+n[Late], n[InTime]+n[Overdue]
	n[Received] = n[Carried] + n[Begun]
	return n
}

// Months are the first and the last reporting month of a term, as the directory names them.
func (t Term) Months() (from, to uint32) {
	length := map[Span]int{Month: 1, Quarter: 3, Year: 12}[t.Span]
	year := uint32(t.Year) * 100
	return year + uint32((t.N-1)*length+1), year + uint32(t.N*length)
}
