package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestAnOfficeGetsItsPhoneAndAddress(t *testing.T) {
	dir, _ := startDirectory(t)
	says := func(line ...string) string {
		_, out, errs := typed(t, slices.Insert(line, 2, "--data", dir)...)
		return out + errs
	}
	table, procedures := filepath.Join(t.TempDir(), "a.csv"), filepath.Join(t.TempDir(), "b.json")
	rows := "Mã;Điện thoại;Địa chỉ\r\n h32.99;;1 Trần Phú, Nha Trang\r\n;;\r\n"
	if err := os.WriteFile(table, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	says("catalogue", "export", "--field", "Hộ tịch", "--out", procedures)
	says("office", "open", "--on", "2020-01-01", "--decision", "QĐ 1", "--level", "commune", "--parent", "H32.568",
		"--name", "Xã mới", "H32.99")
	for _, step := range []struct {
		line  []string
		says  string
		named bool
	}{
		{[]string{"--phone", "2583727001", "H32.99"}, "leading 0", true},
		{[]string{"--phone", "(0258) 372 7001", "H32.98"}, "H32.98", true},
		{[]string{"--phone", "(0258) 372 7001", "H32.99"}, "changed: 1", true},
		{[]string{"--file", table}, "changed: 1", false},
	} {
		if out := says(append([]string{"office", "contact"}, step.line...)...); !strings.Contains(out, step.says) {
			t.Fatalf("%v: %s", step.line, out)
		}
		for _, out := range []string{says("directory", "doctor"), says("catalogue", "lint", procedures)} {
			if strings.Contains(out, "H32.99") != step.named {
				t.Errorf("after %v, named must be %v:\n%s", step.line, step.named, out)
			}
		}
	}
	if out := says("office", "show", "H32.99"); !strings.Contains(out, "372 7001") || !strings.Contains(out, "Phú, N") {
		t.Error(out)
	}
}
