package statement

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/document/vietqr"
)

var (
	// accountForm is a bank's number, or one of the Treasury's with its dots.
	accountForm = lazy.Regexp(`\b\d(?:[ .-]?\d){5,}\b`)
	dateInText  = lazy.Regexp(`\d\d?[-/.]\d\d?[-/.]\d{4}`)
	periodWords = lazy.Regexp(`\b(tu|from)\b.*\b(den|to)\b`)
	// These match within a folded title.
	accountInTitle = lazy.Regexp(`\b(?:so tai khoan|tai khoan(?: so)?|so tk|stk|^tk|` +
		`account(?: no| number)?)\.? ?` +
		`(?:\(?` + foreignMoney + `\)?|\([a-z]{3}\)|vnd)?(?: so)?[: ']*` +
		`(\d(?:[ .-]?\d){5,})\b(?:[ (/|-]*` + foreignMoney + `)?`)
	currencyInTitle = lazy.Regexp(`\b(?:loai tien|tien te|currency)[: |]*` + foreignMoney)
)

const foreignMoney = `(usd|eur|jpy|cny|gbp|aud|cad|chf|hkd|krw|sgd|thb|rub|nzd|twd|myr|lak|khr|inr|sek|nok|dkk)\b`

// readAbove reads a row above the table. There a label may stand anywhere in a title.
func (r *reader) readAbove(i int) *Note {
	if _, n := r.readTitle(i); n != nil {
		return n
	}
	cells := r.sheet.Rows[i]
	r.readStated(i)
	if looksLikeEntry(cells) {
		return nil
	}
	for j := range cells {
		title := cellOf(cells, j)
		if title == "" {
			continue
		}
		if !accountForm().MatchString(title) {
			title += " " + nextText(cells, j)
		}
		if n := r.readWithin(normalize.Line(title), r.at(i, j)); n != nil {
			return n
		}
	}
	return nil
}

func (r *reader) readWithin(title, cell string) *Note {
	if m := currencyInTitle().FindStringSubmatch(title); m != nil {
		return note("statement.currency", cell, strings.ToUpper(m[1]))
	}
	m := accountInTitle().FindStringSubmatch(title)
	if m == nil {
		return nil
	}
	if unit := cmp.Or(m[3], m[1]); !isDong(unit) {
		return note("statement.currency", cell, strings.ToUpper(unit))
	}
	if dateInText().FindString(m[2]) == m[2] {
		return nil
	}
	return r.setAccount(vietqr.Number(m[2]))
}

func (r *reader) setAccount(number string) *Note {
	if r.out.Account != "" && !SameAccount(r.out.Account, number) {
		return note("statement.two_accounts", r.out.Account, number)
	}
	r.out.Account = number
	return nil
}

// nextText is the first text to the right of a cell.
func nextText(cells []string, j int) string {
	for k := j + 1; k < len(cells); k++ {
		if s := strings.Trim(cellOf(cells, k), ": "); s != "" {
			return s
		}
	}
	return ""
}

// readStated notes a total of the money that came, and a closing balance. Each stands behind its label, or below it.
func (r *reader) readStated(i int) {
	cells := r.sheet.Rows[i]
	for j := range cells {
		label, behind, _ := strings.Cut(cellOf(cells, j), ":")
		below := r.sheet.Text(catalogue.Cell{Row: i + 1, Column: j})
		switch {
		case isCreditTotal(label):
			r.stated = appendStated(r.stated, i, behind, nextText(cells, j), below)
		case isClosing(label):
			r.closing = appendStated(r.closing, i, behind, nextText(cells, j), below)
		}
	}
}

// appendStated appends the first of some cells that is an amount.
func appendStated(all []statedTotal, row int, cells ...string) []statedTotal {
	for _, cell := range cells {
		if sum, ok := money(cell); ok && !blank(cell) {
			return append(all, statedTotal{row: row, sum: sum})
		}
	}
	return all
}

var closingLabel = lazy.Regexp(`^((so )?du cuoi( ky)?( |$))?((closing|ending) balance)?$`)

func isClosing(label string) bool {
	label = strings.Join(words(label), " ")
	return label != "" && closingLabel().MatchString(label)
}

func isCreditTotal(label string) bool {
	label, _, _ = strings.Cut(label, "/")
	rest := slices.DeleteFunc(words(label), func(w string) bool {
		return slices.Contains([]string{"tong", "cong", "total", "trong", "ky"}, w)
	})
	heading, turnover := strings.CutPrefix(strings.Join(rest, " "), "doanh so ")
	return wholeRole(heading) == credit && (turnover || catalogue.IsTotal(label))
}

// readTitle takes account, currency and period from a row outside the transactions. Known tells that it had one.
func (r *reader) readTitle(i int) (known bool, _ *Note) {
	cells := r.sheet.Rows[i]
	for j := range cells {
		label, value, _ := strings.Cut(cellOf(cells, j), ":")
		role := wholeRole(label)
		if role != account && role != currency {
			continue
		}
		value = plain(cmp.Or(strings.Trim(value, ": "), nextText(cells, j)))
		if known = true; role == currency && value != "" && !isDong(value) {
			return true, note("statement.currency", r.at(i, j), value)
		}
		if number := vietqr.Number(accountForm().FindString(referenceOf(value))); role == account && number != "" {
			if n := r.setAccount(number); n != nil {
				return true, n
			}
		}
	}
	return r.readPeriod(strings.Join(cells, " ")) || known, nil
}

func (r *reader) readPeriod(row string) bool {
	dates := dateInText().FindAllString(row, 3)
	if len(dates) != 2 || !periodWords().MatchString(normalize.Fold(row)) {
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
	return !slices.ContainsFunc(normalize.Words(unit), func(w string) bool {
		return !slices.Contains([]string{"vnd", "dong", "d", "viet", "nam", "vietnam", "vietnamese", "vn", "704"}, w) &&
			w != "currency" // the label's English half may stand in the cell of its value
	})
}

// SameAccount compares two numbers without their first zeros, which spreadsheets drop.
func SameAccount(a, b string) bool { return strings.TrimLeft(a, "0") == strings.TrimLeft(b, "0") }
