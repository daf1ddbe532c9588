package web

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/directory/catalogue/sheet"
	"motcua/node/page"
	"motcua/node/view"
)

// exports checks that the workbook of the list that a browser shows has some words.
func exports(t *testing.T, b *browser, words string) {
	t.Helper()
	book, err := sheet.ReadXLSX("", []byte(b.link("xlsx=").body))
	if err != nil || !strings.Contains(fmt.Sprint(book.Sheets), words) {
		t.Errorf("no %q in %v: %v", words, book.Sheets, err)
	}
}

func TestAWorkbookIsBounded(t *testing.T) {
	c := &call{r: httptest.NewRequest("GET", "/vi/desk/raised?xlsx=all", nil)}
	c.door = page.Desk
	if fitsWorkbook(c, view.MaxWhole) != nil || fitsWorkbook(c, view.MaxWhole+1) == nil {
		t.Errorf("the bound is not at %d lines", view.MaxWhole)
	}
}
