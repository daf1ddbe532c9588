package state

import (
	"slices"

	"motcua/directory"
	"motcua/directory/command"
)

func (t reportTable) reportFigures(c *command.ReportFigures) error {
	return put(t, "figures/"+string(c.Office), directory.OfficeFigures{Office: c.Office, At: t.at, Months: c.Months})
}

// FiguresBeneath returns what the offices beneath one, and it itself, last told of the months from one to another.
func FiguresBeneath(r Reader, above directory.OfficeCode, from, to uint32) (out []directory.OfficeFigures, err error) {
	at, err := Time(r)
	if err != nil {
		return nil, err
	}
	var fault error
	find := func(code directory.OfficeCode) (directory.Office, bool) {
		o, ok, err := OfficeOf(r, code)
		if err != nil {
			fault = err
		}
		return o, ok
	}
	all, err := list[directory.OfficeFigures](r, "figures/")
	for _, f := range all {
		if directory.Beneath(f.Office, above, today(at), find) {
			f.Months = slices.DeleteFunc(f.Months, func(m directory.MonthFigures) bool {
				return m.Month < from || m.Month > to
			})
			out = append(out, f)
		}
	}
	if err == nil {
		err = fault
	}
	return out, err
}
