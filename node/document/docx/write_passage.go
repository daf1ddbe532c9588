package docx

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/beevik/etree"

	"motcua/node/base/sorting"
	"motcua/node/document/layout"
)

// The bounds of a paragraph that is written in.
const (
	maxPassage = 32 << 10 // bytes of text
	maxBlanks  = 200
)

// textFont takes the place of a font that cannot show an answer.
const textFont = "Times New Roman"

// passage is a paragraph that is written in.
type passage struct {
	paragraph *element
	text      string
	pieces    []runPiece
	starts    []int        // of the pieces in the text
	looks     []properties // of the pieces, or of the paragraph if it has none
	format    layout.Paragraph
	size      float64 // of its largest words. Authors set dots smaller, to make a fine line
	excess    float64 // the room that the last answer takes from the next blank
	taken     []Spot
	edits     []edit
}

// edit puts a text in the place of some bytes, or into the control or drawn box that they stand for.
type edit struct {
	from, to int
	text     string
	inside   bool
}

func (w *writer) passage(e *element) *passage {
	if p := w.passages[e]; p != nil {
		return p
	}
	r, own := w.styles, properties{child(e, "pPr")}
	styles := slices.Concat(r.style(cmp.Or(own.get("pStyle", "val"), r.normal)), r.defaults)
	p := &passage{paragraph: e, pieces: piecesOf(e), format: paragraphOf(slices.Concat(own, styles.in("pPr")))}
	var text strings.Builder
	for _, c := range p.pieces {
		p.starts = append(p.starts, text.Len())
		p.looks = append(p.looks, r.runLook(c.Parent(), styles))
		if strings.ContainsFunc(c.text, unicode.IsLetter) {
			p.size = max(p.size, p.look(text.Len()).Size)
		}
		text.WriteString(c.text)
	}
	if p.pieces == nil {
		p.looks = []properties{r.runLook(own[0], styles)}
	}
	p.text = text.String()
	w.passages[e] = p
	w.inOrder = append(w.inOrder, p)
	return p
}

// divides tells whether an offset lies between two characters, or at an end.
func (p *passage) divides(at int) bool {
	return at == len(p.text) || at >= 0 && at < len(p.text) && utf8.RuneStart(p.text[at])
}

// index is that of the piece at an offset. The end of the text belongs to the last piece.
func (p *passage) index(at int) int {
	i, _ := slices.BinarySearch(p.starts, at+1)
	return max(i-1, 0)
}

func (p *passage) look(at int) layout.Look { return lookOf(p.looks[p.index(at)]) }

// setting is how an answer is set at an offset.
func (p *passage) setting(at int) layout.Look {
	const smallest = 8 // points
	look := p.look(at)
	look.Size = max(look.Size, p.size, smallest)
	return look
}

func (p *passage) font(at int) string {
	return p.looks[p.index(at)].get("rFonts", "hAnsiTheme", "hAnsi", "ascii")
}

func (s stretch) replace(text string) {
	if s.in.format.Justify { // Word stretches a line that ends in a bare break
		text = strings.ReplaceAll(text, "\n", "\t\n")
	}
	s.in.edits = append(s.in.edits, edit{from: s.from, to: s.to, text: text})
}

