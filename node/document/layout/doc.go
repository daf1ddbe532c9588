// Package layout handles page layout: it lays a sheet out as Vietnamese offices do (Decree 30/2020, annex I) and
// writes it as PDF. It is pure, and has no words of its own.
//
// # What it promises
//
//   - The same [Sheet] gives the same bytes.
//   - A text that can fit one or two A4 pages in at least 10 points takes no further page. Pages break between lines;
//     tables repeat their heads, and signatures never stand alone on a page.
//   - Nothing is cut off. A word wider than its column is broken, and a character that the font lacks is printed as
//     its number, [U+4E2D].
//   - The font is embedded, has the widths of Times New Roman, and its text copies out as NFC.
//
// A [Document] keeps its author's layout instead: sections with their own paper, columns, and rows that break between
// lines. It is refused if it does not fit, or if the font lacks a character and has no equivalent for it.
//
// The font is a cut of Liberation Serif: see font/LICENSE and font/make.py. Each PDF has only the glyphs that it uses.
package layout
