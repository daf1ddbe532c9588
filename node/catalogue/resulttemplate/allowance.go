package resulttemplate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Allowance is what the law grants by a procedure. Its document has the fields amount, month, born and group.
type Allowance struct {
	Rates []Rate `json:"rates,omitempty"` // the oldest first; each holds until the next
	Ages  []Age  `json:"ages,omitempty"`  // the first that fits the group holds
}

// Rate is the amount of an allowance from a day on.
type Rate struct {
	From   directory.Date `json:"from"`
	Amount uint64         `json:"amount"` // đồng
	// Least and Most stand in its place where the amount depends on the person.
	Least uint64 `json:"least,omitempty"`
	Most  uint64 `json:"most,omitempty"`
	Basis string `json:"basis"`
}

func (r Rate) allows(amount uint64) bool {
	return amount == r.Amount || r.Least <= amount && amount <= r.Most
}

// Age is the lowest age of a group of beneficiaries.
type Age struct {
	Group string `json:"group,omitempty"` // words of the group; "" fits all
	Years int    `json:"years"`
}

// AmountField is the id of the field that a rate fills in.
const AmountField = "amount"

// AllowanceFor finds an allowance as [Set.For] finds a document. It is zero if there is none.
func (s Set) AllowanceFor(procedure string) Allowance {
	a, found := s.Allowances[procedure]
	if !found && strings.Count(procedure, ".") > 1 {
		return s.AllowanceFor(procedure[:strings.LastIndex(procedure, ".")])
	}
	return a
}

// RateOn is zero where no rate is known for the day.
func (a Allowance) RateOn(day directory.Date) (rate Rate) {
	for _, r := range a.Rates {
		if r.From <= day {
			rate = r
		}
	}
	return rate
}

// readOf is the value of an entry, "" if it is missing or malformed.
func readOf(entries []Entry, id string) string {
	i := slices.IndexFunc(entries, func(e Entry) bool { return e.ID == id && e.Fault == "" })
	if i < 0 {
		return ""
	}
	return entries[i].read
}

// firstMonthsEnd sorts behind every day of the month from which the allowance is paid.
func firstMonthsEnd(entries []Entry, today directory.Date) directory.Date {
	return directory.Date(cmp.Or(readOf(entries, "month"), string(today[:len("2006-01")])) + "-31")
}

// FirstMonth is the month from which the allowance is paid, such as 01/2027.
func FirstMonth(entries []Entry, today directory.Date) string {
	parts := strings.Split(string(firstMonthsEnd(entries, today)), "-")
	return parts[1] + "/" + parts[0]
}

// OffRate tells whether the amount fits neither today's rate nor that of the first month.
func (a Allowance) OffRate(entries []Entry, today directory.Date) (amount uint64, off bool) {
	amount, err := strconv.ParseUint(readOf(entries, AmountField), 10, 64)
	rate := a.RateOn(today)
	if err != nil || rate == (Rate{}) {
		return amount, false
	}
	return amount, !rate.allows(amount) && !a.RateOn(firstMonthsEnd(entries, today)).allows(amount)
}

// TooYoung tells whether the person does not reach the age of the group by the end of the first month. Somebody whose
// birthday is not known counts as born on the first day of the year.
func (a Allowance) TooYoung(entries []Entry, today directory.Date) (bornIn, years int, young bool) {
	born, group := readOf(entries, "born"), normalize.Fold(readOf(entries, "group"))
	i := slices.IndexFunc(a.Ages, func(age Age) bool { return strings.Contains(group, normalize.Fold(age.Group)) })
	if i < 0 || len(born) < len("2006") {
		return 0, 0, false
	}
	bornIn, _ = strconv.Atoi(born[:4]) // it was read as a date
	years = a.Ages[i].Years
	reached := directory.Date(fmt.Sprintf("%04d%s", bornIn+years, born[4:]))
	return bornIn, years, reached > firstMonthsEnd(entries, today)
}

func (l *linter) allowance(path, procedure string, a Allowance) {
	d, _ := l.whole.For(procedure)
	l.require(a.Rates == nil || find(d.Fields, AmountField).Kind == Money, path+".rates",
		"the document needs the field amount, of the kind money")
	l.require(a.Ages == nil || find(d.Fields, "born").Kind == Past, path+".ages",
		"the document needs the field born, of the kind past")
	var before directory.Date
	for i, r := range a.Rates {
		at := fmt.Sprintf("%s.rates[%d]", path, i)
		l.require(r.From.Validate() == nil && r.From > before, at+".from", "give a day after that of the rate before")
		isOne := (r.Amount > 0) != (r.Most > 0) && r.Least <= r.Most && max(r.Amount, r.Most) < 1e15
		l.require(isOne && isPlain(r.Basis), at, "give an amount, or least and most, and the legal basis")
		before = r.From
	}
	for i, age := range a.Ages {
		l.require(age.Years > 0 && age.Years < 150, fmt.Sprintf("%s.ages[%d].years", path, i), "give an age")
	}
}
