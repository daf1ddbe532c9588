package resulttemplate

import (
	"slices"
	"strconv"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/document/wordform"
)

// Struck is what the specialist types for a blank that does not apply.
const Struck = "-"

// What is printed for such a blank, and for boxes.
const (
	dash     = "–"
	ticked   = "☒"
	unticked = "☐"
)

func isStruck(value string) bool {
	return slices.Contains([]string{Struck, dash, "—"}, strings.TrimSpace(value))
}

// These parts end with an option, or with the number of a character.
const (
	tickPart   = "tick_"
	crossPart  = "cross_" // inside a drawn box, a cell or dots
	letterPart = "letter_"
	restPart   = "rest_" // the last box takes all that is left
)

// partsOf names the part of a field that a tie prints. A tick has two, and boxes for letters have one each.
func partsOf(t wordform.Tie) (parts []string) {
	switch t.Part {
	case wordform.Tick:
		return []string{crossPart + t.Option, tickPart + t.Option}
	case wordform.Capitals:
		return []string{""}
	case wordform.Letters:
		for i := range len(t.At) - 1 {
			parts = append(parts, letterPart+strconv.Itoa(i))
		}
		return append(parts, restPart+strconv.Itoa(len(parts)))
	}
	return []string{string(t.Part)}
}

// sayTied prints the parts that only the blanks of a [Template] have. It is false for any other.
func (e Entry) sayTied(part string) (string, bool) {
	option, isTick := strings.CutPrefix(part, tickPart)
	switch {
	case !e.InTemplate():
		return "", false
	case isTick && option == e.read:
		return ticked, true
	case isTick:
		return unticked, true
	case part == crossPart+e.read:
		return "X", true
	case strings.HasPrefix(part, crossPart):
		return "", true
	case e.struck:
		return dash, true
	case strings.HasPrefix(part, letterPart), strings.HasPrefix(part, restPart):
		return e.sayLetters(part), true
	case part == "" || !e.Kind.isDate():
		return "", false
	case part == string(wordform.InWords):
		return i18n.SpellDate(e.read), true
	}
	numbers := append(strings.Split(e.read, "-"), dash, dash) // the day or month of a birth may be unknown
	return numbers[map[wordform.Part]int{wordform.Month: 1, wordform.Day: 2}[wordform.Part(part)]], true
}

func (e Entry) sayLetters(part string) string {
	whole := strings.Join(strings.Fields(e.Say("")), "")
	if e.Kind.isDate() {
		whole = strings.ReplaceAll(whole, "/", "")
	}
	_, number, _ := strings.Cut(part, "_")
	i, _ := strconv.Atoi(number) // partsOf wrote it
	letters := []rune(whole)
	switch {
	case i >= len(letters):
		return dash
	case strings.HasPrefix(part, restPart):
		return string(letters[i:])
	}
	return string(letters[i])
}

func (k Kind) isDate() bool { return k == Date || k == Past || k == Month }

// InTemplate tells whether the field is a blank of a [Template].
func (f Field) InTemplate() bool { return f.tied != nil }

// RowCount is the value of an entry of the kind [Rows]. A table has one row until that is known.
func (e Entry) RowCount() int {
	if n, err := strconv.Atoi(e.read); err == nil && e.Fault == "" {
		return n
	}
	return 1
}
