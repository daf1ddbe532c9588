package formprint

import (
	"math"
	"slices"
	"strings"

	"motcua/node/document/layout"
	"motcua/node/dossier/form"
)

// Lengths are in points.
const (
	mm        = 72 / 25.4
	boxSide   = 10
	gutter    = 3 * mm // between the columns of a line
	indent    = 10 * mm
	handSpace = 6 // below a line that is written by hand
	typeSpace = 3 // below one that is typed
)

// setter sets lines in a size of type and a width.
type setter struct {
	answers
	size, width float64
}

func (s setter) within(width float64) setter { s.width = width; return s }

func (s setter) lines(all []line) (out []layout.Part) {
	for _, l := range all {
		switch {
		case l.wording.columns != nil:
			out = append(out, s.line(l.wording)...)
		case !s.shows(l):
		case l.Table != nil:
			out = append(out, s.table(l.block)...)
		default:
			in := s
			for _, in.answers = range s.rowsOf(l.block) {
				out = append(out, in.lines(l.Lines)...)
			}
		}
	}
	return out
}

// line sets columns side by side: in equal widths if they fit those, else by their needs, else below each other.
func (s setter) line(w wording) (out []layout.Part) {
	var needs []float64
	sum := 0.0
	for _, pieces := range w.columns {
		needs = append(needs, s.need(w.style, pieces)+gutter)
		sum += needs[len(needs)-1]
	}
	if len(w.columns) == 1 || sum > s.width+gutter {
		for _, pieces := range w.columns {
			out = append(out, s.column(w.style, pieces)...)
		}
		return out
	}
	row, x, n := layout.Part{}, 0.0, float64(len(needs))
	for i, pieces := range w.columns {
		width := (s.width + gutter) / n
		if slices.Max(needs) > width {
			width = needs[i] + (s.width+gutter-sum)/n
		}
		parts := s.within(width-gutter).column(w.style, pieces)
		row.Cells, x = append(row.Cells, layout.Cell{X: x, Width: width - gutter, Parts: parts}), x+width
	}
	row.KeepNext = w.style == heading
	return []layout.Part{row}
}

// column sets pieces as a paragraph. An empty place at its end has dots up to the margin.
func (s setter) column(st style, pieces []piece) []layout.Part {
	p := s.paragraph(st)
	if len(pieces) == 0 {
		return []layout.Part{{Paragraph: p}}
	}
	last, before := pieces[len(pieces)-1], pieces[:len(pieces)-1]
	switch {
	case last.option == allOptions:
		return s.options(st, before, last)
	case last.ids == nil || last.box || s.words(last) != "":
		p.Spans = s.spans(st, pieces, true)
		return []layout.Part{{Paragraph: p}}
	}
	dots := layout.Span{Text: "\t", Look: s.look("")}
	p.Justify, p.Tabs = false, []layout.Tab{{At: s.width, Dots: true}}
	more := p
	more.Spans, more.First, more.Before = []layout.Span{dots}, 0, 0
	p.Spans = append(s.spans(st, before, true), dots)
	out := []layout.Part{{Paragraph: p}}
	if q, _ := s.question(last); s.blank() && q.Kind == form.TextArea {
		out = append(out, layout.Part{Paragraph: more})
	}
	if left := s.width - math.Mod(s.need(st, before), s.width); s.blank() && left+1 < min(s.room(last), s.width) {
		out = append(out, layout.Part{Paragraph: more})
	}
	return out
}

// options sets all options of a question behind its label, or in two columns below it, or each on a line.
func (s setter) options(st style, label []piece, all piece) []layout.Part {
	q, _ := s.question(all)
	var each [][]piece
	inline, widest := slices.Clone(label), 0.0
	for _, o := range q.Options {
		one := []piece{{ids: all.ids, box: true, option: o.Value}, {words: " " + o.Label.VI}}
		each, widest = append(each, one), max(widest, s.need("", one))
		inline = append(append(inline, piece{words: "    "}), one...)
	}
	if st == "" && s.need(st, inline) <= s.width {
		return s.column(st, inline)
	}
	var out []layout.Part
	if len(label) > 0 {
		out = s.column(st, label)
	}
	const inset = 5 * mm
	across := min(max(int((s.width-inset)/(widest+gutter)), 1), 3)
	width := (s.width - inset) / float64(across)
	for columns := range slices.Chunk(each, across) {
		var row layout.Part
		for i, one := range columns {
			cell := layout.Cell{X: inset + float64(i)*width, Width: width, Parts: s.within(width).column("", one)}
			row.Cells = append(row.Cells, cell)
		}
		out = append(out, row)
	}
	return together(out)
}

