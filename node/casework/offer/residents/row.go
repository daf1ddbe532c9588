package residents

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/document/idcard"
	"motcua/node/dossier/eligibility"
)

// maxText bounds a name or an address, in bytes.
const maxText = 200

var (
	// These match folded cells.
	receives = lazy.Regexp(`^(dang huong|co huong|[1-9][0-9 ]*(d|dong|vnd)?)$`)
	lacks    = lazy.Regexp(`^(0 0+|(khong|chua) huong|binh thuong|(thoat|khong) ngheo|(con |dang )?song|alive)$`)
	someDay  = lazy.Regexp(`^((ngay|thang|nam|khoang|t|[0-9]+|am lich|al|am|pm|sa|ch) ?)+$|` +
		`^((khong|chua) (ro|nho|biet)( ngay)?|unknown)$`)
	// emptyDate is how programs show a date that has no value. A dummyDate may also be an unknown day.
	emptyDate = lazy.Regexp(`^(0+|00? 0?1 1900|0?1 00? 1900|1900 01 00)( 0+)*$`)
	dummyDate = lazy.Regexp(`\b(0001|1753|1899|1900|9999)\b`)
	poor      = lazy.Regexp(`^((ho )?(can )?ngheo|(near )?poor)$`)
	citizen   = lazy.Regexp(`\b(viet ?nam(ese)?|vnm?)\b`)
	formerly  = lazy.Regexp(`\b(goc|thoi|khong|mat|not|non|former)\b`)
)

func (t *table) text(row int, c Column) string {
	return strings.ReplaceAll(t.Value(row, c), "\n", " ")
}

// address joins the parts of the permanent address, or else those of the present one.
func (t *table) address(row int) string {
	var permanent, present []string
	for _, j := range t.Filled(row, Address) {
		if slices.Contains(t.present, j) {
			present = append(present, t.Cell(row, j))
		} else {
			permanent = append(permanent, t.Cell(row, j))
		}
	}
	return input.Line(cmp.Or(strings.Join(permanent, ", "), strings.Join(present, ", ")))
}

func isDay(cell string) bool {
	_, ok := catalogue.ReadMoment(cell)
	return ok || someDay().MatchString(normalize.Fold(cell))
}

// ticked reads a cell that says yes or no. Known is false for any other.
func ticked(cell string, c Column) (is, known bool) {
	if is, known := catalogue.YesNo(cell); known {
		return is, true
	}
	words := normalize.Fold(cell)
	switch {
	case lacks().MatchString(words), emptyDate().MatchString(words):
		return false, true
	case (c == Died || c == Left) && dummyDate().MatchString(words):
		return false, false
	case c == Died:
		is = dead().MatchString(words) || dead().MatchString("da "+words) || isDay(cell)
	case c == Left:
		is = moved().MatchString(words) || isDay(cell)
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
	if stray := t.Stray(row); stray != "" && !someWord().MatchString(stray) { // words are asked about
		fail("", Shifted)
	}
	r.Name, _ = cutRemark(t.text(row, Name))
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
	n := strings.Join(strings.FieldsFunc(plain(cell), func(r rune) bool { return strings.ContainsRune(" .,-", r) }), "")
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
	switch normalize.Fold(cell) {
	case "nam", "male":
		return idcard.Male
	case "nu", "female":
		return idcard.Female
	}
	return ""
}

func addFact(r *eligibility.Resident, fact string) {
	if fact != "" && !slices.Contains(r.Facts, fact) {
		r.Facts = append(r.Facts, fact)
	}
}

func (t *table) readFacts(row int, r *eligibility.Resident, fail func(Column, Fault)) {
	for _, tick := range []struct {
		column Column
		fact   string
	}{
		{Household, eligibility.Poor}, {Insured, eligibility.Insured}, {Pension, eligibility.Pension},
		{Allowance, eligibility.Allowance}, {Died, eligibility.Death}, {Left, eligibility.Moved},
	} {
		for _, cell := range t.Values(row, tick.column) {
			if is, _ := ticked(cell, tick.column); is { // other words are a remark
				addFact(r, tick.fact)
			}
		}
	}

	if nation := normalize.Fold(t.text(row, Nationality)); nation != "" && !citizen().MatchString(nation) {
		addFact(r, eligibility.Foreign)
	} else if formerly().MatchString(nation) { // "Mỹ, gốc Việt Nam"
		fail(Nationality, Unclear)
	}

	if r.Dead() {
		if day := directory.Date(t.date(row, Died, "")); day.Validate() == nil {
			r.Died = day
		}
	}
}

// maxShown bounds the characters that are shown of the remarks of one row.
const maxShown = 300

// readRemarks adds what the remarks about a row state. It returns the words of those that nobody has explained.
func (t *table) readRemarks(row int, r *eligibility.Resident) string {
	var open []string
	take := func(all []remark) {
		for _, said := range all {
			addFact(r, said.fact())
			if said.answer == "" {
				open = append(open, fmt.Sprintf("%.*s", maxShown, said.words))
			}
		}
	}

	take(t.remarks(row))
	if !r.Dead() {
		if t.around == nil {
			t.around = t.remarksAround()
		}
		take(t.around)
	}
	return fmt.Sprintf("%.*s", maxShown, strings.Join(open, "; "))
}
