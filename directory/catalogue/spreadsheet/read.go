package spreadsheet

import (
	"bytes"
	"fmt"

	"motcua/directory/catalogue"
	"motcua/directory/lazy"
)

// oldWorkbook is how files begin that are workbooks of before 2007 (.xls), and those with a password.
const oldWorkbook = "\xd0\xcf\x11\xe0"

// Workbook tells whether a file begins like a workbook, be it one that [ReadXLSX] refuses.
func Workbook(b []byte) bool {
	return bytes.HasPrefix(b, []byte("PK\x03\x04")) || bytes.HasPrefix(b, []byte(oldWorkbook))
}

// Read reads the cells of a file in any format that the package knows. Its error wraps a [*Refusal].
func Read(name string, b []byte, budget Budget) (catalogue.Book, error) {
	if Workbook(b) {
		return readWith(readXLSX, name, b, budget)
	}
	return readWith(readText, name, b, budget)
}

// ReadXLSX is [Read] for a file that must be a workbook, with the budget of a [Command].
func ReadXLSX(name string, b []byte) (out catalogue.Book, err error) {
	return readWith(readXLSX, name, b, Command())
}

// ReadCSV is [Read] for a file that is no workbook, with the budget of a [Command]. CSV is read as one sheet: with
// commas, semicolons or tabs, with or without a byte-order mark.
func ReadCSV(name string, b []byte) (catalogue.Book, error) {
	return readWith(readText, name, b, Command())
}

type reader func([]byte, *tally) ([]catalogue.Sheet, error)

func readWith(read reader, name string, b []byte, budget Budget) (catalogue.Book, error) {
	if len(b) > budget.File {
		return catalogue.Book{}, fmt.Errorf("read %s: %w", name, tooLarge.with(budget.File>>20))
	}
	sheets, err := read(b, newTally(budget, len(b)))
	if err != nil {
		return catalogue.Book{}, fmt.Errorf("read %s: %w", name, asRefusal(err))
	}
	return catalogue.Book{Sheets: sheets}, nil
}

// headSize is within how many bytes a text shows its format and names its encoding.
const headSize = 8 << 10

var (
	markupStart  = lazy.Regexp(`^[\s\x{FEFF}]*<([!?]|[a-zA-Z][\w:.-]*[\s/>])`)
	archiveStart = lazy.Regexp(`(?i)^\s*(mime-version|from|content-type):`)
	multipart    = lazy.Regexp(`(?im)^content-type:\s*multipart/related`)
	workbookRoot = lazy.Regexp(`^(?s:[\s\x{FEFF}]|<\?.*?\?>|<!--.*?-->)*<(\w+:)?Workbook[\s>]`)
	charsetName  = lazy.Regexp(`(?i)<(?:meta|\?xml)\s[^>]*(?:charset|encoding)\s*=\s*["']?([\w-]+)`)
)

// lateMarkup matches a web page that begins with words. A quotation mark before the tag may open a cell of CSV.
var lateMarkup = lazy.Regexp(`(?i)^[^\n]*<table[\s>]|^[^"]*\n\s*<(table|html|meta|style|br|!doctype)[\s/>]`)

// readText finds out what a text is.
func readText(b []byte, t *tally) ([]catalogue.Sheet, error) {
	head, _ := catalogue.InUTF8(b[:min(len(b), headSize)], "utf-8")
	switch {
	case archiveStart().Match(head) && multipart().Match(head):
		return nil, webArchive.with()
	case bytes.HasPrefix(head, []byte("%PDF-")) || bytes.Count(head, []byte{0}) > len(head)/100+1:
		return nil, noTable.with()
	case !markupStart().Match(head) && !lateMarkup().Match(head):
		return readCSV(b, t)
	}
	charset := ""
	if m := charsetName().FindSubmatch(head); m != nil {
		charset = string(m[1])
	}
	text, known := catalogue.InUTF8(b, charset)
	if !known {
		return nil, otherEncoding.with(charset)
	}
	text = bytes.ToValidUTF8(text, []byte("\uFFFD")) // importers name the cell that has it
	if workbookRoot().Match(head) {
		return readXML2003(text, t)
	}
	return readHTML(text, t)
}
