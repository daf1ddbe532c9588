package web

import (
	"fmt"
	"strings"
	"testing"

	"motcua/directory/catalogue/sheet"
)

// exports checks that the workbook of the list that a browser shows has some words.
func exports(t *testing.T, b *browser, words string) {
	t.Helper()
	book, err := sheet.ReadXLSX("", []byte(b.link("xlsx=").body))
	if err != nil || !strings.Contains(fmt.Sprint(book.Sheets), words) {
		t.Errorf("no %q in %v: %v", words, book.Sheets, err)
	}
}
