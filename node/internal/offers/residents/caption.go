package residents

import (
	"regexp"
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/node/internal/base/lazy"
)

// These match in lower case.
var (
	deathWords  = lazy.Regexp(`chết|đã mất|từ trần|qua đời|khai tử|tử vong|\b(da chet|da mat|deceased|deaths)\b`)
	movedWords  = lazy.Regexp(`chuyển đi($|[^\pL])|\b(chuyen di|moved away)\b`)
	livingWords = lazy.Regexp(`không|chưa|trừ |loại |gồm|kể cả|còn sống|thân nhân`)
	ordinal     = lazy.Regexp(`^([ivx]+|[a-e]|\d+)([.)/ ]|$)`)
	mainOrdinal = lazy.Regexp(`^[ivx]+[.)/ ]`)
)

func speaksOf(words *regexp.Regexp, caption string) bool {
	return words.MatchString(caption) && !livingWords().MatchString(caption)
}

// texts are the cells of a row that are not empty.
func (t *table) texts(row int) []string {
	return slices.DeleteFunc(slices.Clone(t.Rows[row]), func(s string) bool { return strings.TrimSpace(s) == "" })
}

func lowerLine(texts ...string) string { return strings.ToLower(input.Line(strings.Join(texts, " "))) }

// caption is the text of a row that has one text and perhaps its number, "" for any other row.
func (t *table) caption(row int) string {
	texts := t.texts(row)
	if len(texts) == 1 || len(texts) == 2 && ordinal().MatchString(lowerLine(texts[0])) {
		return lowerLine(texts...)
	}
	return ""
}

// titled tells whether a table's title, or the name of its sheet, has some words.
func (t *table) titled(words *regexp.Regexp) bool {
	for row := t.Top - 1; row >= 0 && len(t.texts(row)) < 3; row-- {
		if speaksOf(words, t.caption(row)) {
			return true
		}
	}
	return speaksOf(words, t.sheetName)
}

// markAmong puts a column in doubt for the rows that stand below a title, or in a section, with some words.
func (t *table) markAmong(doubts map[int]Column, last int, c Column, words *regexp.Regexp) {
	all := t.titled(words) && (c != Died || t.At(Died) == nil)
	open := "" // the caption of such a section
	for row := t.Top + 1; row <= last; row++ {
		switch caption := t.caption(row); {
		case speaksOf(words, caption):
			open = caption
		case mainOrdinal().MatchString(open) && !mainOrdinal().MatchString(caption): // a part of that section
		case ordinal().MatchString(caption), section().MatchString(caption):
			open = ""
		}
		if all || open != "" {
			doubts[row] = c
		}
	}
}
