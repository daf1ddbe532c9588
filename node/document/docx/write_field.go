package docx

import (
	"cmp"
	"strings"
)

// Placeholder makes an [Entry] a field for [File.Fill]. Its text takes the place of all that its spots have, because
// the width of the value is not known yet. The caller sees to it that no wording is lost.
type Placeholder struct {
	// ForBox takes the place of a box that is a character. The entry's text goes inside any other box.
	ForBox string
}

func (p Placeholder) write(blank []stretch, text string) {
	text = strings.ReplaceAll(text, "\n", lineBreak)
	if box, ok := blank[0].box(); ok {
		box.mark(cmp.Or(p.ForBox, text), text)
		return
	}
	for _, s := range blank {
		for part := range strings.SplitSeq(s.text(), Object) { // a figure or the mark of a note stays
			s.to = s.from + len(part)
			s.put(text)
			s.from = s.to + len(Object)
			text = ""
		}
	}
}
