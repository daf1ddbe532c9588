// Package law tracks legislation: which legal act repeals or amends which, and what in the catalogue rests on an act
// that has ended. It is pure.
//
//   - A [Book] is the list of acts. It is published as the annex "law"; until then the built-in one holds.
//   - Procedures, fees and forms name their acts in free text. An [Index] reads those references in their usual
//     spellings, so no record needs a field for them.
//   - [Read] finds the repeals and amendments in the text of an act. What it finds is a proposal: an editor confirms
//     each one before it enters the book.
//   - [Index.Cite] words a legal basis for a printed result.
//   - [Watch] tells which procedures, fees, forms and open dossiers each change touches, and which cited acts the book
//     does not know.
//
// An act is identified by issuer, number and year. Decisions are numbered from 1 in each year, and all provinces use
// the same signs, so a [Number] may carry both: "815/QĐ-UBND (2023, Ninh Thuận)". A reference that may mean another
// act is shown to editors, and not to citizens.
//
// The package knows acts, not their articles. Of an act that is amended or repealed in part it cannot tell whether a
// procedure rests on the part that changed. It does not know of an act that nobody has entered.
//
// The list cannot say that an act is suspended: the editor removes its changes meanwhile. In a legal basis, an act
// after "thay thế" is a predecessor and no basis. Ministries use the same numbers, so "TT 04/2020" counts only if the
// list has one such circular. [Read] finds only acts that the text names by number.
package law
