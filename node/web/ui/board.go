package ui

import "motcua/node/base/i18n"

// Board is a page for who leads: an answer first, then what it rests on, section by section.
type Board struct {
	Form
	Heading, Over, Back string
	Answer              string    // what the reader came for
	Alarm               bool      // the Answer is bad news
	Meanings            *Meanings // of an import
	Terms               []View
	Tiles               []Tile
	Sections            []BoardSection
	Links               []Link
}

// Tile is a figure that leads to its section.
type Tile struct {
	Figure, Label, URL string
	Alarm              bool
}

// BoardSection has facts, a table or a form. Empty is said where a table has no lines.
type BoardSection struct {
	ID, Title, Text, Empty string
	Rows                   []Row
	Heads                  []string
	Lines                  []TableRow
	Narrow                 bool   // the table fits a phone as it is
	Book                   bool   // see [Table]
	Folded                 string // if set, the table opens by a click on these words
	Links                  []Link // what can be done here
	Notes                  []string
	More                   Link
	Pages                  *Pager

	Action, Button string
	Fields         []Field
}

// Uploads tells whether its form has a file.
func (s BoardSection) Uploads() bool {
	return TakesFile(s.Fields)
}

// Table returns the table of the section.
func (s BoardSection) Table() Table {
	return Table{Heads: s.Heads, Rows: s.Lines, Narrow: s.Narrow, Book: s.Book, Wrap: "div"}
}

func (Board) PageFile() string             { return "board" }
func (p Board) PageTitle(i18n.Lang) string { return p.Heading }
