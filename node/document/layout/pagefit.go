package layout

import (
	"slices"
	"strings"
)

// This file prepares a signed document for paper. One that is a little too long for a page is set tighter. In any
// other, the signature shares its page with the end of the text.

// FitSigned fits a document whose signature stands below a title, which may have several lines. Without that title,
// its last part is taken for the signature.
func FitSigned(d Document, title string) Document {
	title, _, _ = strings.Cut(title, "\n")
	for _, s := range slices.Backward(d.Sections) {
		if at := signatureIn(s.Parts, title); at >= 0 {
			keepText(s.Parts[:at+1])
			return d
		}
	}

	for len(d.Sections) == 0 && len(d.Parts) > 1 && IsBlank(d.Parts[len(d.Parts)-1]) {
		d.Parts = d.Parts[:len(d.Parts)-1]
	}
	at := signatureIn(d.Parts, title)
	if at < 0 {
		at = len(d.Parts) - 1
	}
	keepText(d.Parts[:at+1])
	return onOnePage(d, at)
}

// signatureIn finds the last part that has the title as a line of its own, -1 for none.
func signatureIn(parts []Part, title string) int {
	inCell := func(c Cell) bool { return signatureIn(c.Parts, title) >= 0 }
	for i, p := range slices.Backward(parts) {
		line, _, _ := strings.Cut(textOf(p), "\n")
		if title != "" && strings.EqualFold(strings.TrimSpace(line), title) || slices.ContainsFunc(p.Cells, inCell) {
			return i
		}
	}
	return -1
}

// The page of the signature has leastWords of the text. No more than mostKept paragraphs or rows are moved there, so
// that the page before it stays filled.
const (
	leastWords = 40
	mostKept   = 8
)

// keepText ties the end of the text to the signature, which is the last part.
func keepText(parts []Part) {
	words, end := 0, len(parts)-1
	for i := end - 1; i >= max(0, end-mostKept) && words < leastWords && !parts[i+1].NewPage; i-- {
		parts[i].KeepNext = true
		words += wordsIn(parts[i])
	}
}

// tightening multiplies the size of type, and the space between paragraphs.
type tightening struct{ size, space float64 }

// leastSize is one point below what Decree 30/2020 prescribes for running text.
const leastSize = 12

// onOnePage tightens the parts before the signature as little as brings two pages to one. Tables stay as they are:
// the letterhead has no room to spare, and the seal needs all of its own.
func onOnePage(d Document, signature int) Document {
	if len(d.Sections) > 0 || len(d.Parts) > mostParts || pagesOf(d) != 2 {
		return d
	}

	for _, by := range []tightening{{1, 0.5}, {12.5 / 13, 0.5}, {12.0 / 13, 0.5}, {12.0 / 13, 0.2}} {
		tight := d
		tight.Parts = slices.Clone(d.Parts)
		for i := range signature {
			tight.Parts[i].Paragraph = by.apply(d.Parts[i].Paragraph)
		}
		if pagesOf(tight) == 1 {
			return tight
		}
	}
	return d
}

// mostParts is more than a page holds. It spares a long document the trials.
const mostParts = 100

func (by tightening) apply(p Paragraph) Paragraph {
	smaller := func(size float64) float64 { return max(size*by.size, min(size, leastSize)) }
	p.Before *= by.space
	if !p.RuleBelow { // a rule must not touch the next line
		p.After *= by.space
	}
	p.Leading *= by.size
	p.Size = smaller(p.Size)
	p.Spans = slices.Clone(p.Spans)
	for i, s := range p.Spans {
		p.Spans[i].Size = smaller(s.Size)
	}
	return p
}

// pagesOf is 0 for a document that cannot be printed.
func pagesOf(d Document) int {
	pages, err := d.Drawings()
	if err != nil {
		return 0
	}
	return len(pages)
}

func textOf(p Part) string {
	var all strings.Builder
	for _, s := range p.Spans {
		all.WriteString(s.Text)
	}
	return all.String()
}

func wordsIn(p Part) int {
	n := len(strings.Fields(textOf(p)))
	for _, c := range p.Cells {
		for _, inner := range c.Parts {
			n += wordsIn(inner)
		}
	}
	return n
}

// IsBlank tells whether a part shows nothing.
func IsBlank(p Part) bool {
	shows := func(s Span) bool { return s.Figure != nil || strings.TrimSpace(s.Text) != "" }
	return len(p.Cells)+len(p.Floats) == 0 && !p.RuleAbove && !p.RuleBelow && !slices.ContainsFunc(p.Spans, shows)
}
