// Package docx fills Word templates (ECMA-376, WordprocessingML), and reads Word documents for printing. It is pure.
//
// A field is a name in double braces, {{họ tên}}, even if a word processor has split it into runs. Accents, capitals
// and the separators between its words are ignored.
//
// # What it promises
//
//   - [File.Fill] changes the fields and nothing else. Values stay text.
//   - [File.Write] fills the blanks of a form, and keeps its wording.
//   - [File.Layout] has all text that Word would print, or fails with a [Fault] that names what it cannot show. It
//     knows sections, columns, styles, numbering, tabs, tables, lines, text boxes, pictures, groups of these, headers
//     and footers, controls, and the last value of Word's own fields. Footnotes follow the text. Comments and hidden
//     text are left out.
//   - Nothing is fetched and nothing is run. A file unpacks to at most [MaxXML] bytes of XML and 12 million pixels.
//
// The layout is close to Word's, not the same: there is one font, in black, and pages may break elsewhere.
//
// A table row that does not fit its page is split between two lines. It moves to the next page whole if the document
// says so, or if it has no borders and is at most 9 cm high, as a signature block is.
package docx
