package docx

import "fmt"

// Spot is a stretch of one paragraph of the body. Catalogues store spots, so the way of counting never changes.
//
// Paragraphs count from 0 in the order of the XML, with those in tables and text boxes. From and To count the bytes of
// the paragraph's text as it is stored, in which a tab is "\t", a break is "\n", and [Object] stands for the rest.
type Spot struct{ Paragraph, From, To int }

// Object stands in the text of a paragraph for a symbol, a figure, a tick box of Word's, or the mark of a note.
const Object = "\ufffc"

const spotFormat = "%d:%d-%d"

func (s Spot) String() string { return fmt.Sprintf(spotFormat, s.Paragraph, s.From, s.To) }

// MarshalText writes a spot as "12:4-30".
func (s Spot) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads what MarshalText writes.
func (s *Spot) UnmarshalText(b []byte) error {
	_, err := fmt.Sscanf(string(b), spotFormat, &s.Paragraph, &s.From, &s.To)
	if err != nil || s.String() != string(b) || min(s.Paragraph, s.From) < 0 || s.To < s.From {
		return fmt.Errorf("%.40q is no place in a document, want one like 12:4-30", b)
	}
	return nil
}

// spotParagraphs are the paragraphs that a [Spot] counts.
func (f *File) spotParagraphs() []*element { return below(f.body, "p") }

// runPiece is a child of a run, with the text that a [Spot] counts for it.
type runPiece struct {
	*element
	text string
}

func piecesOf(paragraph *element) (out []runPiece) {
	for _, run := range content(paragraph) {
		for _, e := range content(run) {
			if text := spotText(e); text != "" {
				out = append(out, runPiece{e, text})
			}
		}
	}
	return out
}

func spotText(e *element) string {
	switch e.Tag {
	case "t":
		return e.Text()
	case "sym", "drawing", "pict", "AlternateContent", "object", "footnoteReference", "endnoteReference":
		return Object
	case "fldChar":
		if first(e, "checkBox") != nil {
			return Object
		}
	}
	return signs[e.Tag]
}
