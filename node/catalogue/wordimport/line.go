package wordimport

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"motcua/directory/lazy"
	"motcua/node/document/docx"
	"motcua/node/document/layout"
)

// line is a paragraph up to a break, a row of short cells, or a table of like rows.
//
// Its text is in NFC. A leader or an empty cell is "…", any box is "□", and the mark of a note is "(1)".
type line struct {
	text string
	at   []docx.Spot // where each byte of the text comes from

	number                string // "1.", "a)", "-"; it is not in the text
	bold, centred, framed bool
	cell                  cellPlace
	guessed               bool   // the places of its boxes are estimates
	label                 string // of a cell, from its row and column
	columns               []column
	grid                  Cell // of an empty cell that may be ticked
	namedRow              bool // its text begins with the whole name of its row
	besideGreeting        bool // its cell has the addressee

	blanks     []blank
	zone       Reason // why its blanks are left out; "" in the body
	title      bool
	amidBlanks bool // its date is a question, and not the day of the document
}

// cellPlace numbers the innermost table, row and cell that hold a line. A row of one cell does not count.
type cellPlace struct{ table, row, cell int }

const (
	box           = "□"
	ellipsis      = "…"
	firstFootnote = 100 // the marks of Word's own notes follow those that are typed
)

func (l *line) insert(i int, text string, at docx.Spot) {
	l.text = l.text[:i] + text + l.text[i:]
	l.at = slices.Insert(l.at, i, slices.Repeat([]docx.Spot{at}, len(text))...)
}

func (l *line) add(text string, at docx.Spot) { l.insert(len(l.text), text, at) }

// spot is where a stretch of the text comes from. An empty stretch follows the byte before it.
func (l *line) spot(from, to int) docx.Spot {
	s := l.at[to-1]
	if from == to {
		s.From = s.To
	} else if first := l.at[from]; first.Paragraph == s.Paragraph {
		s.From = min(first.From, s.From)
	}
	return s
}

// room is where an answer is written in a stretch. Wording stays, so the answer takes its dots, or else follows it.
func (l *line) room(from, to int) (out []docx.Spot) {
	if text := l.text[from:to]; hasLetters(flatBrackets().ReplaceAllString(text, "")) {
		for _, m := range anyDots().FindAllStringIndex(text, -1) {
			out = append(out, l.room(from+m[0], from+m[1])...)
		}
		from = to
	}
	for _, at := range l.at[from:to] { // hidden text and figures divide a stretch
		if n := len(out) - 1; n >= 0 && out[n].Paragraph == at.Paragraph && (out[n].To == at.From || out[n].To == at.To) {
			out[n].To = at.To
		} else {
			out = append(out, at)
		}
	}
	if out == nil || len(out) > 1 && hasLetters(l.text[from:to]) {
		return []docx.Spot{l.spot(to, to)}
	}
	return out
}

var (
	flatBrackets = lazy.Regexp(`\([^()]*\)|\[[^][]*\]`)
	raisedMark   = lazy.Regexp(`^[\s(\[]*(\d{1,2}|\*+)[\s).,\]]*$`)
	metres       = lazy.Regexp(`(?:^|\PL)[kcd]?m$`)
	powers       = map[string]string{"2": "²", "3": "³"}
)

// signText is what stands for a sign in a line.
func (p *paper) signText(s docx.Sign, text string) string {
	own := strings.Map(plainText, text[s.From:s.To])
	switch s.Kind {
	case docx.Leader, docx.Prompt:
		return ellipsis + ellipsis
	case docx.TickBox:
		return box
	case docx.Footnote:
		mark := fmt.Sprint(firstFootnote + len(p.notes))
		p.notes[mark] = clip(oneLine(strings.TrimLeft(norm.NFC.String(s.Note), "() ")), maxHint)
		return "(" + mark + ")"
	case docx.Raised:
		if power := powers[strings.TrimSpace(own)]; power != "" && metres().MatchString(text[max(0, s.From-6):s.From]) {
			return strings.Replace(own, strings.TrimSpace(own), power, 1)
		}
		return raisedMark().ReplaceAllString(norm.NFC.String(own), "($1) ")
	}
	return ""
}

// plainText makes all spaces alike, and drops what does not show.
func plainText(r rune) rune {
	switch {
	case r == '\t' || r == '\n':
		return r
	case unicode.IsSpace(r):
		return ' '
	case string(r) == docx.Object || !unicode.IsGraphic(r):
		return -1
	}
	return r
}

