package docx

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/node/document/layout"
)

// Sign says what a stretch of a paragraph's text is. An [Object] without a sign is a figure or some other symbol.
type Sign struct {
	From, To int
	Kind     SignKind
	Note     string  // the text of a [Footnote]
	X, Y     float64 // of a [FloatingBox]: points from the left margin, and from its paragraph's top to its middle
	Loose    bool    // X and Y do not tell beside which words it is drawn
}

// SignKind is what a [Sign] marks.
type SignKind string

// The kinds of signs.
const (
	Leader      SignKind = "leader"       // a tab that is drawn as dots or as a line
	TickBox     SignKind = "box"          // a character, symbol, control or small shape in the line
	FloatingBox SignKind = "floating_box" // a small shape that is drawn elsewhere than it stands in the text
	Footnote    SignKind = "footnote"
	Raised      SignKind = "raised"
	Hidden      SignKind = "hidden"
	Prompt      SignKind = "prompt" // what an empty control shows
)

// signReader reads the pieces of one paragraph.
type signReader struct {
	*reader
	stops []layout.Tab
	x     float64 // about where the text has got to, in points

	all                   strings.Builder
	signs                 []Sign
	spans                 []layout.Span
	frames                []*element
	letters, bold, italic int
}

func (s *signReader) readPiece(e *element, text string, ps properties) {
	sign := Sign{From: s.all.Len(), To: s.all.Len() + len(text)}
	s.all.WriteString(text)
	if text != Object && !ps.on("vanish") {
		s.spans = append(s.spans, layout.Span{Text: text, Look: lookOf(ps)})
	}
	switch {
	case ps.on("vanish"):
		sign.Kind = Hidden
	case e.Tag == "t":
		s.readText(e, sign, ps)
	case text == "\n":
		s.x = 0
	case text == "\t":
		if s.nextStop().Dots || ps.on("u") || cmp.Or(attr(e, "leader"), "none") != "none" {
			sign.Kind = Leader
		}
	case e.Tag == "fldChar":
		sign.Kind = TickBox
	case e.Tag == "sym":
		if isBoxSymbol(symbolOf(e)) {
			sign.Kind = TickBox
		}
	case strings.HasSuffix(e.Tag, "noteReference"):
		sign.Kind = Footnote
		sign.Note = s.noteText(e)
	case text == Object:
		s.readFigure(e, &sign)
	}
	s.addSign(sign)
}

// addSign joins a stretch of text to the one before it, if that is of its kind.
func (s *signReader) addSign(sign Sign) {
	joins := sign.Kind == Raised || sign.Kind == Hidden || sign.Kind == Prompt
	if n := len(s.signs) - 1; joins && n >= 0 && s.signs[n].Kind == sign.Kind && s.signs[n].To == sign.From {
		s.signs[n].To = sign.To
	} else if sign.Kind != "" {
		s.signs = append(s.signs, sign)
	}
}

func (s *signReader) readText(e *element, whole Sign, ps properties) {
	const letterWidth = 0.42 // of the size of Times, on average
	look, font := lookOf(ps), ps.get("rFonts", "hAnsiTheme", "hAnsi", "ascii")
	if s.isRecoded(e, font) {
		s.fail(ErrOldFont)
	}

	symbols := symbolFont().MatchString(font)
	before, letters := len(s.signs), 0
	for i, c := range e.Text() {
		s.x += look.Size * letterWidth
		switch {
		case (symbols || c > 0x2100) && isBoxSymbol(font, string(c)):
			s.addSign(Sign{From: whole.From + i, To: whole.From + i + utf8.RuneLen(c), Kind: TickBox})
		case unicode.IsLetter(c):
			letters++
		}
	}
	s.letters += letters
	if look.Bold {
		s.bold += letters
	}
	if look.Italic {
		s.italic += letters
	}
	switch holder := e.Parent().Parent(); {
	case len(s.signs) > before:
	case holder.Tag == "sdtContent" && child(holder.Parent(), "sdtPr", "showingPlcHdr") != nil:
		whole.Kind = Prompt
	case look.Raise > 0:
		whole.Kind = Raised
	}
	s.addSign(whole)
}

