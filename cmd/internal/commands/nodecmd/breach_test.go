package nodecmd

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/breach"
)

func TestFlagsAreCleanedOrRefused(t *testing.T) {
	o := options{Machine: " h32.22693 ", From: "1/11/2026", By: " Lê Văn Nam "}
	want := breach.Query{Machine: "H32.22693", From: "2026-11-01", To: "2026-11-24", By: "Lê Văn Nam"}
	if err := o.normalise("2026-11-24"); err != nil || o.Query != want {
		t.Errorf("%+v, %v", o.Query, err)
	}
	for cause, o := range map[string]options{
		"--from":           {Query: breach.Query{Account: "a", By: "b"}},
		"--by":             {Query: breach.Query{Account: "a", From: "1/11/2026"}},
		"name one":         {Query: breach.Query{Account: "a", Key: "k", From: "1/11/2026", By: "b"}},
		"not before it":    {Query: breach.Query{Account: "a", From: "1/12/2026", By: "b"}},
		"is there already": {Query: want, sheet: t.TempDir()},
	} {
		if err := o.normalise("2026-11-24"); err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%s: %v", cause, err)
		}
	}
}

func TestTheReportNamesNoWholeNumberAndObeysNoName(t *testing.T) {
	var b breach.Builder
	b.Query, b.Elsewhere = breach.Query{From: "2026-11-01", To: "2026-11-24"}, []directory.OfficeCode{"H32.08"}
	seen := breach.Item{Kind: breach.Dossier, Code: "first"}
	seen.AddLook(time.Date(2026, 11, 2, 9, 30, 0, 0, directory.Zone), "file")
	b.Add("056150000123", breach.Contact{Name: "Trần Thị Sáu", Phone: "0905123456"}, seen)
	b.Add("", breach.Contact{Name: "An\x1b[2J"}, breach.Item{Kind: breach.Draft, Why: "held on the machine"})
	var out bytes.Buffer
	path := filepath.Join(t.TempDir(), "persons.xlsx")
	if err := printReport(&out, b.Done(), path); err != nil {
		t.Fatal(err)
	}
	text := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{
		"Persons accessed: 1. Others who could be seen: 1. Without any contact: 1.", "--with: H32.08",
		"Trần Thị Sáu …0123 0905123456 dossier first: file, 02/11/2026 09:30", "draft: held on the machine",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
	if strings.Contains(text, "056150000123") || strings.Contains(text, "\x1b") {
		t.Errorf("a whole number, or a control character: %q", text)
	}
	if err := writeSheet(path, b.Done()); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(path); err != nil || testenv.HasModes && info.Mode().Perm() != 0o600 {
		t.Errorf("the workbook is not its owner's alone: %v, %v", info, err)
	}
}
