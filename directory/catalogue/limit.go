package catalogue

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// units are the words for units of time, folded, longer ones first, and what one of them is in a published unit.
var units = []struct {
	words string
	unit  directory.TimeUnit
	times float64
	exact bool // nothing was converted
}{
	{"ngay lam viec", directory.WorkingDay, 1, true},
	{"working days", directory.WorkingDay, 1, true},
	{"working day", directory.WorkingDay, 1, true},
	{"working_day", directory.WorkingDay, 1, true},
	{"gio lam viec", directory.WorkingHour, 1, true},
	{"working hours", directory.WorkingHour, 1, true},
	{"working hour", directory.WorkingHour, 1, true},
	{"working_hour", directory.WorkingHour, 1, true},
	{"ngay lich", directory.Day, 1, true},
	{"ngay", directory.Day, 1, true},
	{"days", directory.Day, 1, true},
	{"day", directory.Day, 1, true},
	{"gio", directory.WorkingHour, 1, true},
	{"hours", directory.WorkingHour, 1, true},
	{"hour", directory.WorkingHour, 1, true},
	{"tuan", directory.Day, 7, false},
	{"week", directory.Day, 7, false},
	{"thang", directory.Day, 30, false}, // Civil Code 2015, art. 147 (2): a month is 30 days
	{"months", directory.Day, 30, false},
	{"month", directory.Day, 30, false},
	{"nam", directory.Day, 365, false},
	{"phut", directory.WorkingHour, 1.0 / 60, false},
	{"minute", directory.WorkingHour, 1.0 / 60, false},
}

// sameDay are the words for "at once, the same working day", folded.
var sameDay = lazy.Regexp(
	`\b(trong ngay|tra ngay|giai quyet ngay|ngay khi|ngay sau khi|ngay tai thoi diem|same day|at once|tuc thoi)\b`)

// unstated are what people write where they have no number.
var unstated = lazy.Regexp(
	`^(-+|\.+|/|khong|khong co|khong co thong tin|khong quy dinh( cu the)?|chua quy dinh( cu the)?|khong xac dinh|chua co|n/a|null|none|not stated)?\.?$`)

// timeOfDay is an hour of the clock, which is no length of time: "nhận sau 15 giờ", "trước 10 giờ 30 phút". With the
// words behind it, it is one.
var timeOfDay = lazy.Regexp(
	`\b(?:sau|truoc|luc|after|before)\s+(?:[01]?\d|2[0-3])\s*(?:gio|h|:)(?:\s*\d{2}(?:\s*phut)?)?\b(\s+(?:lam viec|ke tu))?`)

// clockByContext is an hour of the clock that the words after it give away: "16 giờ cùng ngày", "15 giờ trở đi".
var clockByContext = lazy.Regexp(`\b(?:[01]?\d|2[0-3]) ?(?:gio|h|:)(?: ?\d{2}(?: ?phut)?)? ` +
	`(?:sang|trua|chieu|tro di|tro ve|cung ngay|hang ngay|(?:cua )?ngay (?:hom|lam viec|ke tiep|tiep theo))\b`)

// dated is the date of a decree. Its "ngày", "tháng" and "năm" are no units of the numbers before them.
var dated = lazy.Regexp(`\bngay \d\d?(?:[-/.]\d\d?[-/.]| thang \d\d? nam )\d{4}\b`)

// withoutClock drops the hours of the clock and the dates from a text.
func withoutClock(folded string) string {
	folded = clockByContext().ReplaceAllString(dated().ReplaceAllString(folded, ";"), ";")
	return timeOfDay().ReplaceAllStringFunc(folded, func(s string) string {
		if timeOfDay().FindStringSubmatch(s)[1] != "" {
			return s
		}
		return " "
	})
}

const number = `(\d+(?:[.,]\d+)?(?:/\d+)?)`

var (
	amounts = lazy.Regexp(number + `\s*(?:\([^()]*\)\s*)?(?:(?:-|–|den|to)\s*` + number +
		`\s*(?:\([^()]*\)\s*)?)?(` + unitWords() + `)\b`)
	bare    = lazy.Regexp(`^` + number + `(?:\s*(?:-|–|den)\s*` + number + `)?$`)
	maxDays = 3650.0
)

func unitWords() string {
	var out []string
	for _, u := range units {
		out = append(out, regexp.QuoteMeta(u.words))
	}
	return strings.Join(out, "|")
}

// reading is a time limit as it was read.
type reading struct {
	limit directory.Limit
	fault Fault  // why it is none, or what was chosen; "" for a plain one
	text  string // as it was
}

// ok tells whether there is a limit.
func (r reading) ok() bool { return r.fault == "" || r.fault.Severity() != Error }

// ParseLimit reads a time limit from a number, a unit and a text, any of which may be empty. What it says in the end
// is the fault: none for a plain reading, a warning where something was chosen or converted, an error where there is
// no limit. A number without a unit is an error: nobody can tell a day from a working day.
func ParseLimit(amount, unit, text string) (directory.Limit, Fault) {
	r := readLimit(amount, unit, text)
	return r.limit, r.fault
}

