package layout

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
)

// Paragraph is a paragraph of a [Document].
type Paragraph struct {
	Spans                []Span  // may hold "\t" and "\n"
	Size                 float64 // of a line without text
	Align                Align
	Justify, NewPage     bool
	Left, Right, First   float64 // indents; First is added to Left, and may be negative
	Before, After        float64
	Spacing, Leading     float64 // lines are at least so many single lines high, and so many points
	Tabs                 []Tab   // from left to right
	RuleAbove, RuleBelow bool
	Floats               []Figure
	NewColumn            bool
	KeepNext             bool // on one page with the beginning of the next part
}

// Span is text of one look, or a figure in the line. Text that is both bold and italic is set bold.
type Span struct {
	Text   string
	Figure *Figure
	Look
}

// Look is how text is set.
type Look struct {
	Size, Raise                     float64
	Pitch                           float64 // added to the width of each character; negative for condensed text
	Bold, Italic, Underline, Strike bool
}

// Tab is a tab stop.
type Tab struct {
	At    float64
	Align Align
	Dots  bool
}

const (
	singleLine = 1.15 // of the size, as word processors set Times New Roman
	ascent     = 0.92 // of the size
	defaultTab = 36
)

func (l Look) face() face {
	switch {
	case l.Bold:
		return bold
	case l.Italic:
		return italic
	}
	return regular
}

// Width is that of a text on one line.
func (l Look) Width(text string) float64 {
	return mark{face: l.face(), size: l.Size, pitch: l.Pitch}.widthOf(text)
}

// glyph is a character with its width.
type glyph struct {
	r      rune
	look   *Look
	width  float64
	dots   bool   // of a tab
	figure *strip // in the place of a character
}

func (p Paragraph) glyphs(f *flow) (out []glyph) {
	for _, s := range p.Spans {
		if s.Figure != nil {
			out = append(out, glyph{look: &s.Look, width: s.Figure.Width, figure: new(s.Figure.strip(f))})
			continue
		}
		if f.numbers != nil {
			s.Text = f.numbers.Replace(s.Text)
		}
		for _, r := range s.face().withStandIns(clean(s.Text)) {
			if unicode.IsSpace(r) && r != '\n' && r != '\t' {
				r = ' '
			}
			look := &s.Look
			if r == '☒' {
				out = append(out, look.tickedBox())
				continue
			}
			if digit, raise, ok := smallDigit(r); ok {
				r, look = digit, new(s.Look)
				look.Size, look.Raise = s.Size*0.65, s.Raise+s.Size*raise
			}
			out = append(out, glyph{r: r, look: look, width: s.face().width(string(r), look.Size) + s.Pitch})
		}
	}
	return out
}

// tickedBox draws a cross over an empty box, because the font has no ticked one.
func (l Look) tickedBox() glyph {
	box := mark{text: "□", face: regular, size: l.Size}
	cross := mark{text: "×", face: bold, size: l.Size, y: l.Size / 11}
	box.w, cross.w = box.widthOf(box.text), cross.widthOf(cross.text)
	cross.x = (box.w - cross.w) / 2
	return glyph{look: &l, width: box.w, figure: &strip{marks: []mark{box, cross}}}
}

func (p Paragraph) lines(f *flow) []strip {
	var floats []mark
	for _, fig := range p.Floats {
		floats = append(floats, f.float(fig)...)
	}
	out, rest := []strip{f.pass(gap(max(0, p.Before-f.after)))}, p.glyphs(f)
	for from, more := p.Left+p.First, true; more; from = p.Left {
		skip, room := f.room(extent{f.x + from, f.x + f.width - p.Right}, p.Size*singleLine, leastRoom)
		n := p.fit(rest, room.from-f.x, room.to-f.x)
		broken := n > 0 && rest[n-1].r == '\n'
		line := p.line(rest[:n], room.from, room.length(), broken || n == len(rest))
		out = append(out, f.pass(stack(gap(skip), line)))
		rest, more = rest[n:], broken || n < len(rest)
	}
	first, last := &out[1], &out[len(out)-1]
	first.marks = append(first.marks, moved(floats, 0, -out[0].height)...)
	rule := mark{x: f.x + p.Left, y: 1, w: f.width - p.Left - p.Right, h: hairline}
	if p.RuleAbove {
		first.marks = append(first.marks, rule)
	}
	if rule.y += last.height; p.RuleBelow {
		last.marks = append(last.marks, rule)
	}
	f.after = p.After
	return append(out, f.pass(gap(p.After)))
}

