package result

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
)

// Blanks are spaces, each a quarter of an em wide. A digit takes two.
const (
	numberBlank = "        "
	dayBlank    = "      "
	spaceWidth  = 0.25
	digitWidth  = 0.5
)

// BlankNumber is a number that is still to be given, before its sign: "     /QĐ-UBND".
func BlankNumber(sign string) string { return numberBlank + sign }

// BlankDay is a date line that is still to be filled in.
func BlankDay() string { return "ngày" + dayBlank + "tháng" + dayBlank + "năm" + numberBlank }

// lettered is the text of a page without its spaces, from the top down.
type lettered struct {
	page    int
	letters []pdf.Letter
}

func pageOf(page int, letters []pdf.Letter) lettered {
	letters = slices.DeleteFunc(letters, func(l pdf.Letter) bool { return strings.TrimSpace(l.Text) == "" })
	sorting.SortStableFunc(letters, readingOrder)
	return lettered{page, letters}
}

// find returns where some words begin, in capitals or not.
func (p lettered) find(words string) (at []int) {
	want := strings.Split(strings.Join(strings.Fields(words), ""), "")
	same := func(l pdf.Letter, s string) bool { return strings.EqualFold(l.Text, s) }
	for i := 0; len(want) > 0 && i+len(want) <= len(p.letters); i++ {
		if slices.EqualFunc(p.letters[i:i+len(want)], want, same) {
			at = append(at, i)
		}
	}
	return at
}

// gapBefore is the room before a letter, in ems. It has no end at the start of a line.
func (p lettered) gapBefore(i int) float64 {
	l := p.letters[i]
	if i == 0 || math.Abs(p.letters[i-1].Y-l.Y) >= 1 {
		return math.Inf(1)
	}
	return (l.X - p.letters[i-1].X - p.letters[i-1].W) / l.Size
}

// behind writes digits one space behind a letter.
func (p lettered) behind(i int, digits string) pades.Entry {
	l := p.letters[i]
	return pades.TextEntry(l.X+l.W+spaceWidth*l.Size, l.Y, l.Size, digitWidth, digits)
}

// numbers writes a number before each sign that has a blank.
func (p lettered) numbers(number string) (out []pades.Entry) {
	digits, sign, _ := strings.Cut(number, "/")
	for _, i := range p.find("/" + sign) {
		l, width := p.letters[i], digitWidth*float64(len(digits))
		if gap := p.gapBefore(i); gap >= spaceWidth*float64(len(numberBlank)-1) {
			size := l.Size * min(1, gap/width) // a long number is set smaller
			out = append(out, pades.TextEntry(l.X-width*size, l.Y, size, digitWidth, digits))
		}
	}
	return out
}

// days fills in the first blank date of a document, which is that of its letterhead, and every [BlankDay]. Another
// blank date stays as it is: it is for somebody else to fill in.
func (p lettered) days(at time.Time) (out []pades.Entry) {
	const toMonth, toYear, toEnd = 4, 9, 12 // letters of "ngày", "tháng" and "năm"
	month := fmt.Sprint(int(at.Month()))
	if at.Month() <= time.February { // Decree 30/2020, annex I
		month = "0" + month
	}
	ours := spaceWidth * float64(len(dayBlank))
	for n, i := range p.find(BlankDay()) {
		first, second := p.gapBefore(i+toMonth), p.gapBefore(i+toYear)
		blank, exact := min(first, second) > ours-spaceWidth, math.Abs(first-ours) < 0.05
		if !blank || !exact && (p.page > 0 || n > 0) {
			continue
		}
		parts := []pades.Entry{p.behind(i+toMonth-1, at.Format("02")), p.behind(i+toYear-1, month)}
		if i+toEnd == len(p.letters) || p.gapBefore(i+toEnd) > ours { // else the year is printed
			parts = append(parts, p.behind(i+toEnd-1, at.Format("2006")))
		}
		for _, e := range parts {
			e.Italic = p.page == 0 && n == 0
			out = append(out, e)
		}
	}
	return out
}

// onSheet fills in the page that follows the draft. The entries are in the order of its lines.
func (p lettered) onSheet(number string, at time.Time) (out []pades.Entry) {
	digits, _, _ := strings.Cut(number, "/")
	for _, line := range [][2]string{
		{i18n.VI.T("outgoing.sheet_day"), i18n.VI.Date(at)}, {i18n.VI.T("outgoing.sheet_number"), digits},
	} {
		for _, i := range p.find(line[0]) {
			length := len([]rune(strings.Join(strings.Fields(line[0]), "")))
			out = append(out, p.behind(i+length-1, line[1]))
		}
	}
	return out
}
