package spreadsheet

import (
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// element is an element of XML, without its namespace and its children.
type element struct {
	name   string
	attrs  []xml.Attr // at its start alone
	parent *element
	// into, if a visitor sets it at the start, takes the text of the element and of its children.
	into *[]byte
}

func (e *element) attr(name string) string {
	for _, a := range e.attrs {
		if a.Name.Local == name && a.Name.Space != "xmlns" {
			return a.Value
		}
	}
	return ""
}

// is tells whether the element has a name and is a child of one named parent.
func (e *element) is(name, parent string) bool { return e.name == name && e.in(parent) }

// in tells whether the element is a child of one with this name.
func (e *element) in(name string) bool { return e.parent != nil && e.parent.name == name }

func (e *element) flag(name string) bool { return e.attr(name) == "1" || e.attr(name) == "true" }

// count reads an attribute with [count].
func (e *element) count(name string) int { return count(e.attr(name)) }

// farthest is beyond the rows and columns of any spreadsheet.
const farthest = 1 << 24

// count reads a whole number from 0 to farthest. What is none is 0.
func count(s string) int {
	n, _ := strconv.Atoi(strings.TrimSpace(s))
	return min(max(n, 0), farthest)
}

// Sizes in points below which nobody can see a row or column. The width of a column of an .xlsx is in characters.
const (
	leastPoints     = 2
	leastCharacters = 0.5
)

// below tells whether a size is given, and less than the least. Some programs write -1 for none.
func below(size string, least float64) bool {
	if size == "" {
		return false
	}
	n, err := strconv.ParseFloat(size, 64)
	return err == nil && n >= 0 && n < least
}

// decoding turns XML into UTF-8 from the encoding that it names.
type decoding func(name string, r io.Reader) (io.Reader, error)

// decoded is the decoding of a text that is in UTF-8 already, whatever it names.
func decoded(_ string, r io.Reader) (io.Reader, error) { return r, nil }

// walk visits each element at its start and at its end. It holds only the elements that are open. Either visitor may
// be nil. Entities are those of HTML, and a lone "&" is text: old systems write XML by hand.
func walk(r io.Reader, decode decoding, start, end func(*element) error) error {
	in := newPieces(r)
	d := xml.NewDecoder(in)
	d.Strict, d.Entity, d.CharsetReader = false, xml.HTMLEntity, decode
	w := walker{start: start, end: end}
	for {
		if in.next(); w.depth == 0 && w.open[0].name != "" && in.isPadding() {
			return nil
		}
		token, err := d.RawToken()
		if err == io.EOF && w.depth == 0 {
			return nil
		} else if err == io.EOF {
			return io.ErrUnexpectedEOF
		}
		if err == nil {
			err = w.take(token)
		}
		if err != nil {
			return err
		}
	}
}

type walker struct {
	start, end func(*element) error
	open       [maxDepth]element
	depth      int
}

func (w *walker) take(token xml.Token) error {
	var top *element
	if w.depth > 0 {
		top = &w.open[w.depth-1]
	}
	switch t := token.(type) {
	case xml.StartElement:
		if w.depth == maxDepth {
			return tooIntricate.with()
		}
		e := &w.open[w.depth]
		w.depth++
		*e = element{name: t.Name.Local, attrs: t.Attr, parent: top}
		if top != nil {
			e.into = top.into
		}
		err := visit(w.start, e)
		e.attrs = nil // a hundred open elements could hold gigabytes of them
		return err
	case xml.EndElement:
		if top == nil || top.name != t.Name.Local {
			return fmt.Errorf("unexpected </%s>", t.Name.Local)
		}
		w.depth--
		return visit(w.end, top)
	case xml.CharData:
		if top != nil && top.into != nil {
			return addText(top.into, t)
		}
	}
	return nil
}

func visit(visitor func(*element) error, e *element) error {
	if visitor == nil {
		return nil
	}
	return visitor(e)
}

// addText adds to the text of a cell.
func addText(to *[]byte, more []byte) error {
	if len(*to)+len(more) > maxPiece {
		return longPiece.with()
	}
	*to = append(*to, more...)
	return nil
}
