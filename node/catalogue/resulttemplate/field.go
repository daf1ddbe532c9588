package resulttemplate

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"motcua/directory"
	"motcua/directory/catalogue/law"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
)

// Field is a fact that a document states.
type Field struct {
	ID    string         `json:"id"`
	Label directory.Text `json:"label"`
	Hint  directory.Text `json:"hint,omitzero"`
	Kind  Kind           `json:"kind,omitempty"`
	// From are texts that name answers of the form. The first whose answers are all given is taken. {id=words} prints
	// nothing, and demands that answer.
	From    []string `json:"from,omitempty"`
	After   string   `json:"after,omitempty"` // of a date: the id of a date that is not later
	Options []Option `json:"options,omitempty"`

	// Only the blanks of a [Template] have these.
	Optional bool     `json:"-"` // it may be [Struck]
	Table    string   `json:"-"` // of a cell: the id of the field that counts the rows
	Row      int      `json:"-"`
	Like     string   `json:"-"` // see [Blank]
	tied     []string // the parts that are printed
}

// Kind is what a field holds. The zero kind is a line of text.
type Kind string

// The kinds.
const (
	Lines  Kind = "lines"
	Date   Kind = "date"
	Past   Kind = "past" // a date until today; its day, or day and month, may be unknown
	Month  Kind = "month"
	Number Kind = "number"
	Whole  Kind = "whole" // a whole number from 1: a count or a year
	Money  Kind = "money" // đồng; it has the part "words"
	Choice Kind = "choice"
	Bases  Kind = "bases" // the full title of a law on each line
	Rows   Kind = "rows"  // how many a table of a [Template] has
)

// Option is one answer of a choice.
type Option struct {
	ID    string         `json:"id"`
	Label directory.Text `json:"label"`
	// When are the answers of the form that mean this option, beside its label.
	When []string `json:"when,omitempty"`
	// Says is its wording, by part: "text" for {field}, and another for {field.part}. It may name fields, which are
	// asked only with this option. Without Says the label is printed.
	Says map[string]string `json:"says,omitempty"`
}

const mainPart = "text"

// Fault is why an entry cannot be printed. Its value names its words in package i18n.
type Fault string

// The faults, beside those that bear the name of a [Kind] and mean that the value is not of that kind.
const (
	Empty  Fault = "empty"
	Early  Fault = "early"   // before the date that it must follow
	NoRoom Fault = "no_room" // more rows than the table can take
)

// Entry is a field as it stands in one draft.
type Entry struct {
	Field
	Taken string // from the dossier; "" if that does not say it
	Value string // what was typed, or else Taken; of a choice, the id of the option
	Fault Fault  // "" if it can be printed
	Spare bool   // a cell below the last row: it is struck out, and not asked
	// Calls are the entries that are printed only with some options of a choice, by the id of the option.
	Calls map[string][]Entry

	read   string // the value in its one spelling
	struck bool
}

// Enter reads what was typed for a field, if anything was, and else what was taken.
func Enter(f Field, taken string, typed map[string]string, today directory.Date) Entry {
	e := Entry{Field: f, Taken: taken, Value: taken}
	if v, ok := typed[f.ID]; ok {
		e.Value = v
	}
	var ok bool
	e.read, ok = f.parse(e.Value, today)
	switch {
	case f.Optional && isStruck(e.Value):
		e.struck, e.read = true, ""
	case !strings.ContainsFunc(e.Value, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }):
		e.Fault = Empty // a row of dots is no value
	case !ok:
		e.Fault = Fault(f.Kind)
	}
	return e
}

var (
	decimal     = lazy.Regexp(`^(\d+|[1-9]\d{0,2}(\.\d{3})+)(,\d+)?$`)
	wholeNumber = lazy.Regexp(`^(0*[1-9]\d*|[1-9]\d{0,2}(\.\d{3})+)$`)
)

func (f Field) parse(value string, today directory.Date) (string, bool) {
	switch f.Kind {
	case Lines:
		return input.Text(value), true
	case Bases:
		return parseBases(value)
	case Date:
		return input.Date(value)
	case Past:
		date, ok := input.Date(value)
		if !ok {
			date, ok = input.PartialDate(value)
		}
		return date, ok && date <= string(today)
	case Month:
		month, ok := input.PartialDate(value)
		return month, ok && len(month) == len("2006-01")
	case Number:
		return input.Plain(value), decimal().MatchString(input.Plain(value))
	case Whole:
		return input.Plain(value), wholeNumber().MatchString(input.Plain(value))
	case Money:
		dong, ok := input.Money(value)
		return strconv.FormatUint(dong, 10), ok && dong > 0 && dong < 1e15
	case Rows:
		n, err := strconv.Atoi(input.Plain(value))
		return strconv.Itoa(n), err == nil && n >= 1 && n <= MaxRows
	case Choice:
		return value, slices.ContainsFunc(f.Options, func(o Option) bool { return o.ID == value })
	}
	return input.Line(value), true
}

