package residents

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/node/idcard"
	"motcua/node/internal/base/lazy"
	"motcua/node/internal/offers/eligibility"
)

// maxText bounds a name or an address, in bytes.
const maxText = 200

var (
	// These match folded cells.
	receives   = lazy.Regexp(`^(dang huong|co huong|[1-9][0-9 ]*(d|dong|vnd)?)$`)
	lacks      = lazy.Regexp(`^(0 0+|(khong|chua) huong|binh thuong|(thoat|khong) ngheo|(con |dang )?song|alive)$`)
	dayOfDeath = lazy.Regexp(`[0-9]|^((khong|chua) (ro|nho|biet)( ngay)?|unknown)$`)
	// emptyDate is how programs show a date that has no value. A dummyDate may also be an unknown day.
	emptyDate = lazy.Regexp(`^(0+|00? 0?1 1900|0?1 00? 1900|1900 01 00)( 0+)*$`)
	dummyDate = lazy.Regexp(`\b(0001|1753|1899|1900|9999)\b`)
	arrived   = lazy.Regexp(
		`^((da )?chuyen (khau|noi( o)?) (den|ve)|moved (in|here|back))\b|\b(quay|tro) (ve|lai)\b`)
	poor = lazy.Regexp(`^((ho )?(can )?ngheo|(near )?poor)$`)
	dead = lazy.Regexp(
		`^((da )?(chet|mat|tu tran|tu vong|qua doi|khai tu)( (ngay|thang|nam|[0-9]+))*|dead|died|deceased)$`)
	moved     = lazy.Regexp(`^(da )?chuyen (di|khau|noi)\b|^moved\b`)
	nearDeath = lazy.Regexp(`\b(chet|mat|tu tran|qua doi|khai tu|tu vong|xoa|dead|died)\b`)
	citizen   = lazy.Regexp(`\b(viet ?nam(ese)?|vnm?)\b`)
	formerly  = lazy.Regexp(`\b(goc|thoi|khong|mat|not|non|former)\b`)
)

func (t *table) text(row int, c Column) string {
	return strings.ReplaceAll(t.Value(row, c), "\n", " ")
}

// section matches the name of a hamlet above its people, in lower case.
var section = lazy.Regexp(`^([ivx\d]+[.)] ?)?(thôn|tổ|ấp|khu phố|khóm|xóm|tdp) `)

// isSection tells whether a row only names a hamlet.
func (t *table) isSection(row int) bool {
	for _, c := range Columns() {
		if text := t.text(row, c); text != "" && !section().MatchString(strings.ToLower(text)) {
			return false
		}
	}
	return true
}

// ticked reads a cell that says yes or no. Known is false for any other.
func ticked(cell string, c Column) (is, known bool) {
	if is, known := catalogue.YesNo(cell); known {
		return is, true
	}
	words := fold.Fold(cell)
	switch {
	case lacks().MatchString(words), emptyDate().MatchString(words):
		return false, true
	case c == Died && dummyDate().MatchString(words):
		return false, false
	case c == Died:
		is = dead().MatchString(words) || dayOfDeath().MatchString(words)
	default:
		is = receives().MatchString(words) || c == Household && poor().MatchString(words)
	}
	return is, is
}

// resident reads a row. The place has a reason if the row has a fault.
func (t *table) resident(row int) (r eligibility.Resident, at Skipped) {
	at = Skipped{Sheet: t.Name, Row: row + 1}
	fail := func(c Column, why Fault) {
		if at.Why == "" && why != "" {
			at.Column, at.Why = c, why
		}
	}
	if t.Hidden.Row(row) {
		fail("", Hidden)
	}
	if t.Stray(row) != "" {
		fail("", Shifted)
	}
	r.Name = strings.Join(strings.Fields(t.text(row, Name)), " ")
	fail(Name, textFault(r.Name, true))
	number := personalNumber(t.text(row, Number))
	r.Born = t.date(row, Born, eligibility.BirthYear(number))
	fail(Number, valueFault(t.text(row, Number), number))
	fail(Born, valueFault(t.text(row, Born), r.Born))
	if r.Identity = number; r.Born != "" && r.Born[:4] != eligibility.BirthYear(number) {
		fail(Number, OtherYear)
	}
	r.Address = t.address(row)
	fail(Address, textFault(r.Address, false))
	r.Sex, r.Phone = cmp.Or(sexOf(t.text(row, Sex)), idcard.SexOf(number)), phoneOf(t.text(row, Phone))
	if group := t.text(row, Ethnicity); textFault(group, true) == "" {
		r.Ethnicity = group
	}
	t.readFacts(row, &r, fail)
	return r, at
}

