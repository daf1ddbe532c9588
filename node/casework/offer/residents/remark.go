package residents

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/dossier/eligibility"
)

// Answers about a remark. The others are named as their facts.
const (
	LivesHere = "resident" // the remark changes nothing
	HasDied   = "dead"
)

// footnote is the kind of question about a remark that does not show whom it is about.
const footnote = "footnote"

// Answers lists what a remark may mean, by the column of its question.
func Answers(column string) []string {
	if column == footnote {
		return []string{LivesHere}
	}
	return []string{
		LivesHere, HasDied, eligibility.Moved, eligibility.Insured, eligibility.Pension, eligibility.Allowance,
		eligibility.Poor, eligibility.Foreign,
	}
}

// A remark is a text about a person that is no value of a known column.
type remark struct {
	words  string
	answer string // "" while nobody has said what it means
}

// fact is what a remark states, "" for nothing.
func (r remark) fact() string {
	switch r.answer {
	case LivesHere:
		return ""
	case HasDied:
		return eligibility.Death
	}
	return r.answer
}

const thenADate = `( (ngay|thang|nam|[0-9]+))*`

var (
	// These match whole folded texts: a remark that is only partly known is asked about.
	dead    = lazy.Regexp(`^((da mat|(da )?(chet|tu tran|tu vong|qua doi|khai tu))` + thenADate + `|dead|died|deceased)$`)
	moved   = lazy.Regexp(`^((da )?chuyen di` + thenADate + `|moved( away)?)$`)
	resides = lazy.Regexp(`^((dang )?(thuong tru|cu tru|sinh song)|con song|resident|alive)$`)

	positionHeading = lazy.Regexp(`^(stt|tt|so tt|so thu tu|no)$`)
	givenHeading    = lazy.Regexp(`^(ten|given name|first name)$`)

	afterName  = lazy.Regexp(`[(\[{,;:*†+?\p{So}]| [-–—/]|[-–—] | \d+[/.]\d`)
	lowerAtEnd = lazy.Regexp(` [\p{Lu}\d]\S*( \p{Ll}+)+$`)
	inBrackets = lazy.Regexp(`[(\[][^)\]]+`)
	someWord   = lazy.Regexp(`\pL\pL`)
)

var statementWords = []string{
	" đã ", " chết ", " mất ", " từ trần ", " qua đời ", " khai tử ", " tử vong ", " chuyển ", " cố ",
	" đang hưởng ", " da chet ", " da mat ", " chuyen di ", " deceased ", " deaths ", " moved ",
}

// isStatement tells a sentence from a name, an address or a title. It leads to a question, and never to a fact.
func isStatement(text string) bool {
	spaced := strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) {
			return ' '
		}
		return unicode.ToLower(r)
	}, " "+text+" ")
	return slices.ContainsFunc(statementWords, func(w string) bool { return strings.Contains(spaced, w) })
}

// maxNameWords bounds the words of a name that is taken without a question.
const maxNameWords = 6

// cutRemark divides a cell into a name and a remark. Where the name's end does not show, both are the whole cell.
func cutRemark(cell string) (name, words string) {
	name = strings.Join(strings.Fields(cell), " ")
	whole := name
	if at := afterName().FindStringIndex(whole); at != nil {
		name = strings.TrimSpace(whole[:at[0]])
		words = strings.Trim(whole[at[0]:], " ()[]{},;:-–—/")
	}

	count := strings.Count(name, " ") + 1
	runsOn := count > maxNameWords || isStatement(name) || lowerAtEnd().MatchString(name)
	if runsOn || count == 1 && words != "" {
		return whole, whole
	}
	return name, words
}

func (t *table) ask(words string) remark {
	return remark{words, t.meanings.Ask(string(Status), words)}
}

// labelled puts the heading before some words, or else the column's letter: "x" means something else in each column.
func (t *table) labelled(column int, words string) string {
	if normalize.Fold(words) == "" { // an answer is remembered by letters and digits alone
		words = fmt.Sprintf("%s %U", words, []rune(words))
	}
	return cmp.Or(t.heading(column), catalogue.ColumnName(column)) + ": " + words
}

