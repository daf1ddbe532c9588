package catalogue

import (
	"math"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

const (
	minutesOfHalfHour = 30
	minutesOfQuarter  = 120
	minutesOfDay      = 4 * minutesOfQuarter
	mostQuarters      = 60_000
)

// timeUnits are minutes, by the folded word after a number. A bare number counts days.
var timeUnits = map[string]float64{
	"": minutesOfDay, "ngay": minutesOfDay, "day": minutesOfDay, "days": minutesOfDay,
	"gio": 60, "h": 60, "hour": 60, "hours": 60, "phut": 1, "minutes": 1,
}

// timePart matches a number and the words after it.
var timePart = lazy.Regexp(`^([0-9.,/]+)([\pL\pM\pZ\s]*)`)

// minutesOf reads a time such as "1,5", "4 giờ" or "1 ngày 30 phút".
func minutesOf(cell string) (sum float64, _ bool) {
	if days, ok := fraction(cell); ok {
		return days * minutesOfDay, true
	}

	for rest := strings.TrimSpace(cell); rest != ""; {
		part := timePart().FindStringSubmatch(rest)
		if part == nil {
			return 0, false
		}

		word := strings.TrimSuffix(strings.Join(normalize.Words(part[2]), " "), " lam viec")
		amount, isNumber := fraction(part[1])
		unit, isUnit := timeUnits[word]
		unclear := word == "" && part[0] != strings.TrimSpace(cell) // "1h30" has no 30 days
		if !isNumber || !isUnit || unclear {
			return 0, false
		}

		sum += amount * unit
		rest = rest[len(part[0]):]
	}
	return sum, true
}

// budgetCell reads the time of a step as whole quarters of a day, and the minutes that are left.
func (e *Entry) budgetCell(at, cell string) (budget, minutes uint16) {
	if none(cell) == "" {
		return 0, 0
	}

	all, ok := minutesOf(cell)
	inBounds := all >= 0 && all <= mostQuarters*minutesOfQuarter
	if !ok || !inBounds || math.Mod(all, minutesOfHalfHour) != 0 {
		e.refuse(CountUnreadable, at+".budget", cell)
		return 0, 0
	}
	return uint16(int(all) / minutesOfQuarter), uint16(int(all) % minutesOfQuarter)
}

// budgetAsCell writes what budgetCell reads.
func budgetAsCell(s directory.Step) string {
	if s.Minutes == 0 {
		return quarters(int(s.Budget))
	}
	return hoursOfStep(s) + " giờ"
}

func hoursOfStep(s directory.Step) string {
	return strings.ReplaceAll(strconv.FormatFloat(s.Time().Hours(), 'f', -1, 64), ".", ",")
}

func budgetText(s directory.Step) directory.Text {
	if s.Time() == 0 {
		return directory.Text{VI: "không định", EN: "unassigned"}
	}

	amount, vi, en := quarters(int(s.Budget)), " ngày làm việc", " working days"
	if s.Minutes > 0 {
		amount, vi, en = hoursOfStep(s), " giờ làm việc", " working hours"
	}
	return directory.Text{VI: amount + vi, EN: strings.ReplaceAll(amount, ",", ".") + en}
}
