package provincecmd

import (
	"fmt"
	"io"
	"slices"

	"motcua/directory"
	"motcua/directory/holiday"
	"motcua/node/office/console"
)

// WarnOfMissingDays names the days off, from a day on, that the law gives and an announced year does not have.
func WarnOfMissingDays(w io.Writer, c directory.Calendar, from directory.Date) {
	for _, y := range c.Years {
		missing := slices.DeleteFunc(holiday.Missing(y), func(d directory.DayOff) bool { return d.Date < from })
		if len(missing) == 0 {
			continue
		}
		fmt.Fprintf(w, "WARNING: %d is marked as announced and lacks days off that the law gives. "+
			"Compare it with the notice, and add them with motcua calendar holiday:\n", y.Year)
		for _, d := range missing {
			fmt.Fprintf(w, "  %s %s  %s\n", console.Weekday(d.Date), Day(d.Date), d.Name.VI)
		}
	}
}
