package docx

import (
	"strconv"

	"motcua/node/document/layout"
)

// notes are the footnotes and endnotes of a document. All are numbered in one row, and printed after the text.
type notes struct {
	byKind  map[string]map[string]*element // by the name of their reference, and by id
	cited   []*element
	labels  []string // of those cited; "" where the author has typed a sign
	counted int
	reading string // the label of the note that is read
}

func newNotes(f *File) notes {
	return notes{byKind: map[string]map[string]*element{
		"footnoteReference": byAttr(children(f.footnotes, "footnote"), "id"),
		"endnoteReference":  byAttr(children(f.endnotes, "endnote"), "id"),
	}}
}

// cite returns the label of a reference. Each note is cited once.
func (r *reader) cite(e *element) (label string) {
	n, id := &r.notes, attr(e, "id")
	note := n.byKind[e.Tag][id]
	if note == nil {
		r.fail(ErrMalformed)
		return ""
	}
	if delete(n.byKind[e.Tag], id); !isTrue(attr(e, "customMarkFollows")) {
		n.counted++
		label = strconv.Itoa(n.counted)
	}
	n.cited, n.labels = append(n.cited, note), append(n.labels, label)
	return label
}

// citedNotes reads the notes, below a short line.
func (r *reader) citedNotes(width float64) (out []layout.Part) {
	r.links, r.notes.byKind = nil, nil // a note has neither pictures nor notes
	for i, note := range r.notes.cited {
		if r.notes.reading = r.notes.labels[i]; i == 0 {
			line := layout.Paragraph{Size: 12, After: 4, Right: width * 2 / 3, RuleBelow: true}
			out = append(out, layout.Part{Paragraph: line})
		}
		out = append(out, r.parts(note, nil, width)...)
	}
	return out
}

// acceptInsertions turns the tracked insertions of notes into plain text. Ministries publish forms with them, and
// Word prints them either way. A deletion stays a tracked change.
func acceptInsertions(notes *element) {
	if notes == nil {
		return
	}

	const mostElements = 5000 // each move shifts the elements behind it
	if len(below(notes, "ins", "r")) > mostElements {
		return
	}

	for _, insertion := range below(notes, "ins") {
		for _, run := range insertion.ChildElements() {
			insertBefore(insertion, run)
		}
		insertion.Parent().RemoveChild(insertion)
	}
}
