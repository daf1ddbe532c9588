package residents

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/node/idcard"
	"motcua/node/internal/offers/eligibility"
)

// maxText bounds a name or an address, in bytes.
const maxText = 200

var (
	// noValue matches what programs and people write into an empty cell.
	noValue = regexp.MustCompile(`^(|[-–—]+|NULL|null|#?N/A|n/a|NaN|\\N)$`)
	// These match folded cells.
	yes       = regexp.MustCompile(`^(x|v|co|yes|y|true|dang huong|co huong|[1-9][0-9 ]*(d|dong|vnd)?)$`)
	no        = regexp.MustCompile(`^(0( 0+)?|khong( co| huong)?|k|ko|no|n|false|chua( huong)?|binh thuong|thoat ngheo)$`)
	poor      = regexp.MustCompile(`^((ho )?(can )?ngheo|(near )?poor)$`)
	dead      = regexp.MustCompile(`^((da )?(chet|mat|tu tran|qua doi|khai tu)( (ngay|thang|nam|[0-9]+))*|dead|died|deceased)$`)
	moved     = regexp.MustCompile(`^(da )?chuyen (di|khau|noi)\b|^moved\b`)
	nearDeath = regexp.MustCompile(`\b(chet|mat|tu tran|qua doi|khai tu|tu vong|xoa|dead|died)\b`)
	citizen   = regexp.MustCompile(`\b(viet ?nam(ese)?|vnm?)\b`)
	total     = regexp.MustCompile(`^(tong( cong| so)?|total)\b`)
)

// cells are the texts of a row in the columns of one kind, without the empty ones.
func (t *table) cells(row int, c Column) (out []string) {
	for _, j := range t.at[c] {
		if text := input.Line(t.Text(catalogue.Cell{Row: row, Column: j})); !noValue.MatchString(text) {
			out = append(out, text)
		}
	}
	return out
}

func (t *table) text(row int, c Column) string { return strings.Join(t.cells(row, c), " ") }

// isData tells a person from empty rows, repeated headings, numbers of columns, names of hamlets, sums and signatures.
func (t *table) isData(row int) bool {
	name, rest := t.text(row, Name), t.text(row, Number)+t.text(row, Born)
	switch {
	case rest == "":
		return name != "" && t.text(row, Died)+t.text(row, Status) != ""
	case name != "" && strings.Trim(name+rest, "0123456789()ABCDEFGH ") == "" && len(name+rest) < 16:
		return false
	}
	return columnOf(t.text(row, Number)) != Number && !total.MatchString(fold.Fold(name))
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
	if cells := t.Rows[row]; strings.TrimSpace(strings.Join(cells[min(len(cells), t.width()):], "")) != "" {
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
	r.Address = strings.Join(t.cells(row, Address), ", ")
	fail(Address, textFault(r.Address, false))
	r.Sex, r.Phone = cmp.Or(sexOf(t.text(row, Sex)), idcard.SexOf(number)), phoneOf(t.text(row, Phone))
	if group := t.text(row, Ethnicity); textFault(group, true) == "" {
		r.Ethnicity = group
	}
	t.readFacts(row, &r, fail)
	return r, at
}

// width is the number of columns below the headings. The last may be that of women's dates of birth.
func (t *table) width() int { return max(len(t.Rows[t.heading]), slices.Max(t.at[Born])+1) }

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
		for _, cell := range t.cells(row, tick.column) {
			word := fold.Fold(cell)
			is := yes.MatchString(word) || strings.ContainsAny(cell, "✓✔☑×") ||
				tick.column == Household && poor.MatchString(word)
			if state(tick.fact, is); !is && !no.MatchString(word) {
				fail(tick.column, Unclear)
			}
		}
	}
	nation := fold.Fold(t.text(row, Nationality))
	state(eligibility.Foreign, nation != "" && !citizen.MatchString(nation))
	if died := t.text(row, Died); died != "" && !no.MatchString(fold.Fold(died)) {
		state(eligibility.Death, true)
		if day := directory.Date(t.date(row, Died, "")); day.Validate() == nil {
			r.Died = day
		}
	}
	for _, cell := range t.cells(row, Status) {
		words := fold.Fold(cell)
		state(eligibility.Death, dead.MatchString(words))
		state(eligibility.Moved, moved.MatchString(words))
		if !r.Dead() && nearDeath.MatchString(words) { // "chồng đã mất", "mất thẻ"
			fail(Status, Unclear)
		}
	}
}
