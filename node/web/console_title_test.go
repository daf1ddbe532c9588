package web

import (
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
	"motcua/node/office/console"
	consolepages "motcua/node/web/pages/console"
)

func TestATitleNamesTablesInWords(t *testing.T) {
	const want = "1.000656 Khai tử; Cards of codes that end in 5; Marks to check"
	if got := consolepages.Title(i18n.EN, "1.000656 Khai tử; cards_5; marks"); got != want {
		t.Errorf("title = %q, want %q", got, want)
	}
	for _, kind := range console.AnnexKinds() {
		if consolepages.Title(i18n.EN, kind.Name) == kind.Name {
			t.Errorf("the table %s has no words", kind.Name)
		}
	}
}

func TestAWarningNamesTablesInWords(t *testing.T) {
	f := catalogue.Finding{Code: catalogue.FormInUse, Args: []string{"result_1_001776, marks", "Tên", "Name"}}
	if got := consolepages.FindingWords(i18n.EN, f); !strings.Contains(got,
		"“Result template of 1.001776; Marks to check”") {
		t.Errorf("warning = %q", got)
	}
}
