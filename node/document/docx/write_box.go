package docx

import (
	"cmp"
	"strings"
	"unicode/utf8"
)

const (
	tickedBox = "☒"
	cross     = "X"
)

// box finds the first box of a spot: a character, a symbol, a control, or one that is drawn.
func (s stretch) box() (stretch, bool) {
	for i, r := range s.text() {
		at := s.from + i
		e, font, code := s.in.pieces[s.in.index(at)].element, s.in.font(at), string(r)
		if e.Tag == "sym" {
			font, code = symbolOf(e)
		}
		if isBoxSymbol(font, code) || e.Tag == "fldChar" || drawnBoxes(e) != nil {
			return stretch{s.in, at, at + utf8.RuneLen(r)}, true
		}
	}
	return s, false
}

// tick ticks a box. Dots, brackets and empty cells get a cross, and so does the place behind a picture.
func (s stretch) tick() {
	if box, ok := s.box(); ok {
		box.mark(tickedBox, cross)
	} else {
		blankLine(s.gaps()).complete(cross)
	}
}

// mark replaces a box that is a character, and writes inside any other.
func (s stretch) mark(instead, inside string) {
	switch tag := s.in.pieces[s.in.index(s.from)].Tag; {
	case tag == "t" || tag == "sym":
		s.replace(instead)
	case tag == "fldChar" && instead != tickedBox: // a control holds no letter
		stretch{s.in, s.from, s.from}.put(inside)
	default:
		s.in.edits = append(s.in.edits, edit{from: s.from, to: s.to, text: inside, inside: true})
	}
}

// drawnBoxes are the shapes of a figure that is one empty box: one for each notation.
func drawnBoxes(e *element) []*element {
	if below(e, "wgp", "group", "blip") != nil || attr(first(e, "imagedata"), "id") != "" ||
		strings.TrimSpace(joined(below(e, "t"))) != "" {
		return nil
	}
	return below(e, "wsp", "rect", "roundrect", "oval", "shape")
}

// writeInBox ticks a control, or writes a character in the middle of a drawn box.
func writeInBox(e *element, text string) {
	if control := first(e, "checkBox"); control != nil {
		dropChildren(control, "checked")
		addElement(control, "checked")
		return
	}
	word := e.Parent() // its namespace is that of the text
	for _, shape := range drawnBoxes(e) {
		story, look := newElement(word, "txbxContent"), newElement(word, "rPr")
		p := addElement(story, "p")
		format := addElement(p, "pPr")
		addElement(format, "spacing", "before", "0", "after", "0", "line", "240", "lineRule", "auto")
		addElement(format, "ind", "left", "0", "firstLine", "0")
		addElement(format, "jc", "val", "center")
		addElement(look, "color", "val", "000000")
		addElement(look, "sz", "val", "18")
		p.AddChild(newRun(look, text))
		emptyTextBox(shape).AddChild(story)
	}
}

// emptyTextBox gives a shape a place for text that reaches to its edges.
func emptyTextBox(shape *element) *element {
	dropChildren(shape, "txbx", "textbox")
	if shape.Tag != "wsp" {
		box := addElement(shape, "textbox")
		box.CreateAttr("inset", "0,0,0,0")
		return box
	}
	body := cmp.Or(child(shape, "bodyPr"), newElement(shape, "bodyPr"))
	for _, side := range []string{"lIns", "tIns", "rIns", "bIns"} {
		body.CreateAttr(side, "0")
	}
	body.CreateAttr("anchor", "ctr")
	box := addElement(shape, "txbx")
	shape.AddChild(body) // it comes last
	return box
}
