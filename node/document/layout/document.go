package layout

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Document is a text that its author has laid out, as in a word processor. Lengths are in points. Its fields are those
// of its first section.
type Document struct {
	Width, Height            float64
	Left, Right, Top, Bottom float64 // margins
	Parts                    []Part
	Header, Footer           Margin // without any, pages are numbered from the second on
	Framed                   bool   // a line runs around each page

	Columns     []Strand   // of the text, if it has several
	Continues   bool       // the section begins below the one before it, if their paper is the same
	FirstNumber int        // of its first page; 0 counts on
	Sections    []Document // that follow the first; they have none themselves
	MostPages   int        // in the place of [MaxPages], where the caller bounds the text; 0 leaves that
}

// Strand is a column of text. X is its distance from the left margin.
type Strand struct{ X, Width float64 }

// Margin is the header or footer of the first page and of later ones. A high one takes room from the text.
type Margin struct {
	First, Later []Part
	Distance     float64 // from the edge of the page
	Even         []Part
	Alternates   bool // later pages with an even number have Even
}

func (m Margin) on(p page) []Part {
	switch {
	case p.opens:
		return m.First
	case m.Alternates && p.number%2 == 0:
		return m.Even
	}
	return m.Later
}

// These stand for numbers in the text of a [Margin].
const (
	PageNumber = "\ufdd0"
	PageCount  = "\ufdd1"
)

// Part is a paragraph or, if it has cells, one row of a table.
type Part struct {
	Paragraph
	Cells []Cell
	Least float64 // height of the row
	Whole bool    // the row breaks only if it is higher than a page
	Head  bool    // the row stands again above the rest of its table on each page
}

// Cell is a cell of a table. X is its distance from the left margin.
type Cell struct {
	X, Width    float64
	Left, Right float64 // beside its text
	Borders     [4]bool // top, left, bottom, right
	Parts       []Part
	Align       Align // downwards: Left is the top, and Right the bottom
}

// ErrNoRoom refuses a document with a figure higher than its page, or with text that would lie off its page.
var ErrNoRoom = errors.New("print document: a table or paragraph does not fit the page")

// MissingLetter refuses a document with a character that the font lacks.
type MissingLetter rune

func (m MissingLetter) Error() string {
	return fmt.Sprintf("print document: the font lacks %U", rune(m))
}

// MaxPages bounds a document.
const MaxPages = 100

// ErrTooLong refuses a document of more than [MaxPages].
var ErrTooLong = errors.New("print document: too many pages")

// Height is the room that some parts take in a column, without a page break.
func Height(width float64, parts []Part) float64 {
	return heightOf((&flow{width: width}).strips(parts))
}

// PDF writes the document. The same document gives the same bytes.
func (d Document) PDF() ([]byte, error) {
	pages, err := d.finished()
	if err != nil {
		return nil, err
	}
	w := newWriter()
	for _, page := range pages {
		if err := w.addPage(page.section.Width, page.section.Height, page.marks); err != nil {
			return nil, fmt.Errorf("print document: %w", err)
		}
	}
	return w.bytes(), nil
}

// finished are the pages, numbered and checked.
func (d Document) finished() ([]page, error) {
	pages, err := d.pages()
	for i, page := range pages {
		around, _ := page.margins(len(pages))
		if len(around) > maxMarginMarks {
			return nil, ErrNoRoom
		}
		var pictures, others []mark
		for _, m := range slices.Concat(around, page.marks) {
			if err := page.section.check(m); err != nil {
				return nil, err
			}
			if m.picture != nil {
				pictures = append(pictures, m)
			} else {
				others = append(others, m)
			}
		}
		pages[i].marks = append(pictures, others...)
	}
	return pages, err
}

const (
	frameInset     = 24   // from the edge of the page
	maxMarginMarks = 2000 // they are repeated on every page
)

// margins draws what stands around the text of a page, and tells what height is left for that text.
func (p page) margins(of int) (marks []mark, text extent) {
	d, number := p.section, strconv.Itoa(p.number)
	set := func(m Margin, y float64) strip {
		f := d.flowAt(y)
		f.numbers = strings.NewReplacer(PageNumber, number, PageCount, strconv.Itoa(of))
		return f.set(m.on(p))
	}
	head, foot := set(d.Header, d.Header.Distance), set(d.Footer, d.Height-d.Footer.Distance)
	footTop := d.Height - d.Footer.Distance - foot.height
	marks = append(moved(head.marks, 0, d.Header.Distance), moved(foot.marks, 0, footTop)...)
	if p.number > 1 && len(marks) == 0 {
		marks = []mark{{x: d.Width / 2, y: max(d.Top-14, 14), text: number, size: 13}}
	}
	if d.Framed {
		frame := Figure{Width: d.Width - 2*frameInset, Height: d.Height - 2*frameInset, Framed: true}
		marks = append(marks, moved(frame.strip(d.flowAt(0)).marks, frameInset, frameInset)...)
	}
	text = extent{d.Top, d.Height - d.Bottom}
	if len(head.marks) > 0 {
		text.from = max(text.from, d.Header.Distance+head.height)
	}
	if len(foot.marks) > 0 {
		text.to = min(text.to, footTop)
	}
	return marks, text
}

func (d Document) flowAt(y float64) *flow {
	return &flow{x: d.Left, width: d.Width - d.Left - d.Right, top: y, y: y, page: &d}
}

// check refuses a mark that nobody could read.
func (d Document) check(m mark) error {
	for _, r := range m.text {
		if !m.face.has(r) {
			return MissingLetter(r)
		}
	}
	text := strings.TrimRight(m.text, " ")
	if text != "" && (m.x < 0 || m.x+m.widthOf(text) > d.Width || m.y < m.size/2 || m.y > d.Height) {
		return ErrNoRoom
	}
	return nil
}
