package web

import (
	"fmt"
	"strings"
	"testing"

	"motcua/directory/catalogue/spreadsheet"
)

// exports checks that the workbook of the list that a browser shows has some words.
func exports(t *testing.T, b *browser, words string) {
	t.Helper()
	book, err := spreadsheet.ReadXLSX("", []byte(b.link("xlsx=").body))
	if err != nil || !strings.Contains(fmt.Sprint(book.Sheets), words) {
		t.Errorf("no %q in %v: %v", words, book.Sheets, err)
	}
}

func TestAWorkbookNamesWhoHasADispatchedDossier(t *testing.T) {
	t.Parallel()
	p, b := clerkAlone(t)
	b.takesPapers(1, saleOfLand)
	b.link("/dispatch").fill("/dispatch", "body", registryBranch)

	list := p.nodes[firstWard].officer(t, "xa").get("/vi/desk/list/xlsx?view=progress&scope=all")
	book, err := spreadsheet.ReadXLSX("x.xlsx", []byte(list.body))
	must(t, err)

	const officeColumn = 5
	if got := book.Sheets[0].Rows[1][officeColumn]; got != registryBranch {
		t.Errorf("office = %q, want %q", got, registryBranch)
	}
}
