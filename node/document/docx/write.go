package docx

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// ErrNoBlank refuses a [Spot] that lies outside the text, on wording, or on another spot.
var ErrNoBlank = errors.New("docx: no blank")

// Entry is what is written into one blank. Without text the blank stays as it is.
type Entry struct {
	At   []Spot // further spots are the lines on which the blank goes on
	Text string
	Tick bool // any text ticks the box
	// Completes says that the text completes the wording before it: no dots stay, and what the wording has begun is
	// not repeated. 2026 behind "năm 20" is 26.
	Completes bool
	Field     *Placeholder // nil for an answer
	// Fit, if not nil, returns what is written of the text behind the wording of its paragraph.
	Fit func(wording, text string) string
}

// Write fills blanks, and rows of tables. It takes away only dots, white space, empty boxes and the words
// "Địa danh" that stand for a place. It cuts no text.
// Spots count in the file as it was opened, so it is called once, and before [File.Fill].
// Its errors are [ErrNoBlank], or of type [Fault]. After one, the file is not to be used.
func (f *File) Write(entries []Entry, rows []Row) error {
	styles, err := f.newReader()
	if err != nil {
		return err
	}
	w := writer{
		styles: styles, paragraphs: f.spotParagraphs(),
		passages: map[*element]*passage{}, lastCopy: map[*element]*element{},
	}
	if err := w.plan(entries, nil); err != nil {
		return err
	}
	for _, row := range rows {
		if err := w.planRow(row); err != nil {
			return err
		}
	}
	for _, row := range w.rows {
		w.number(row)
	}
	for _, p := range w.inOrder {
		p.apply()
	}
	for _, p := range w.inOrder {
		p.mirror()
	}
	for _, e := range w.copies {
		dropUnique(e)
	}
	return nil
}

// writer plans all edits before it makes the first, because an edit moves the text behind it.
type writer struct {
	styles     *reader
	paragraphs []*element
	passages   map[*element]*passage
	inOrder    []*passage
	rows       []filledRow
	copies     []*element
	lastCopy   map[*element]*element
	added      int // bytes of XML, roughly
}

// stretch is a spot that has been found.
type stretch struct {
	in       *passage
	from, to int
}

func (s stretch) text() string   { return s.in.text[s.from:s.to] }
func (s stretch) before() string { return s.in.text[:s.from] }
func (s stretch) after() string  { return s.in.text[s.to:] }

// plan notes the edits for some entries. A paragraph that has a copy is written in that copy.
func (w *writer) plan(entries []Entry, copies map[*element]*element) error {
	const markup = 100 // bytes for each line
	for _, e := range entries {
		var blank []stretch
		for _, at := range e.At {
			s, err := w.find(at, copies)
			if err != nil {
				return err
			}
			if e.Field == nil && !s.isBlank() {
				return noBlank(at)
			}
			blank = append(blank, s)
		}
		if e.Field == nil {
			e.Text = typed(e.Text)
		}
		if e.Fit != nil && blank != nil {
			e.Text = e.Fit(blank[0].before(), e.Text)
		}
		w.added += len(e.Text) + markup*(len(e.At)+strings.Count(e.Text, "\n"))
		switch {
		case w.added > MaxXML:
			return ErrTooLarge
		case blank == nil:
			return ErrNoBlank
		case e.Text == "":
		case e.Field != nil:
			e.Field.write(blank, e.Text)
		case e.Tick:
			for _, s := range blank {
				s.tick()
			}
		default:
			write(blank, e)
		}
	}
	return nil
}

func (w *writer) find(at Spot, copies map[*element]*element) (stretch, error) {
	if at.Paragraph < 0 || at.Paragraph >= len(w.paragraphs) {
		return stretch{}, noBlank(at)
	}
	e := w.paragraphs[at.Paragraph]
	p := w.passage(cmp.Or(copies[e], e))
	if len(p.text) > maxPassage || len(p.taken) > maxBlanks {
		return stretch{}, ErrTooLarge
	}
	s := stretch{p, at.From, at.To}
	if at.From > at.To || !p.divides(at.From) || !p.divides(at.To) || slices.ContainsFunc(p.taken, at.Overlaps) {
		return stretch{}, noBlank(at)
	}
	p.taken = append(p.taken, at)
	return s, nil
}

func noBlank(at Spot) error { return fmt.Errorf("%w at %s", ErrNoBlank, at) }

// Overlaps tells whether two spots are the same, or one begins inside the other.
func (s Spot) Overlaps(other Spot) bool {
	return s == other || s.Paragraph == other.Paragraph && s.From < other.To && other.From < s.To
}

// typed is a text without empty lines, and without characters that XML forbids or that steer the text around them.
func typed(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case r == '\n', r == '\r', r == '\u2028', r == '\u2029':
			return '\n'
		case unicode.IsSpace(r):
			return ' '
		case unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Noncharacter_Code_Point), string(r) == Object:
			return -1
		}
		return r
	}, s)
	var lines []string
	for line := range strings.Lines(s) {
		if words := strings.Fields(line); len(words) > 0 {
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return strings.Join(lines, "\n")
}

// AddSheet adds a page at the end, with a title and a paragraph for each text.
func (f *File) AddSheet(title string, texts []string) {
	end := len(f.body.Child)
	if setting := child(f.body, "sectPr"); setting != nil {
		end = setting.Index()
	}
	for i, text := range append([]string{title}, texts...) {
		p, look := newElement(f.body, "p"), newElement(f.body, "rPr")
		format, align := addElement(p, "pPr"), "left"
		setFont(look, textFont)
		if i == 0 {
			addElement(format, "pageBreakBefore")
			addElement(look, "b")
			align = "center"
		}
		addElement(format, "spacing", "after", "120")
		addElement(format, "jc", "val", align)
		addElement(look, "sz", "val", "26")
		p.AddChild(newRun(look, typed(text)))
		f.body.InsertChildAt(end+i, p)
	}
}
