//go:build e2e

package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// TestAnEditorChangesTheCatalogue exports, edits, compares, publishes, withdraws and looks back.
func TestAnEditorChangesTheCatalogue(t *testing.T) {
	dir, _ := startDirectory(t)
	file, book := filepath.Join(t.TempDir(), "c.json"), filepath.Join(t.TempDir(), "c.xlsx")
	worked(t, "catalogue", "export", "--data", dir, "--out", file)
	late := filepath.Join(t.TempDir(), "late.json") // another editor's, who begins at the same time
	worked(t, "catalogue", "export", "--data", dir, "--out", late)
	worked(t, "catalogue", "export", "--data", dir, "--out", book, "--field", "Hộ tịch", "--office", "H32.22327")
	before := publishedCatalogue(t, dir)
	if out := worked(t, "catalogue", "diff", "--data", dir, "--lang", "en", book); !strings.Contains(out,
		"0 new, 0 changed") {
		t.Errorf("an export differs from what it was made of:\n%s", out)
	}
	edit(t, file, func(c *catalogue.Catalogue) {
		c.Entries = c.Entries[:2]
		c.Entries[0].Limit = directory.Limit{Amount: 77, Unit: directory.WorkingDay}
	})
	code := before.Procedures[0].Code
	if out := worked(t, "catalogue", "diff", "--data", dir, file); !strings.Contains(out, "thành 77 ngày làm việc") ||
		!strings.Contains(out, "hồ sơ đang giải quyết") {
		t.Errorf("diff:\n%s", out)
	}
	say := []string{"--data", dir, "--author", "Bình", "--decision", "QĐ 5", "--from", "01/01/2099"}
	refused := func(want string, line ...string) {
		t.Helper()
		if code, _, errs := typed(t, line...); code == 0 || !strings.Contains(errs, want) {
			t.Errorf("motcua %s: exit %d, %s", strings.Join(line, " "), code, errs)
		}
	}
	refused("--yes", append([]string{"catalogue", "publish", file}, say...)...)
	refused("--author", "catalogue", "publish", "--data", dir, "--yes", file)
	for _, what := range []string{"publish", "withdraw"} {
		refused("01/01/2020 đã qua", "catalogue", what, "--data", dir, "--author", "Bình", "--decision", "QĐ 5",
			"--from", "01/01/2020", "--yes", file)
	}
	worked(t, append([]string{"catalogue", "publish", "--dry-run", file}, say...)...)
	if len(publishedCatalogue(t, dir).Procedures) != len(before.Procedures) {
		t.Fatal("a dry run has published")
	}
	worked(t, append([]string{"catalogue", "publish", "--yes", file}, say...)...)
	worked(t, append([]string{"catalogue", "withdraw", "--yes", before.Procedures[3].Code}, say...)...)
	after := publishedCatalogue(t, dir)
	i := slices.IndexFunc(after.Procedures, func(p directory.Procedure) bool { return p.Code == code && p.Version == 2 })
	if i < 0 || after.Procedures[i].Limit.Amount != 77 || after.Procedures[i].Valid.From != "2099-01-01" ||
		after.Procedures[i].Decision != "QĐ 5" {
		t.Errorf("version 2: %+v", after.Procedures[max(i, 0)])
	}
	if len(after.Procedures) != len(before.Procedures)+1 || len(after.Withdrawn) != 1 ||
		after.Withdrawn[0].From != "2099-01-01" {
		t.Errorf("%d procedures, withdrawn %+v", len(after.Procedures), after.Withdrawn)
	}
	now := filepath.Join(t.TempDir(), "now.xlsx")
	worked(t, "catalogue", "export", "--data", dir, "--out", now)
	if out := worked(t, "catalogue", "diff", "--data", dir, "--lang", "en", now); !strings.Contains(out,
		"0 new, 0 changed, 0 revived") {
		t.Errorf("what holds today would undo what is decided for later:\n%s", out)
	}
	edit(t, late, func(c *catalogue.Catalogue) {
		c.Entries = c.Entries[:1]
		c.Entries[0].Limit.Amount = 66
	})
	then := []string{"--data", dir, "--author", "Cúc", "--decision", "QĐ 6", "--from", "02/01/2099"}
	refused("1 thay đổi được sửa từ bản cũ",
		append([]string{"catalogue", "publish", "--yes", late}, then...)...)
	worked(t, append([]string{"catalogue", "publish", "--yes", "--anyway", late}, then...)...)
	history := worked(t, "catalogue", "history", "--data", dir)
	if !strings.Contains(history, "1. ") || !strings.Contains(history, "Bình: QĐ 5") ||
		!strings.Contains(history, code+" v2") || !strings.Contains(history, "2. ") {
		t.Errorf("history:\n%s", history)
	}
}