func (t *table) heading(column int) string {
	if column >= len(t.Headings) {
		return ""
	}
	return input.Line(t.Headings[column])
}

// ownRemark reads words that are surely about the person of their row.
func (t *table) ownRemark(column int, words string) remark {
	_, isTick := catalogue.YesNo(words)
	switch folded := normalize.Fold(words); {
	case isTick, !someWord().MatchString(words), strings.Contains(words, "?"):
		return t.ask(t.labelled(column, words))
	case dead().MatchString(folded), strings.EqualFold(words, "mất"): // "mắt" is an eye
		return remark{words, HasDied}
	case moved().MatchString(folded):
		return remark{words, eligibility.Moved}
	case resides().MatchString(folded):
		return remark{words, LivesHere}
	}
	return t.ask(words)
}

// remarks returns those in the cells of a row.
func (t *table) remarks(row int) (out []remark) {
	name := t.text(row, Name)
	if _, words := cutRemark(name); words != "" {
		out = append(out, t.ownRemark(t.At(Name)[0], words))
	}

	ofName := t.Filled(row, Name)
	for j := range max(len(t.Columns), len(t.Rows[row])) {
		cell := strings.ReplaceAll(t.Cell(row, j), "\n", " ")
		if cell == "" || slices.Contains(ofName, j) {
			continue
		}

		switch c := t.kind(j); {
		case c == Status:
			out = append(out, t.ownRemark(j, cell))
		case c == givenName && strings.HasSuffix(name, cell):
		case c == unknown: // the question is about its heading
			out = append(out, remark{words: t.labelled(j, cell)})
		default:
			if words := beyondValue(c, cell); words != "" {
				out = append(out, t.ask(t.labelled(j, words)))
			}
		}
	}
	return out
}

// beyondValue returns the words of a cell that are no value of its column, "" for none.
func beyondValue(c Column, cell string) string {
	isValue := true
	switch c {
	case unheaded, givenName:
		isValue = false
	case Household, Insured, Pension, Allowance, Died, Left:
		_, isValue = ticked(cell, c)
	case position, Phone, Sex:
		_, isTick := catalogue.YesNo(cell)
		isValue = isTick || sexOf(cell) != "" || !someWord().MatchString(cell)
	case Address, Ethnicity, Nationality:
		if isStatement(cell) {
			return cell
		}
		bracketed := strings.TrimLeft(strings.Join(inBrackets().FindAllString(cell, -1), " "), "([")
		return cmp.Or(bracketed, sentenceIn(cell))
	}

	if isValue {
		return ""
	}
	return cell
}

// The kinds of columns from which no value is taken.
const (
	unknown   Column = "unknown"
	unheaded  Column = "unheaded"
	ignored   Column = catalogue.Ignored
	position  Column = "position"   // it counts the rows
	givenName Column = "given_name" // it repeats the end of the name
)

func (t *table) kind(column int) Column {
	if column >= len(t.kinds) {
		return unheaded
	}
	return t.kinds[column]
}

// findKind says what a column holds, and asks about an unknown heading.
func (t *table) findKind(column int) Column {
	c, heading := t.Columns[column], t.heading(column)
	folded := normalize.Fold(heading)

	switch {
	case c != "" && c != subheading:
		return c
	case positionHeading().MatchString(folded), folded == "" && t.countsRows(column):
		return position
	case heading == "":
		return unheaded
	case t.meanings.Heading(heading) == catalogue.Ignored:
		return ignored
	case givenHeading().MatchString(folded):
		return givenName
	case c == subheading:
		t.meanings.Ask("", heading)
	}
	return unknown
}

// countsRows tells whether a column before the name has a rising number for each person.
func (t *table) countsRows(column int) bool {
	last := -1
	for _, row := range t.Records {
		if t.text(row, Number) == "" {
			continue
		}
		n, err := strconv.Atoi(plain(t.Cell(row, column)))
		if err != nil || n <= last {
			return false
		}
		last = n
	}
	return column < t.At(Name)[0]
}
