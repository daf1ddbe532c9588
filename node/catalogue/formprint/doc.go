// Package formprint prints application forms on A4, blank or filled in, for people to sign. It is pure.
//
// The paper is the applicant's, not the office's: it has no stamp, and is not kept. It is Vietnamese.
//
// # What it promises
//
//   - Every question of the form stands on the paper. One that the layout does not place follows its last line.
//   - No answer is cut off. What is not answered has dots, and no box is ticked for it.
//   - Each of the form's signers has a place, on one page with the last line above it.
//
// # The layout
//
// The member x-print of a form says how it is printed. Without it the layout follows the form's groups and tables.
// Source, nation, title, addressee, day, signatures and the foot of each page come by themselves.
//
//	to        words before the addressee: "Chủ tịch"
//	made      words before place and day: "Làm tại:"
//	dayFirst  true: place and day stand above the title
//	hint      below each signer's role
//	lines     the form's wording
//	beside    lines to the left of a single signature, or below several
//	after     lines below the signatures
//	annex     lines on pages across
//	implied   boxes that need no place: declarations that the lines word, and boxes that only open a part
//	original  the Word file of the prescribed form, with its ties: a [wordform.Original]
//
// A line is a text. It may begin with "# " (bold), "> " (a paragraph) or "~ " (a note). "|" divides it into columns.
//
//	{ID}         the answer, as [form.Form.Say] names it, or dots; of a box, its label if it is ticked
//	{ID,ID}      those of several answers that are given
//	{^ID}        the answer in capitals
//	[ID] [!ID]   a box that is ticked for yes, or for no
//	[ID=OPTION]  the box of one option
//	[ID=*]       at the end of a line: all options, each with its box and label
//
// Or a line is an object with "lines", or with "table" (rows of texts; the first is the head) and its "widths":
//
//	only   "asked": a filled form leaves it out unless one of its questions applies
//	       "filled": a filled form leaves it out unless it holds an answer
//	       "answered": the same, and a blank form leaves it out too
//	       "blank": only a blank form has it
//	rows   a table of the form. The lines, or the row below the head, are repeated; ids begin at the row, {#} counts
//	signs  the role of those who sign in the last column, and not below
//
// # The original
//
// A form with an original is printed into it, as PDF or DOCX, and needs no lines. The file has its own questions
// and places to sign. An answer without a blank is on an added sheet. If the file is missing or cannot be laid out,
// the PDF has the layout above, and says why.
package formprint
