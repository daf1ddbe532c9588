package spreadsheet

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strconv"

	"golang.org/x/net/html"

	"motcua/directory/catalogue"
)

// webPage reads the tables of a page as sheets. It builds no tree of elements.
//
// Pages also use tables for their layout. One with fewer than two rows of several cells is no list: it is text of the
// cell around it, if there is one. Tables that follow one another with as many columns are one sheet, unless the later
// has headings: grids put their headings, or each page of rows, into a table of its own.
type webPage struct {
	tally  *tally
	open   []*htmlTable // the innermost last
	tables []*htmlTable // that have ended
	styles hidingStyles
	// within is the element, such as script, whose text is nobody's.
	within string
	box    hiddenBox // around the tables at hand
	ends   bool      // the page has its end tag, so it is not cut off
	frames bool
}

func readHTML(b []byte, t *tally) ([]catalogue.Sheet, error) {
	p := &webPage{tally: t, styles: hidingStyles{}}
	z := html.NewTokenizer(bytes.NewReader(b))
	z.SetMaxBuf(maxHTMLPiece)
	for kind := z.Next(); kind != html.ErrorToken; kind = z.Next() {
		if err := p.take(kind, z); err != nil {
			return nil, err
		}
	}
	if errors.Is(z.Err(), html.ErrBufferExceeded) {
		return nil, longPiece.with()
	}
	for len(p.open) > 0 {
		if !p.ends && p.table().wideRows > 0 {
			return nil, io.ErrUnexpectedEOF
		}
		if err := p.endTable(); err != nil {
			return nil, err
		}
	}
	return p.sheets()
}

// maxHTMLPiece is larger than maxPiece: a page may have a picture or its whole state in one attribute.
const maxHTMLPiece = 2 * maxPiece

func (p *webPage) take(kind html.TokenType, z *html.Tokenizer) error {
	switch kind {
	case html.StartTagToken, html.SelfClosingTagToken:
		t := p.styles.readTag(z)
		t.empty = kind == html.SelfClosingTagToken
		return p.start(t)
	case html.EndTagToken:
		name, _ := z.TagName()
		return p.end(string(name))
	case html.TextToken:
		if p.within == "style" {
			return p.styles.learn(z.Text())
		}
		if t := p.table(); t != nil && p.within == "" {
			return t.addWords(z.Text())
		}
	}
	return nil
}

// table is the innermost that is open, nil for none.
func (p *webPage) table() *htmlTable {
	if len(p.open) == 0 {
		return nil
	}
	return p.open[len(p.open)-1]
}

func (p *webPage) start(t tag) error {
	p.box.start(t)
	switch t.name {
	case "script", "style", "title", "select", "noscript":
		p.within = t.name
	case "frameset":
		p.frames = true
	case "table":
		return p.startTable(t)
	}
	if table := p.table(); table != nil {
		return table.start(t)
	}
	return nil
}

func (p *webPage) end(name string) error {
	p.box.end(name)
	switch {
	case name == p.within:
		p.within = ""
	case name == "body" || name == "html":
		p.ends = true
	case name == "table" && len(p.open) > 0:
		return p.endTable()
	}
	if table := p.table(); table != nil {
		return table.end(name)
	}
	return nil
}

func (p *webPage) startTable(t tag) error {
	if outer := p.table(); outer != nil && !outer.inCell { // its end tag is missing
		if err := p.endTable(); err != nil {
			return err
		}
	}
	if len(p.open) == maxDepth {
		return tooIntricate.with()
	}
	table, outer := newHTMLTable(p.tally), p.table()
	table.Hidden.Sheet = t.hidden || p.box.open > 0 || outer != nil && outer.hidesCell()
	p.open, p.ends = append(p.open, table), false
	return p.tally.spend(heavyCell, 0)
}

func (p *webPage) endTable() error {
	t := p.table()
	if err := t.endRow(); err != nil {
		return err
	}
	p.open = p.open[:len(p.open)-1]
	if outer := p.table(); outer != nil && !t.isList() {
		if err := outer.addLines(t.Rows); err != nil {
			return err
		}
	}
	if _, err := t.finish(); err != nil || t.wideRows == 0 {
		p.tally.used.Rows -= len(t.Rows)
		return err
	}
	t.depth = len(p.open)
	if n := len(p.tables); n > 0 && p.tables[n-1].goesOnIn(t) {
		p.tables[n-1].join(t)
		return nil
	}
	if n := len(p.tables); n > 0 && !p.tables[n-1].isList() {
		p.tables = p.tables[:n-1]
	}
	if len(p.tables) > maxSheets {
		return tooManySheets.with(maxSheets)
	}
	p.tables = append(p.tables, t)
	return nil
}

// sheets names the tables by their number, where there are several.
func (p *webPage) sheets() (out []catalogue.Sheet, _ error) {
	lists := slices.DeleteFunc(p.tables, func(t *htmlTable) bool { return !t.isList() })
	if len(lists) == 0 && p.frames {
		return nil, frameset.with()
	} else if len(lists) == 0 {
		return nil, noTable.with()
	}
	for i, t := range lists {
		if len(lists) > 1 {
			t.Name = "#" + strconv.Itoa(i+1)
		}
		out = append(out, t.Sheet)
	}
	return out, nil
}