// apply makes the edits from the last to the first, so that the offsets of the others stay right.
func (p *passage) apply() {
	sorting.SortStableFunc(p.edits, func(a, b edit) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	unchanged := len(p.text)
	for _, e := range slices.Backward(p.edits) {
		e.to = min(e.to, unchanged) // two edits may claim the space between them
		unchanged = e.from
		i := p.index(e.from)
		switch {
		case e.inside:
			writeInBox(p.pieces[i].element, e.text)
		case e.from == len(p.text):
			p.paragraph.AddChild(newRun(p.answerLook(e), e.text))
		default:
			p.erase(e.from, e.to)
			if e.text != "" {
				p.insert(i, e)
			}
		}
	}
	for _, c := range p.pieces {
		if c.Tag == "t" && c.Text() == "" {
			c.Parent().RemoveChild(c.element)
		}
	}
}

// erase leaves an empty text element in the place of a tab or symbol, so that an edit can still find its run.
func (p *passage) erase(from, to int) {
	for i := p.index(from); from < to && i < len(p.pieces) && p.starts[i] < to; i++ {
		c := p.pieces[i].element
		if c.Tag != "t" {
			c.Tag, c.Attr = "t", nil
		}
		replace([]*element{c}, from-p.starts[i], to-p.starts[i], "")
	}
}

// insert divides the run of a piece, and puts the text between the halves.
func (p *passage) insert(i int, e edit) {
	c := p.pieces[i].element
	left, right, moved := c.Parent(), newElement(c, "r"), c.Index()
	answer := newRun(p.answerLook(e), e.text)
	if look := child(left, "rPr"); look != nil {
		right.AddChild(look.Copy())
	}
	if text := c.Text(); c.Tag == "t" {
		at := min(e.from-p.starts[i], len(text))
		setText(c, text[:at])
		setText(addElement(right, "t"), text[at:])
		moved++
	}
	for len(left.Child) > moved {
		right.AddChild(left.Child[moved])
	}
	left.Parent().InsertChildAt(left.Index()+1, answer)
	left.Parent().InsertChildAt(left.Index()+2, right)
	control := child(above(left, "sdt"), "sdtPr")
	dropChildren(control, "showingPlcHdr", "dataBinding") // Word would put the control's own text back
	if box := child(control, "checkbox"); box != nil && e.text == tickedBox {
		dropChildren(box, "checked")
		box.InsertChildAt(0, newElement(box, "checked", "val", "1"))
	}
}

// answerLook is the look of the blank, without what would hide an answer or show other letters.
func (p *passage) answerLook(e edit) *element {
	i, holder := p.index(e.from), cmp.Or(child(p.paragraph, "r"), child(p.paragraph, "pPr"))
	if p.pieces != nil {
		holder = p.pieces[i].Parent()
	}
	look := cmp.Or(child(holder, "rPr"), newElement(p.paragraph, "rPr")).Copy()
	dropChildren(look, "vanish", "vertAlign", "position", "color", "strike", "dstrike", "ins", "del")
	if p.looks[i].on("vanish") || p.look(e.from).Raise != 0 || isPrompt(holder) {
		dropChildren(look, "rStyle")
	}
	if size := p.setting(e.from).Size; size > p.look(e.from).Size {
		dropChildren(look, "sz", "szCs")
		addElement(look, "sz", "val", strconv.Itoa(int(2*size)))
	}
	if font := p.font(e.from); oldFont().MatchString(font) || symbolFont().MatchString(font) {
		setFont(look, textFont)
	}
	return look
}

// mirror repeats a paragraph of a text box in the copy that Word keeps for older programs.
func (p *passage) mirror() {
	choice := above(p.paragraph, "Choice")
	if choice == nil || p.edits == nil || child(choice.Parent(), "Fallback") == nil {
		return
	}
	own, older := below(choice, "p"), below(child(choice.Parent(), "Fallback"), "p")
	if len(own) == len(older) {
		twin := older[slices.Index(own, p.paragraph)]
		insertBefore(twin, p.paragraph.Copy())
		twin.Parent().RemoveChild(twin)
	}
}

func newRun(look *element, text string) *element {
	run := newElement(look, "r")
	run.AddChild(look)
	for i, line := range strings.Split(text, "\n") {
		if i > 0 {
			addElement(run, "br")
		}
		words, tabbed := strings.CutSuffix(line, "\t")
		setText(addElement(run, "t"), words)
		if tabbed {
			addElement(run, "tab")
		}
	}
	return run
}

func setText(t *element, text string) {
	t.SetText(text)
	t.CreateAttr("xml:space", "preserve")
}

func setFont(look *element, name string) {
	dropChildren(look, "rFonts", "rStyle")
	look.InsertChildAt(0, newElement(look, "rFonts", "ascii", name, "hAnsi", name, "cs", name))
}

// newElement makes an element in the namespace of another. Attrs are names and values in turn.
func newElement(like *element, name string, attrs ...string) *element {
	e := etree.NewElement(name)
	e.Space = like.Space
	for pair := range slices.Chunk(attrs, 2) {
		e.CreateAttr(strings.TrimPrefix(like.Space+":"+pair[0], ":"), pair[1])
	}
	return e
}

func addElement(parent *element, name string, attrs ...string) *element {
	e := newElement(parent, name, attrs...)
	parent.AddChild(e)
	return e
}

func dropChildren(e *element, names ...string) {
	for _, name := range names {
		for _, c := range children(e, name) {
			e.RemoveChild(c)
		}
	}
}

// above is the nearest element of a name that holds another, or is that other.
func above(e *element, name string) *element {
	for e != nil && e.Tag != name {
		e = e.Parent()
	}
	return e
}

func insertBefore(e, added *element) { e.Parent().InsertChildAt(e.Index(), added) }