// linesOf divides a paragraph at its breaks. It has no empty lines. Last says that no paragraph follows below it.
func (p *paper) linesOf(from *docx.Paragraph, last bool) (out []*line) {
	p.addFloats(from)
	heights := from.Heights
	var text strings.Builder
	l := &line{number: from.Number}
	source, signs := from.Text+"\n", from.Signs
	for i := 0; i < len(source); {
		at := docx.Spot{Paragraph: from.Index, From: i, To: i + norm.NFC.NextBoundaryInString(source[i:], true)}
		var piece string
		if len(signs) > 0 && signs[0].From <= i {
			at.To = max(i, signs[0].To)
			piece = p.signText(signs[0], source)
			signs = signs[1:]
		} else {
			piece = strings.Map(plainText, norm.NFC.String(source[i:at.To]))
		}
		i = at.To
		if piece != "\n" {
			text.WriteString(piece)
			l.at = append(l.at, slices.Repeat([]docx.Spot{at}, len(piece))...)
			continue
		}
		l.text = text.String()
		l.bold, l.centred, l.framed = from.Bold, from.Align == layout.Centre, from.Framed
		if l.number == box && l.text != "" { // a bullet cannot be ticked, so the tick follows it
			l.insert(0, box, docx.Spot{Paragraph: from.Index})
		}
		var height float64
		if len(heights) > 0 {
			height, heights = heights[0], heights[1:]
		}
		p.placeFloats(l, p.takeFloats(l, height, height == 0 || last && i == len(source)))
		if strings.TrimSpace(l.text) != "" {
			out = append(out, l)
		}
		l = &line{}
		text.Reset()
	}
	return out
}

// The ranks of lines, from the outermost.
const (
	rankPart = iota + 1
	rankItem
	rankSubitem
	rankLetter
	rankHeading
	rankDash
	rankPlus
	rankPlain
)

var (
	numbering = lazy.Regexp(`^\s*(Điều \d+[.:]?|(?:[IVX]+|[A-E])[./)-]\s|[IVX]+\.|\[\d[\d.a-z]*\]\.?|` +
		`\d{1,2}(?:\.\d{1,2})+\.?|\d{1,2}(?:[.)/\t]|- )|[a-zđ][).]|[-–+*•])\s*`)
	ranks = []struct {
		number func() *regexp.Regexp
		rank   int
	}{
		{lazy.Regexp(`^\p{Lu}`), rankPart}, {lazy.Regexp(`\d\.\d`), rankSubitem},
		{lazy.Regexp(`\d`), rankItem}, {lazy.Regexp(`\pL`), rankLetter},
		{lazy.Regexp(`\+`), rankPlus}, {lazy.Regexp(`.`), rankDash},
	}
)

// takeNumber moves a typed number out of the text.
func (l *line) takeNumber() {
	if m := numbering().FindStringSubmatch(l.text); m != nil {
		l.number = strings.TrimSpace(m[1])
		l.text, l.at = l.text[len(m[0]):], l.at[len(m[0]):]
	}
}

func (l *line) rank() int {
	for _, r := range ranks {
		if r.number().MatchString(l.number) {
			return r.rank
		}
	}
	switch {
	case len(l.blanks) > 0 || l.columns != nil:
		return rankPlain
	case isUpper(l.text):
		return rankPart
	case l.bold:
		return rankItem
	}
	return rankHeading
}

// before is the text between a blank and the one before it. Past the last blank it is the rest of the line.
func (l *line) before(i int) string {
	from, to := 0, len(l.text)
	if i > 0 {
		from = l.blanks[i-1].to
	}
	if i < len(l.blanks) {
		to = l.blanks[i].from
	}
	return l.text[from:to]
}

// bare tells that a line begins with a blank.
func (l *line) bare() bool { return len(l.blanks) > 0 && l.label == "" && !hasLetters(l.before(0)) }

// givesUnit tells that a line only says in which unit the table below it counts.
func (l *line) givesUnit() bool { return !l.asks() && unitHeads.begin(l.text) }

// aside tells that a line is all in brackets.
func (l *line) aside() bool { return hasLetters(l.text) && !hasLetters(withoutBrackets(l.text)) }
