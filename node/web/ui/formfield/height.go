package formfield

import (
	"slices"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
)

// What the portal's style sheet gives on a screen that is 360 pixels wide. Heights are in pixels.
const (
	lineLetters   = 32
	lineHeight    = 26
	controlHeight = 48
	gapHeight     = 24
)

// heightOf estimates the height of some parts, with the answers that show most of them.
func heightOf(parts []form.Field) (sum int) {
	var rivals []form.Field // they follow each other, and at most one of them is shown
	highest := 0
	for _, q := range parts {
		if slices.ContainsFunc(rivals, func(r form.Field) bool { return !exclusive(q, r) }) {
			sum += highest
			rivals = nil
			highest = 0
		}
		rivals = append(rivals, q)
		highest = max(highest, height(q))
	}
	return sum + highest
}

// exclusive tells whether one part is shown by the very answer that hides the other.
func exclusive(a, b form.Field) bool {
	return len(a.Shown) > 0 && len(b.Shown) > 0 && alike(a.Shown[0], b.Shown[0]) && a.Shown[0].Not != b.Shown[0].Not
}

func height(q form.Field) int {
	words := textHeight(q.Label) + textHeight(q.Hint) + textHeight(q.When) + gapHeight
	if !q.Required {
		words += lineHeight / 2 // "optional" takes a further line about half of the time
	}
	switch {
	case q.Kind == form.Group:
		return words + heightOf(q.Parts)
	case q.Kind == form.Rows:
		return words + rowsHeight(q, max(1, q.MinRows))
	case q.Kind == form.Boolean:
		return words + gapHeight
	case q.Kind == form.Ticks, q.Radio:
		for _, o := range q.Options {
			words += textHeight(o.Label) + gapHeight
		}
		return words
	case q.Kind == form.TextArea, q.YearAlone:
		return words + controlHeight + 3*lineHeight
	case q.Kind == form.Date, q.List == codelist.Communes && q.Hint.VI == "":
		return words + controlHeight + 2*lineHeight // the widget adds a hint
	}
	return words + controlHeight
}

func rowsHeight(table form.Field, rows int) int {
	return rows*(heightOf(table.Parts)+2*controlHeight) + 2*controlHeight
}

func textHeight(t directory.Text) int {
	letters := max(utf8.RuneCountInString(t.VI), utf8.RuneCountInString(t.EN))
	return (letters + lineLetters - 1) / lineLetters * lineHeight
}
