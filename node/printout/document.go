package printout

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/signintech/gopdf"
)

// Document is a text that its author has laid out, as in a word processor. Lengths are in points.
type Document struct {
	Width, Height            float64
	Left, Right, Top, Bottom float64 // margins
	Parts                    []Part
}

// Part is a paragraph or, if it has cells, one row of a table.
type Part struct {
	Paragraph
	Cells []Cell
	Least float64 // height of the row
}

// Cell is a cell of a table. X is its distance from the left margin.
type Cell struct {
	X, Width float64
	Borders  [4]bool // top, left, bottom, right
	Parts    []Part
}

// ErrNoRoom refuses a document with a row higher than its page, or with text that would lie off its page.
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

// PDF writes the document, with numbers on its pages from the second on. The same document gives the same bytes.
func (d Document) PDF() ([]byte, error) {
	pages, err := d.finished()
	if err != nil {
		return nil, err
	}
	var w writer
	w.pdf.Start(gopdf.Config{PageSize: gopdf.Rect{W: d.Width, H: d.Height}})
	for _, page := range pages {
		w.pdf.AddPage()
		for _, m := range page.marks {
			if err := w.draw(m); err != nil {
				return nil, fmt.Errorf("print document: %w", err)
			}
		}
	}
	return w.pdf.GetBytesPdfReturnErr()
}

// finished are the pages, numbered and checked.
func (d Document) finished() ([]strip, error) {
	pages, err := d.pages()
	for i, page := range pages {
		for _, m := range page.marks {
			if err := d.check(m); err != nil {
				return nil, err
			}
		}
		if i > 0 {
			number := mark{x: d.Width / 2, y: max(d.Top-14, 14), text: strconv.Itoa(i + 1), size: 13}
			pages[i].marks = append(page.marks, number)
		}
	}
	return pages, err
}

// check refuses a mark that nobody could read.
func (d Document) check(m mark) error {
	for _, r := range m.text {
		if _, ok := advances()[m.face][r]; !ok {
			return MissingLetter(r)
		}
	}
	if text := strings.TrimRight(m.text, " "); text != "" && (m.x < 0 || m.x+m.face.width(text, m.size) > d.Width) {
		return ErrNoRoom
	}
	return nil
}

func (d Document) pages() ([]strip, error) {
	pages, end, turn := []strip{gap(d.Top)}, d.Height-d.Bottom, false
	for _, part := range d.Parts {
		turn = turn || part.NewPage && len(pages[len(pages)-1].marks) > 0
		for _, s := range part.strips(d.Left, d.Width-d.Left-d.Right) {
			if d.Top+s.height > end {
				return nil, ErrNoRoom
			}
			if turn = turn || pages[len(pages)-1].height+s.height > end; turn && len(s.marks) > 0 {
				pages, turn = append(pages, gap(d.Top)), false
			}
			if pages[len(pages)-1].add(s); len(pages) > MaxPages {
				return nil, ErrTooLong
			}
		}
	}
	return pages, nil
}

// cellMargin is what word processors leave to the left and right of the text of a cell.
const cellMargin = 5.4

func (p Part) strips(x, width float64) []strip {
	if p.Cells == nil {
		return p.lines(x, width)
	}
	row := gap(p.Least)
	for _, c := range p.Cells {
		var content strip
		for _, part := range c.Parts {
			content.add(part.strips(x+c.X+cellMargin, c.Width-2*cellMargin)...)
		}
		row.put(0, content)
	}
	for _, c := range p.Cells {
		for side, m := range [4]mark{
			{w: c.Width, h: hairline}, {w: hairline, h: row.height},
			{y: row.height, w: c.Width, h: hairline}, {x: c.Width, w: hairline, h: row.height},
		} {
			if m.x += x + c.X; c.Borders[side] {
				row.marks = append(row.marks, m)
			}
		}
	}
	return []strip{row}
}
