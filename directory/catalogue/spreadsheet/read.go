package spreadsheet

import (
	"bytes"
	"fmt"
	"unicode/utf8"

	"golang.org/x/net/html/charset"
	"golang.org/x/text/unicode/norm"

	"motcua/directory/catalogue"
	"motcua/directory/filetype"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

// Workbook tells whether a file begins like a workbook, be it one that [ReadXLSX] refuses.
func Workbook(b []byte) bool {
	return filetype.IsZIP(b) || filetype.IsOldOffice(b)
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
	text := input.Decode(b)
	head := text[:min(len(text), headSize)]
	switch {
	case archiveStart().Match(head) && multipart().Match(head):
		return nil, webArchive.with()
	case filetype.IsPDF(head) || bytes.Count(head, []byte{0}) > len(head)/100+1:
		return nil, noTable.with()
	}

	isMarkup := markupStart().Match(head) || lateMarkup().Match(head)
	if named := charsetName().FindSubmatch(head); isMarkup && named != nil && !utf8.Valid(text) {
		text = inCharset(text, string(named[1]))
	}
	if !utf8.Valid(text) {
		return nil, notUTF8.with(firstInvalidLine(text))
	}

	if !isMarkup {
		return readCSV(text, t)
	}
	if workbookRoot().Match(head) {
		return readXML2003(text, t)
	}
	return readHTML(text, t)
}

// inCharset decodes a page that names its encoding. It stays as it is if that is unknown, or is UTF-8.
func inCharset(page []byte, label string) []byte {
	encoding, name := charset.Lookup(label)
	if encoding == nil || name == "utf-8" {
		return page
	}
	text, _ := encoding.NewDecoder().Bytes(page) // these decoders replace what they cannot read
	return norm.NFC.Bytes(text)
}

func firstInvalidLine(text []byte) (number int) {
	for line := range bytes.Lines(text) {
		if number++; !utf8.Valid(line) {
			break
		}
	}
	return number
}
