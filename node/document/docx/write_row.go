package docx

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/beevik/etree"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// Row is what is written into one row of a table or list.
type Row struct {
	Entries []Entry
	Number  int  // from 1
	Added   bool // the entries go into a copy of the row that has their spots, below it and its earlier copies
}

// filledRow is a row that may need its number.
type filledRow struct {
	Row
	begin *element
}

func (w *writer) planRow(row Row) error {
	var indexes []int
	for _, e := range row.Entries {
		for _, at := range e.At {
			if at.Paragraph < 0 || at.Paragraph >= len(w.paragraphs) {
				return noBlank(at)
			}
			indexes = append(indexes, at.Paragraph)
		}
	}
	if indexes == nil {
		return ErrNoBlank
	}
	parts := rowOf(w.paragraphs[slices.Min(indexes)], w.paragraphs[slices.Max(indexes)])
	var copies map[*element]*element
	if row.Added {
		copies = w.copyRow(parts)
	}
	if row.Added || slices.ContainsFunc(row.Entries, func(e Entry) bool { return e.Text != "" }) {
		w.rows = append(w.rows, filledRow{row, cmp.Or(copies[parts[0]], parts[0])})
	}
	return w.plan(row.Entries, copies)
}

// rowOf is the table row that holds two paragraphs, or else the rows or paragraphs from one to the other.
func rowOf(from, to *element) []*element {
	holders := map[*element]*element{} // each with its child that holds the last paragraph
	for e := to; e.Parent() != nil; e = e.Parent() {
		holders[e.Parent()] = e
	}
	for holders[from.Parent()] == nil {
		from = from.Parent()
	}
	parent := from.Parent()
	all := parent.ChildElements()
	parts := all[slices.Index(all, from) : slices.Index(all, holders[parent])+1]
	if row := above(parent, "tr"); row == parent || row != nil && len(parts) >= len(content(parent)) {
		return []*element{row}
	}
	return parts
}

// copyRow returns the copy of each part, and of each paragraph in it.
func (w *writer) copyRow(parts []*element) map[*element]*element {
	copies, end := map[*element]*element{}, parts[len(parts)-1]
	for _, part := range parts {
		again, last := part.Copy(), cmp.Or(w.lastCopy[end], end)
		last.Parent().InsertChildAt(last.Index()+1, again)
		w.lastCopy[end] = again
		w.copies = append(w.copies, again)
		copies[part] = again
		paragraphs := below(again, "p")
		for i, p := range below(part, "p") {
			copies[p] = paragraphs[i]
		}
		var b bytes.Buffer
		again.WriteTo(&b, new(etree.WriteSettings))
		w.added += b.Len()
	}
	return copies
}

// dropUnique takes out of a copy what a document may have only once.
func dropUnique(e *element) {
	e.RemoveAttr("w14:paraId")
	dropChildren(e, "bookmarkStart", "bookmarkEnd", "sectPr", "footnoteReference", "endnoteReference", "id",
		"commentRangeStart", "commentRangeEnd", "commentReference")
	for _, c := range e.ChildElements() {
		dropUnique(c)
	}
}

var rowLabel = lazy.Regexp(`^[\s\x{a0}(]*(?:\d+\.)*?(\d{1,2}|n)(?:[.)/](?:\D|$)|[\s\x{a0}]*$)`)

// number counts on in a copy of a numbered row, and fills an empty cell below "STT".
func (w *writer) number(row filledRow) {
	p := w.passage(cmp.Or(first(row.begin, "p"), row.begin))
	label := rowLabel().FindStringSubmatchIndex(p.text)
	switch {
	case child(p.paragraph, "pPr", "numPr") != nil: // Word counts
	case row.Added && label != nil && !slices.ContainsFunc(p.taken, func(s Spot) bool { return s.From < label[3] }):
		stretch{p, label[2], label[3]}.replace(fmt.Sprintf("%0*d", label[3]-label[2], row.Number))
	case p.taken == nil && p.edits == nil && strings.Trim(p.text, dotSigns+spaceSigns) == "" && isCounted(row.begin):
		stretch{p, 0, len(p.text)}.replace(strconv.Itoa(row.Number))
	}
}

// isCounted tells whether the first column of a row's table is for numbers.
func isCounted(row *element) bool {
	head := child(row.Parent(), "tr", "tc")
	if head == nil {
		return false
	}
	words := strings.ReplaceAll(normalize.Fold(joined(below(head, "t"))), " ", "")
	return slices.Contains([]string{"stt", "tt", "sott", "sothutu", "thutu"}, words)
}