// fit counts the glyphs of the next line, and gives its tabs their widths.
func (p Paragraph) fit(all []glyph, x, end float64) int {
	lastBreak := 0
	for i := range all {
		switch g := &all[i]; {
		case g.r == '\n':
			return i + 1
		case g.r == '\t':
			stop := p.stopAfter(x)
			if sign := (Tab{Align: Right}).lead(all[i+1:]); stop.Align == Left && sign < g.look.Size {
				stop.At = min(stop.At, end-sign) // the semicolon that ends a dotted line stays on it
			}
			g.width, g.dots, lastBreak = max(0, min(stop.At, end)-x-stop.lead(all[i+1:])), stop.Dots, i+1
		case g.r == ' ':
			lastBreak = i + 1
		case x+g.width > end+0.01 && i > 0:
			return cmp.Or(lastBreak, i)
		}
		x += all[i].width
	}
	return len(all)
}

func (p Paragraph) stopAfter(x float64) Tab {
	stop := Tab{At: (math.Floor((x+0.01)/defaultTab) + 1) * defaultTab}
	i := slices.IndexFunc(p.Tabs, func(t Tab) bool { return t.At > x+0.01 })
	if i >= 0 {
		stop = p.Tabs[i]
	}
	if x+0.01 < p.Left && (i < 0 || p.Left < stop.At) { // a hanging indent is a stop too
		return Tab{At: p.Left}
	}
	return stop
}

// lead is how much of the text behind a tab stands before its stop.
func (t Tab) lead(behind []glyph) (width float64) {
	for _, g := range behind {
		if t.Align == Left || g.r == '\t' || g.r == '\n' {
			break
		}
		width += g.width
	}
	if t.Align == Centre {
		return width / 2
	}
	return width
}

func (p Paragraph) line(all []glyph, x, room float64, last bool) strip {
	for len(all) > 0 && (all[len(all)-1].r == ' ' || all[len(all)-1].r == '\n') {
		all = all[:len(all)-1]
	}
	size, blanks, stretch := 0.0, 0.0, 0.0
	for _, g := range all {
		if size, room = max(size, g.look.Size), room-g.width; g.r == ' ' {
			blanks++
		}
	}
	switch {
	case p.Align == Centre:
		x += room / 2
	case p.Align == Right:
		x += room
	case p.Justify && !last && blanks > 0:
		stretch = room / blanks
	}
	size = cmp.Or(size, p.Size)
	baseline := size * ascent
	for _, g := range all {
		if g.figure != nil {
			baseline = max(baseline, g.figure.height)
		}
	}
	s := gap(max(size*singleLine*max(p.Spacing, 1), p.Leading) + baseline - size*ascent)
	for len(all) > 0 {
		if g := all[0]; g.figure != nil {
			s.marks, x, all = append(s.marks, moved(g.figure.marks, x, baseline-g.figure.height)...), x+g.width, all[1:]
			continue
		}
		var m mark
		look := all[0].look
		m, all = nextMark(all, stretch)
		m.x, m.y = x, baseline-look.Raise
		s.marks, x = append(s.marks, look.marks(m)...), x+m.w
	}
	return s
}

// nextMark takes the glyphs that can be written as one text.
func nextMark(all []glyph, stretch float64) (m mark, rest []glyph) {
	first := all[0]
	m.face, m.size = first.look.face(), first.look.Size
	if first.r == '\t' {
		if m.w, m.text = first.width, " "; first.dots {
			m.text = strings.Repeat(".", int(m.w/m.face.width(".", m.size))) + " "
		}
		return m, all[1:]
	}
	var text []rune
	for _, g := range all {
		if g.look != first.look || g.r == '\t' {
			break
		}
		if text, m.w = append(text, g.r), m.w+g.width; g.r == ' ' && stretch != 0 {
			m.w += stretch
			break
		}
	}
	m.text, m.pitch = string(text), first.look.Pitch
	return m, all[len(text):]
}

// marks are a text and its lines.
func (l Look) marks(m mark) []mark {
	out := []mark{m}
	if l.Underline {
		out = append(out, mark{x: m.x, y: m.y + l.Size/5, w: m.w, h: hairline})
	}
	if l.Strike {
		out = append(out, mark{x: m.x, y: m.y - l.Size/4, w: m.w, h: 2 * hairline})
	}
	return out
}