func readLimit(amount, unit, text string) reading {
	r, other := readText(amount+" "+unit), readText(text)
	if strings.TrimSpace(amount) == "" || !r.ok() && other.ok() {
		return other
	}

	if words := codedUnits[strings.ToLower(unit)]; words != "" {
		r.text = amount + " " + words
	}
	return r
}

// codedUnits are what an editor is shown for the units of the National Portal's API.
var codedUnits = map[string]string{"working_day": "ngày làm việc", "day": "ngày", "hour": "giờ", "month": "tháng"}

// dayHours are the working hours of a day.
const dayHours = 8

// readText reads a limit from a phrase. Of several it takes the longest: the office is never promised less than it
// has.
func readText(s string) reading {
	r := reading{text: strings.TrimSpace(s)}
	f := normalize.Line(s)
	f = strings.TrimSuffix(strings.TrimSpace(withoutClock(f)), ".")
	found := amounts().FindAllStringSubmatch(f, -1)
	if len(found) == 0 {
		switch {
		case unstated().MatchString(f):
			r.fault = NoLimit
		case bare().MatchString(f):
			r.fault = LimitNoUnit
		case sameDay().MatchString(f):
			r.limit.Unit = directory.WorkingDay
		default:
			r.fault = LimitUnreadable
		}
		return r
	}

	r = r.longest(found)
	single := r.fault == "" || r.fault == LimitConverted
	if single && r.limit.Unit == directory.WorkingHour && r.limit.Amount > dayHours && sameDay().MatchString(f) {
		r.limit, r.fault = directory.Limit{}, LimitUnreadable // an hour of the clock, in words that are unknown here
	}
	return r
}

func (r reading) longest(found [][]string) reading {
	longest, distinct := -1.0, map[directory.Limit]bool{}
	converted := false
	for _, m := range found {
		for _, n := range m[1:3] {
			if n == "" {
				continue
			}
			l, exact, ok := limitOf(n, m[3])
			if !ok {
				r.fault = LimitUnreadable
				return r
			}
			distinct[l] = true
			if d := days(l); d > longest {
				r.limit, longest, converted = l, d, !exact
			}
		}
	}
	switch {
	case len(distinct) > 1:
		r.fault = LimitRange
	case converted:
		r.fault = LimitConverted
	}
	return r
}

// limitOf makes a limit of a number and a unit. Parts of days become working hours, eight to a day.
func limitOf(n, unit string) (l directory.Limit, exact, ok bool) {
	v, ok := fraction(n)
	if !ok {
		return l, false, false
	}
	for _, u := range units {
		if u.words != unit {
			continue
		}
		v *= u.times
		exact := u.exact && v == math.Trunc(v)
		if v > dayHours && (unit == "gio" || strings.HasPrefix(unit, "hour")) {
			exact = false // 24 hours of the clock are one day, and 24 of work are three
		}
		l.Unit = u.unit
		if v != math.Trunc(v) && u.unit != directory.WorkingHour {
			v, l.Unit = v*dayHours, directory.WorkingHour
		}
		v = math.Ceil(v - 1e-9)
		l.Amount = uint16(min(v, math.MaxUint16))
		return l, exact, v >= 0 && days(l) <= maxDays
	}
	return l, false, false
}

// fraction reads "10", "0,5", "0.5" and "1/2".
func fraction(s string) (float64, bool) {
	a, b, divided := strings.Cut(strings.ReplaceAll(s, ",", "."), "/")
	v, err := strconv.ParseFloat(a, 64)
	if err != nil {
		return 0, false
	}
	if divided {
		d, err := strconv.ParseFloat(b, 64)
		if err != nil || d == 0 {
			return 0, false
		}
		v /= d
	}
	return v, true
}

// days puts a limit on one scale, in working days, for comparison alone: calendar days count as five of seven.
func days(l directory.Limit) float64 {
	switch l.Unit {
	case directory.Day:
		return float64(l.Amount) * 5 / 7
	case directory.WorkingHour:
		return float64(l.Amount) / dayHours
	}
	return float64(l.Amount)
}

// LimitWords tells a limit in a language.
func LimitWords(l directory.Limit, lang string) string {
	if l.Amount == 0 {
		return bilingual{"trong ngày làm việc", "the same working day"}.in(lang)
	}
	words := map[directory.TimeUnit]bilingual{
		directory.WorkingDay: {"ngày làm việc", "working days"}, directory.Day: {"ngày", "days"},
		directory.WorkingHour: {"giờ làm việc", "working hours"},
	}
	w, ok := words[l.Unit]
	switch {
	case !ok:
		return fmt.Sprint(l.Amount)
	case lang == "en" && l.Amount == 1:
		return "1 " + strings.TrimSuffix(w[1], "s")
	}
	return fmt.Sprintf("%d %s", l.Amount, w.in(lang))
}