// parseBases words each line as a result cites it, whether or not it was typed so.
func parseBases(value string) (string, bool) {
	var lines []string
	for line := range strings.Lines(input.Text(value)) {
		if line = strings.TrimPrefix(strings.Trim(line, " ;.\n"), "Căn cứ "); line == "" {
			continue
		}
		if !law.IsCitation(line) {
			return "", false
		}
		lines = append(lines, i18n.VI.T("proposal.basis", line))
	}
	return strings.Join(lines, "\n"), true
}

// Option finds an option of a choice; it is zero if there is none.
func (f Field) Option(id string) Option {
	for _, o := range f.Options {
		if o.ID == id {
			return o
		}
	}
	return Option{}
}

// Parts are the ways in which a field is printed. The first is "".
func (f Field) Parts() []string {
	parts := append([]string{""}, f.tied...)
	if f.Kind == Money {
		parts = append(parts, "words")
	}
	for _, o := range f.Options {
		for part := range o.Says {
			if part != mainPart {
				parts = append(parts, part)
			}
		}
	}
	sorting.Sort(parts)
	return slices.Compact(parts)
}

// Say prints a part of an entry that has no fault. The words of a choice are the editor's, and may have fields of a
// Word template. All others are somebody's text.
func (e Entry) Say(part string) string {
	if words, ok := e.sayTied(part); ok {
		return words
	}
	switch e.Kind {
	case Date, Past, Month:
		numbers := strings.Split(e.read, "-")
		slices.Reverse(numbers)
		return strings.Join(numbers, "/")
	case Money:
		dong, _ := strconv.ParseInt(e.read, 10, 64)
		if part != "" {
			return i18n.SpellAmount(uint64(dong))
		}
		return i18n.VI.Number(dong)
	case Choice:
		o := e.Option(e.read)
		if o.Says == nil {
			return o.Label.VI
		}
		if part == "" {
			part = mainPart
		}
		return inWord(o.Says[part])
	}
	return e.read
}

// Facts are what a dossier says.
type Facts struct {
	Answers                 map[string]string // as words, by id
	Name, Identity, Address string            // of the applicant
	Phone, Email            string
	Received                string // the day of acceptance, as it is printed
	Today                   directory.Date
	Rate                    Rate // of its allowance today, zero for none
}

// personField is the id of the field that names whom a document is for.
const personField = "name"

// Entries are all fields of the document, in their order. The applicant's number and address are taken only while
// the document is for the applicant: a child must not get those of its mother.
func (d Document) Entries(facts Facts, typed map[string]string) (all []Entry) {
	applicant := map[string]string{
		ApplicantName: facts.Name, "dossier.phone": facts.Phone, "dossier.email": facts.Email, Received: facts.Received,
	}
	if d.Template != nil { // its editor has chosen them, and it may name nobody
		applicant[ApplicantIdentity], applicant["dossier.address"] = facts.Identity, facts.Address
	}
	rows := map[string]int{}
	answer := func(id string) string {
		if strings.HasPrefix(id, "dossier.") {
			return applicant[id]
		}
		return facts.Answers[id]
	}
	for _, f := range d.Fields {
		if f.Row > rows[f.Table] {
			all = append(all, Entry{Field: f, Spare: true, struck: true})
			continue
		}
		taken := f.take(answer)
		if rate := facts.Rate; f.ID == AmountField && rate.Amount > 0 {
			taken = i18n.VI.Number(int64(rate.Amount))
			f.Hint = directory.Text{VI: rate.Basis, EN: rate.Basis}
		}
		e := Enter(f, taken, typed, facts.Today)
		if f.ID == personField && strings.EqualFold(e.read, input.Line(facts.Name)) {
			applicant[ApplicantIdentity], applicant["dossier.address"] = facts.Identity, facts.Address
		} else if f.ID == personField {
			applicant[ApplicantIdentity], applicant["dossier.address"] = "", ""
		}
		if f.Kind == Rows {
			rows[f.ID] = e.RowCount()
		}
		isLater := func(first Entry) bool { return first.ID == f.After && first.Fault == "" && first.read > e.read }
		if e.Fault == "" && f.After != "" && slices.ContainsFunc(all, isLater) {
			e.Fault = Early
		}
		all = append(all, e)
	}
	return all
}

// take is the first source of a field that the dossier has whole.
func (f Field) take(answer func(id string) string) string {
	for _, source := range f.From {
		whole := true
		value := named().ReplaceAllStringFunc(source, func(name string) string {
			id, wanted, isCondition := strings.Cut(strings.Trim(name, "{}"), "=")
			words := answer(id)
			if isCondition {
				whole = whole && words == wanted
				return ""
			}
			whole = whole && words != ""
			return words
		})
		if f.Kind == Choice {
			value = f.meaning(value)
		}
		if whole && value != "" {
			return value
		}
	}
	return ""
}

// meaning is the id of the option that an answer of the form means, "" for none.
func (f Field) meaning(answer string) string {
	same := func(s string) bool { return normalize.Fold(s) == normalize.Fold(answer) }
	among := func(s string) bool { // several ticks
		isIt := func(tick string) bool { return normalize.Fold(tick) == normalize.Fold(s) }
		return same(s) || f.InTemplate() && slices.ContainsFunc(strings.Split(answer, "; "), isIt)
	}
	for _, o := range f.Options {
		if same(o.Label.VI) || slices.ContainsFunc(o.When, among) {
			return o.ID
		}
	}
	return ""
}
