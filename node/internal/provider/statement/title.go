package statement

import (
	"regexp"
	"slices"
	"strings"

	"motcua/directory/fold"
	"motcua/node/vietqr"
)

var (
	// accountForm is a bank's number, or one of the Treasury's with its dots.
	accountForm = regexp.MustCompile(`\b\d(?:[ .-]?\d){5,}\b`)
	dateInText  = regexp.MustCompile(`\d\d?[-/.]\d\d?[-/.]\d{4}`)
	periodWords = regexp.MustCompile(`\b(tu|from)\b.*\b(den|to)\b`)
)

// readTitle takes account, currency and period from a row outside the transactions. Known tells that it had one.
func (r *reader) readTitle(i int) (known bool, _ *Note) {
	cells := r.sheet.Rows[i]
	for j := range cells {
		label, value, _ := strings.Cut(cellOf(cells, j), ":")
		role := wholeRole(label)
		if role != account && role != currency {
			continue
		}
		for k := j + 1; k < len(cells) && strings.Trim(value, ": ") == ""; k++ {
			value = cellOf(cells, k)
		}
		value = plain(strings.Trim(value, ": "))
		if known = true; role == currency && value != "" && !isDong(value) {
			return true, note("statement.currency", r.at(i, j), value)
		}
		if number := vietqr.Number(accountForm.FindString(referenceOf(value))); role == account && number != "" {
			if r.out.Account != "" && !SameAccount(r.out.Account, number) {
				return true, note("statement.two_accounts", r.out.Account, number)
			}
			r.out.Account = number
		}
	}
	return r.readPeriod(strings.Join(cells, " ")) || known, nil
}

func (r *reader) readPeriod(row string) bool {
	dates := dateInText.FindAllString(row, 3)
	if len(dates) != 2 || !periodWords.MatchString(fold.Fold(row)) {
		return false
	}
	for _, s := range dates {
		if day, ok := dayOf(s); ok {
			r.period = append(r.period, day)
		}
	}
	return true
}

// isDong is false for "USD", and for "nghìn đồng" and "1.000 đồng" too.
func isDong(unit string) bool {
	return !slices.ContainsFunc(fold.Words(unit), func(w string) bool {
		return !slices.Contains([]string{"vnd", "dong", "d", "viet", "nam", "vietnam", "vietnamese", "vn", "704"}, w)
	})
}

// SameAccount compares two numbers without their first zeros, which spreadsheets drop.
func SameAccount(a, b string) bool { return strings.TrimLeft(a, "0") == strings.TrimLeft(b, "0") }