func (s setter) paragraph(st style) layout.Paragraph {
	p := layout.Paragraph{Size: s.size, After: typeSpace}
	switch {
	case st == note:
		p.After = 1
	case st == prose:
		p.Justify, p.First = true, indent
	case s.blank():
		p.After, p.Spacing = handSpace-2.5, 1.18
	}
	if st == heading {
		p.Before, p.KeepNext = p.After+3, true
	}
	return p
}

func (s setter) look(st style) layout.Look {
	if st == note {
		return layout.Look{Size: s.size - 2, Italic: true}
	}
	return layout.Look{Size: s.size, Bold: st == heading}
}

// spans sets the form's words upright and the answers bold, so that who signs can tell them apart. Without dots an
// empty place is left out.
func (s setter) spans(st style, pieces []piece, dots bool) (out []layout.Span) {
	for i, p := range pieces {
		span := layout.Span{Text: ownWords(p.words), Look: s.look(st)}
		switch {
		case p.ids == nil:
		case p.box && p.option != allOptions:
			span.Figure = box(s.ticked(p))
		default:
			span.Text, span.Bold = s.words(p), p.ids[0] != rowNumber || st == heading
			if i > 0 && p.capitals {
				span.Text = following(pieces[i-1].words, span.Text)
			}
			if span.Text == "" && dots {
				span.Text, span.Look = s.dots(p), s.look("")
			}
		}
		out = append(out, span)
	}
	return out
}

// following is an answer without the words that the form has already set between its label and it. People type the
// whole name behind "Tên: HỘ KINH DOANH ".
func following(own, answer string) string {
	if _, begun, _ := strings.Cut(own, ": "); strings.HasSuffix(begun, " ") {
		return strings.TrimPrefix(answer, begun)
	}
	return answer
}

// ownWords keeps the blanks that part a form's words from an answer or a box.
func ownWords(s string) string {
	parts := strings.Split(s, " ")
	for i := range parts {
		parts[i] = layout.Printable(parts[i])
	}
	return strings.Join(parts, " ")
}

func box(ticked bool) *layout.Figure {
	b := &layout.Figure{Width: boxSide, Height: boxSide, Framed: true}
	if ticked {
		cross := []layout.Span{{Text: "X", Size: 8.5, Bold: true}}
		b.Parts = []layout.Part{{Spans: cross, Align: layout.Centre}}
	}
	return b
}

// need is the width of pieces on one line.
func (s setter) need(st style, pieces []piece) (width float64) {
	for _, span := range s.spans(st, pieces, true) {
		if width += span.Width(span.Text); span.Figure != nil {
			width += boxSide
		}
	}
	return width + 1
}

// room is the width that a hand needs for an answer.
func (s setter) room(p piece) float64 {
	q, detail := s.question(p)
	switch {
	case detail == "words", q.Kind == form.Group, q.Kind == form.TextArea:
		return 85 * mm
	case detail != "":
		return 11 * mm
	case q.Kind == form.Text && q.MaxLength > 40, len(p.ids) > 1:
		return 48 * mm
	case q.Kind == form.Text, q.Kind == form.Date, q.InWords:
		return 27 * mm
	}
	return 18 * mm
}

func (s setter) dots(p piece) string {
	if q, detail := s.question(p); q.Kind == form.Date && detail == "" {
		return "......./......./............"
	}
	room := s.room(p)
	if !s.blank() {
		room = min(room, 18*mm)
	}
	return strings.Repeat(".", int(room/s.look("").Width(".")))
}
