package wordimport

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/document/docx"
)

var gap = lazy.Regexp(`\s*\t\s*|\s{3,}|\s*$`)

// floatingBox is a drawn box. Word often anchors it in a paragraph above its words.
type floatingBox struct {
	at    docx.Spot
	x, y  float64 // y is from the top of the line that is being read
	loose bool    // it may be printed beside other words
}

// addFloats lets the drawn boxes of a paragraph wait for their lines.
func (p *paper) addFloats(from *docx.Paragraph) {
	const most = 200
	for _, s := range from.Signs {
		if s.Kind == docx.FloatingBox && len(p.floats) < most {
			at := docx.Spot{Paragraph: from.Index, From: s.From, To: s.To}
			p.floats = append(p.floats, floatingBox{at, s.X, s.Y, s.Loose})
		}
	}
}

// takeFloats returns the waiting boxes that are drawn beside a line. The last line of a cell or text takes all.
func (p *paper) takeFloats(l *line, height float64, last bool) (beside []floatingBox) {
	const edge, overhang = 2, 6 // points
	var below []floatingBox
	grows := len(p.floats) > 0 && hasDots(l.text) // a long answer moves the words below, but no box
	for _, b := range p.floats {
		between := !last && math.Abs(b.y-height) < edge
		if b.y < height || last {
			b.loose = b.loose || between || b.y > height+overhang
			beside = append(beside, b)
		} else {
			b.loose = b.loose || between || grows
			b.y -= height
			below = append(below, b)
		}
	}
	p.floats = below
	return beside
}

// placeFloats puts drawn boxes into a line, and notes them as loose unless each is sure of its words.
func (p *paper) placeFloats(l *line, boxes []floatingBox) {
	if len(boxes) == 0 {
		return
	}
	sortAsRead(boxes)
	sure := l.insertBoxes(boxes)
	for _, b := range boxes {
		p.loose[b.at] = b.loose || !sure
	}
}

// insertBoxes puts boxes where the text leaves room for them. It tells whether they fit in no other way.
func (l *line) insertBoxes(boxes []floatingBox) (sure bool) {
	const margin = 90 // points
	if len(boxes) == 1 && boxes[0].x < margin {
		l.insert(0, box, boxes[0].at)
		return true
	}
	text := l.text
	gaps := gap().FindAllStringIndex(text, -1)
	if len(gaps) > len(boxes) && strings.HasSuffix(strings.TrimSpace(text), ".") {
		gaps = gaps[:len(gaps)-1]
	}
	spare := len(gaps) - len(boxes)
	if spare < 0 {
		for _, b := range boxes {
			l.add(box, b.at)
		}
		return false
	}
	l.guessed = hasLetters(text)
	for i, b := range slices.Backward(boxes) {
		l.insert(gaps[spare+i][0], box, b.at)
	}
	if hasDots(text[:gaps[len(gaps)-1][0]]) { // an answer moves the words behind it
		return false
	}
	if spare == 0 {
		return true
	}
	end := gaps[spare-1][0]
	question := text[:end]
	if !hasLetters(question) || endsInColon(question) {
		return true
	}
	if len(boxes) == 1 || strings.Contains(question, ":") || wordCount(question) < 2*wordCount(text[end:]) {
		return false
	}
	l.insert(end, ":", l.spot(end, end)) // many words before short options are their question
	return true
}

// sortAsRead orders boxes by their lines, and each line from the left.
func sortAsRead(boxes []floatingBox) {
	const uneven = 7 // points by which boxes of one line may differ
	sorting.SortStableFunc(boxes, func(a, b floatingBox) int { return cmp.Compare(a.y, b.y) })
	for i := 1; i < len(boxes); i++ {
		if boxes[i].y-boxes[i-1].y < uneven {
			boxes[i].y = boxes[i-1].y
		}
	}
	sorting.SortStableFunc(boxes, func(a, b floatingBox) int {
		return cmp.Or(cmp.Compare(a.y, b.y), cmp.Compare(a.x, b.x))
	})
}
