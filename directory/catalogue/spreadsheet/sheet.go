// Package spreadsheet reads and writes spreadsheets: it converts workbooks and tables to the plain cells of package
// catalogue, and back. Package catalogue knows no format.
//
// A written workbook has notes on its headings, lists of choices in its cells, and instructions on its first sheet.
//
// [Read] detects the format from the content, because old systems call any table ".xls". It reads a workbook (.xlsx),
// the XML of Excel 2003, the tables of a web page, or CSV. It keeps cells as text, because a code is not a number. It
// runs no formula: it uses the saved value. It marks what is hidden, and whoever imports the cells must heed the
// marks.
//
// Every reader streams its input and keeps only the cells that have text, within a [Budget]. That is why excelize only
// writes here: to tell a cell's format or the merged areas, it builds the whole sheet with all its empty cells.
package spreadsheet

import (
	"bytes"
	"fmt"
	"strings"
	"unicode"

	"github.com/xuri/excelize/v2"

	"motcua/directory/catalogue"
)

// WriteXLSX writes a workbook. Tables are what the choices are taken from.
func WriteXLSX(b catalogue.Book, t catalogue.Tables, intro []string) ([]byte, error) {
	return writeFile("workbook", func(f *excelize.File) error {
		w := &writer{f: f, t: t}
		return w.write(b, intro)
	})
}

// writeFile returns the bytes of a new workbook that fill has written. Errors call it what.
func writeFile(what string, fill func(*excelize.File) error) ([]byte, error) {
	f := excelize.NewFile()
	defer f.Close()

	var out bytes.Buffer
	err := fill(f)
	if err == nil {
		err = f.Write(&out)
	}
	if err != nil {
		return nil, fmt.Errorf("write %s: %w", what, err)
	}
	return out.Bytes(), nil
}

// writable drops what XML cannot hold.
func writable(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '\n' || r == '\t' || !unicode.IsControl(r) && r != 0xFFFE && r != 0xFFFF {
			return r
		}
		return -1
	}, s)
}