// nextStop moves on to the stop of a tab. Widths are estimates, so a tab past the last stop is taken to reach it.
func (s *signReader) nextStop() layout.Tab {
	if len(s.stops) == 0 {
		return layout.Tab{}
	}
	s.x = math.Mod(s.x, max(s.textWidth(), s.stops[len(s.stops)-1].At, 0)+1)
	i := slices.IndexFunc(s.stops, func(t layout.Tab) bool { return t.At > s.x })
	if i < 0 {
		i = len(s.stops) - 1
	}
	s.x = s.stops[i].At
	return s.stops[i]
}

// noteText is the text of the note that a reference cites. Each note is read once.
func (s *signReader) noteText(reference *element) string {
	notes, id := s.notes.byKind[reference.Tag], attr(reference, "id")
	defer delete(notes, id)
	return wordsBelow(notes[id])
}

func wordsBelow(e *element) string {
	if e == nil {
		return ""
	}
	var b strings.Builder
	for _, c := range below(e, "p", "t", "tab", "br") {
		b.WriteString(cmp.Or(c.Text(), " "))
	}
	return strings.TrimSpace(b.String())
}

// readFigure tells whether a figure is a box to tick. It keeps the content of a text box.
func (s *signReader) readFigure(e *element, sign *Sign) {
	const smallest, widest, highest = 5, 45, 32 // points
	e = cmp.Or(child(e, "Choice", "drawing"), child(e, "Fallback", "pict"), e)
	var drawn shape
	if frame := cmp.Or(child(e, "inline"), child(e, "anchor")); frame != nil {
		drawn = drawingShape(frame)
	} else if all := slices.DeleteFunc(e.ChildElements(), isDefinition); len(all) > 0 {
		drawn = vmlShape(all[0])
	}
	switch {
	case drawn.hidden:
		sign.Kind = Hidden
	case wordsBelow(e) != "":
		s.frames = append(s.frames, outerFrames(e)...)
	case drawn.line || min(drawn.Width, drawn.Height) < smallest || drawn.Width > widest || drawn.Height > highest:
	case drawn.inline:
		sign.Kind = TickBox
	default:
		sign.Kind, sign.X = FloatingBox, drawn.X.Offset
		if drawn.X.From == layout.FromPage {
			sign.X -= s.page.Left
		}
		if drawn.Y.From == layout.FromParagraph {
			sign.Y = drawn.Y.Offset + drawn.Height/2
		}
		sign.Loose = sign.Y <= 0 || drawn.X.Align != layout.Left || drawn.unsupported
	}
}

// outerFrames are the text boxes of a figure, without those inside them.
func outerFrames(e *element) (out []*element) {
	if e.Tag == "txbxContent" {
		return []*element{e}
	}
	for _, c := range e.ChildElements() {
		out = append(out, outerFrames(c)...)
	}
	return out
}

// isBoxSymbol tells whether a character shows as a box. So do the codes that the font Symbol lacks.
func isBoxSymbol(font, character string) bool {
	code, _ := utf8.DecodeRuneInString(character)
	if strings.ContainsRune("□☐☑☒◻◽▢❑❒❏❐⬜⃞▭⎕🗆🞎🞏🔲", code) {
		return true
	}
	font = strings.ToLower(font)
	if code>>8 == 0xf0 && !symbolFont().MatchString(font) {
		font = "wingdings"
	}
	code &^= 0xf000
	if code > 0xff {
		return false
	}
	sign := formSymbols[font][byte(code)]
	return sign == "□" || sign == "[x]" || font == "webdings" && code == 'c' ||
		font == "symbol" && (code >= 0x7f && code < 0xa0 || code == 0xf0 || code == 0xff)
}
