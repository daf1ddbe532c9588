package migrate

import (
	"strconv"
	"strings"
	"time"

	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/node/base/officematch"
)

// row reads the cells of a row, by the ids of their columns. An empty cell gives the zero value. So does one that
// cannot be read, with a finding.
type row struct {
	spot
	cells  map[string]string
	office officematch.Verdict
}

func (r row) has(columns ...string) bool {
	for _, c := range columns {
		named := c == "procedure" && r.cells["title"] != ""
		if r.cells[c] == "" && !named {
			r.fail(c, "movein.empty")
			return false
		}
	}
	return true
}

func (r row) line(column string) string { return strings.Join(strings.Fields(r.cells[column]), " ") }

// rounded matches a long number of which a spreadsheet has kept the first digits alone.
var rounded = lazy.Regexp(`^\d([.,]\d+)?E\+?\d+$`)

// code reads a code or number, without the signs that keep a spreadsheet from computing with it.
func (r row) code(column string) string {
	s := strings.Trim(input.Code(r.cells[column]), `'="`)
	if rounded().MatchString(s) {
		r.fail(column, "movein.rounded", s)
	}
	return s
}

// digits reads a number that begins with 0, which a spreadsheet drops. Length is how many digits it has with it.
func (r row) digits(column string, length int) string {
	s := strings.TrimSuffix(r.code(column), ".0")
	if _, err := strconv.ParseUint(s, 10, 64); err == nil && len(s) == length-1 && s[0] != '0' {
		return "0" + s
	}
	return s
}

var zeroFraction = lazy.Regexp(`[.,]00?$`)

func (r row) number(column string, most uint64) uint64 {
	n, ok := input.Money(zeroFraction().ReplaceAllString(r.cells[column], ""))
	if r.cells[column] != "" && (!ok || n > most) {
		r.fail(column, "movein.number", r.cells[column])
		return 0
	}
	return n
}

func (r row) moment(column string) time.Time {
	t, ok := catalogue.ReadMoment(r.cells[column])
	if r.cells[column] != "" && !ok {
		r.fail(column, "movein.date", r.cells[column])
	}
	return t
}

// past reads a moment that has come.
func (r row) past(column string, now time.Time) time.Time {
	t := r.moment(column)
	if t.After(now) {
		r.fail(column, "movein.future", r.cells[column])
	}
	return t
}
