package residents

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/node/internal/base/lazy"
	"motcua/node/internal/offers/eligibility"
)

// The answers about a word of the column [Status].
const (
	LivesHere = "resident"
	HasDied   = "dead"
	HasMoved  = "moved"
)

var (
	// These match folded texts.
	noteHeading    = lazy.Regexp(`\b(ghi chu|notes?)\b`)
	presentHeading = lazy.Regexp(`\b(dia chi|noi|cho)\b.*\b(hien nay|hien tai|tam tru)\b`)
	resides        = lazy.Regexp(`^((dang )?(thuong tru|tam tru|cu tru|sinh song)|resident)$`)

	goneCell = lazy.Regexp(`(?i)^(đã mất|(đã )?(chết|từ trần|qua đời|chuyển đi))($|[ ,(])`)
)

func columnNamed(_, answer string) Column {
	if !slices.Contains(Columns(), Column(answer)) {
		return ""
	}
	return Column(answer)
}

// sortColumns finds the columns that are read in a way of their own.
func (t *table) sortColumns() {
	permanent := false
	for j, c := range t.Columns {
		switch heading := fold.Fold(t.Headings[j]); {
		case c == Status && noteHeading().MatchString(heading):
			t.notes = append(t.notes, j)
		case c == Address && strings.Contains(heading, "thuong tru"):
			permanent = true
		case c == Address && presentHeading().MatchString(heading):
			t.present = append(t.present, j)
		case c == "" && !ofOthers().MatchString(heading) && t.meanings.Heading(t.Headings[j]) == "":
			t.unasked = append(t.unasked, j)
		}
	}
	if !permanent {
		t.present = nil
	}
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

// statusFact returns the fact that a cell of Status states, "" for none. Known is false for a doubtful cell.
func (t *table) statusFact(row, column int) (fact string, known bool) {
	cell := t.Cell(row, column)
	switch words := fold.Fold(cell); {
	case dead().MatchString(words):
		return eligibility.Death, true
	case moved().MatchString(words) && !arrived().MatchString(words):
		return eligibility.Moved, true
	case resides().MatchString(words), lacks().MatchString(words):
		return "", true
	case slices.Contains(t.notes, column): // "chồng đã mất", "mất thẻ"
		return "", !nearDeath().MatchString(words) && !moved().MatchString(words)
	}

	facts := map[string]string{LivesHere: "", HasDied: eligibility.Death, HasMoved: eligibility.Moved}
	fact, known = facts[t.meanings.Ask(string(Status), cell)]
	return fact, known
}

// mayBeGone tells whether a column that is not read says that a person has died or left.
func (t *table) mayBeGone(row int) bool {
	return slices.ContainsFunc(t.unasked, func(j int) bool { return goneCell().MatchString(t.Cell(row, j)) })
}