func textFault(text string, needed bool) Fault {
	switch {
	case text == "" && needed:
		return Missing
	case len(text) > maxText || catalogue.Damaged(text):
		return Unclear
	}
	return ""
}

func valueFault(typed, read string) Fault {
	switch {
	case typed == "":
		return Missing
	case read == "":
		return Unclear
	}
	return ""
}

// plain takes off what keeps a number a text in a spreadsheet, and the decimals that one gets there.
func plain(cell string) string {
	return strings.TrimSuffix(strings.TrimSuffix(strings.Trim(input.Plain(cell), `'="`), ".00"), ".0")
}

// personalNumber gives back the one or two zeros that a spreadsheet takes off the front. The nine digits of an old
// card are no such number.
func personalNumber(cell string) string {
	n := strings.NewReplacer(" ", "", ".", "", ",", "", "-", "").Replace(plain(cell))
	if len(n) == 10 || len(n) == 11 {
		n = "00"[:12-len(n)] + n
	}
	if eligibility.BirthYear(n) == "" || !directory.ValidIdentity(n) {
		return ""
	}
	return n
}

// phoneOf is "" for what is no telephone number: the person then gets a letter.
func phoneOf(cell string) string {
	n := directory.NormalPhone(plain(cell))
	if len(n) == 9 && n[0] != '0' {
		n = "0" + n
	}
	if !directory.ValidPhone(n) {
		return ""
	}
	return n
}

func sexOf(cell string) string {
	switch fold.Fold(cell) {
	case "nam", "male":
		return idcard.Male
	case "nu", "female":
		return idcard.Female
	}
	return ""
}

func (t *table) readFacts(row int, r *eligibility.Resident, fail func(Column, Fault)) {
	state := func(fact string, holds bool) {
		if holds && !slices.Contains(r.Facts, fact) {
			r.Facts = append(r.Facts, fact)
		}
	}
	for _, tick := range []struct {
		column Column
		fact   string
	}{
		{Household, eligibility.Poor}, {Insured, eligibility.Insured}, {Pension, eligibility.Pension},
		{Allowance, eligibility.Allowance},
	} {
		for _, cell := range t.Values(row, tick.column) {
			is, known := ticked(cell, tick.column)
			state(tick.fact, is)
			if !known {
				fail(tick.column, Unclear)
			}
		}
	}
	nation := fold.Fold(t.text(row, Nationality))
	state(eligibility.Foreign, nation != "" && !citizen().MatchString(nation))
	if citizen().MatchString(nation) && formerly().MatchString(nation) { // "Mỹ, gốc Việt Nam"
		fail(Nationality, Unclear)
	}
	for _, cell := range t.Values(row, Died) {
		is, known := ticked(cell, Died)
		state(eligibility.Death, is)
		if !known {
			fail(Died, Unclear)
		}
	}
	if r.Dead() {
		if day := directory.Date(t.date(row, Died, "")); day.Validate() == nil {
			r.Died = day
		}
	}
	for _, j := range t.Filled(row, Status) {
		fact, known := t.statusFact(row, j)
		state(fact, fact != "")
		if !known && !r.Dead() {
			fail(Status, Unclear)
		}
	}
	if !r.Dead() && t.mayBeGone(row) {
		fail(Status, Unclear)
	}
}
