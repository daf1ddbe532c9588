package extract

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// Box is a rectangle on a page, in pixels from its top left corner.
type Box struct {
	Left   int `cbor:"1,keyasint"`
	Top    int `cbor:"2,keyasint"`
	Right  int `cbor:"3,keyasint"`
	Bottom int `cbor:"4,keyasint"`
}

// Height is the box's height.
func (b Box) Height() int { return b.Bottom - b.Top }

// Width is the box's width.
func (b Box) Width() int { return b.Right - b.Left }

func (b Box) centre() (x, y int) { return (b.Left + b.Right) / 2, (b.Top + b.Bottom) / 2 }

func (b Box) join(o Box) Box {
	if b == (Box{}) {
		return o
	}
	return Box{min(b.Left, o.Left), min(b.Top, o.Top), max(b.Right, o.Right), max(b.Bottom, o.Bottom)}
}

// Word is a recognised word.
type Word struct {
	Text       string `cbor:"1,keyasint"`
	Box        Box    `cbor:"2,keyasint"`
	Confidence int    `cbor:"3,keyasint"` // 0 to 100
}

// MaxWords bounds the words of a page. Further ones are not looked at.
const MaxWords = 3000

// Page is the words of an upright page whose lines are level.
type Page struct {
	Width  int    `cbor:"1,keyasint"`
	Height int    `cbor:"2,keyasint"`
	Words  []Word `cbor:"3,keyasint,omitempty"`
	// Again are further readings of the boxes that [Doubts] names. They are not stored.
	Again []Reading `cbor:"-"`
}

// Reading is the words of one box of a page, read by themselves.
type Reading struct {
	Of    Box
	Words []Word
	Plain bool // the recogniser knew no Vietnamese letters
}

// legible is the confidence below which a word is taken for handwriting, a seal or dirt.
const legible = 50

// Legible counts the words that are read well. It tells print from handwriting, and an upright page from a turned one.
func Legible(words []Word) (n int) {
	for _, w := range words {
		if w.Confidence >= 85 && len(normalize.Fold(w.Text)) > 2 {
			n++
		}
	}
	return n
}

// Text is the page's lines from top to bottom, without the words that are not legible.
func (p Page) Text() (out []string) {
	for _, l := range linesOf(p.Words) {
		if l = l.where(func(w Word) bool { return w.Confidence >= legible }); len(l) > 0 {
			out = append(out, l.text())
		}
	}
	return out
}

// line is words that stand side by side, from left to right.
type line []Word

func (l line) text() string {
	parts := make([]string, len(l))
	for i, w := range l {
		parts[i] = w.Text
	}
	return strings.Join(parts, " ")
}

func (l line) folded() string { return normalize.Fold(l.text()) }

func (l line) box() (b Box) {
	for _, w := range l {
		b = b.join(w.Box)
	}
	return b
}

// confidence is that of the worst word.
func (l line) confidence() int {
	least := 100
	for _, w := range l {
		least = min(least, w.Confidence)
	}
	return least
}

// size is the middle height of the words.
func (l line) size() int {
	if len(l) == 0 {
		return 1
	}
	heights := make([]int, len(l))
	for i, w := range l {
		heights[i] = w.Box.Height()
	}
	sorting.Sort(heights)
	return max(1, heights[len(l)/2])
}

// phrases cuts the line where a gap is wider than so many heights of its words.
func (l line) phrases(gap int) (out []line) {
	start, widest := 0, gap*l.size()
	for i := 1; i <= len(l); i++ {
		if i == len(l) || l[i].Box.Left-l[i-1].Box.Right > widest {
			out, start = append(out, l[start:i:i]), i
		}
	}
	return out
}

// where are the words that pass a test.
func (l line) where(passes func(Word) bool) line {
	return slices.DeleteFunc(slices.Clone(l), func(w Word) bool { return !passes(w) })
}

// find returns the places of the first word of a folded phrase and of the word behind it; -1 for no such phrase.
func (l line) find(phrase string) (start, end int) {
	for start := range l {
		rest := phrase
		for end := start; end < len(l); end++ {
			word := normalize.Fold(l[end].Text)
			if word == rest {
				return start, end + 1
			}
			var begins bool
			if rest, begins = strings.CutPrefix(rest, word+" "); !begins && (word != "" || end == start) {
				break
			}
		}
	}
	return -1, -1
}

// hasAny tells whether a folded text has one of some folded phrases.
func hasAny(text string, phrases ...string) bool {
	text = " " + text + " "
	return slices.ContainsFunc(phrases, func(p string) bool { return strings.Contains(text, " "+p+" ") })
}

// beginsAny tells whether a folded text begins with one of some folded phrases.
func beginsAny(text string, phrases ...string) bool {
	return slices.ContainsFunc(phrases, func(p string) bool { return strings.HasPrefix(text+" ", p+" ") })
}

// inCapitals allows for a few letters that are read as small ones.
func inCapitals(s string) bool {
	capitals, small := 0, 0
	for _, r := range s {
		if unicode.IsUpper(r) {
			capitals++
		} else if unicode.IsLower(r) {
			small++
		}
	}
	return capitals > 3*small
}

// isWritten is false of rules, dots and specks.
func isWritten(w Word) bool {
	return strings.ContainsFunc(w.Text, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

func byLeft(a, b Word) int { return cmp.Compare(a.Box.Left, b.Box.Left) }

// linesOf puts each word behind the nearest one on its left that is level with it. The lines go from top to bottom.
func linesOf(words []Word) (out []line) {
	words = slices.Clone(words[:min(len(words), MaxWords)])
	sorting.SortStableFunc(words, byLeft)
	for _, w := range words {
		best, nearest := -1, 0
		_, y := w.Box.centre()
		for i, l := range out {
			last := l[max(0, len(l)-3):].box()
			_, lastY := last.centre()
			off := max(y-lastY, lastY-y)
			if 2*off <= min(max(last.Height(), w.Box.Height()), 2*w.Box.Height()+8) && (best < 0 || off < nearest) {
				best, nearest = i, off
			}
		}
		if best < 0 {
			out = append(out, line{w})
		} else {
			out[best] = append(out[best], w)
		}
	}
	sorting.SortStableFunc(out, func(a, b line) int { return cmp.Compare(a.middle(), b.middle()) })
	return out
}

func (l line) middle() (y int) {
	for _, w := range l {
		y += w.Box.Top + w.Box.Bottom
	}
	return y / (2 * len(l))
}
