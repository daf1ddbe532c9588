package main

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestTheEditorIsToldWhichFormsAreUnconfirmed(t *testing.T) {
	path := filepath.Join(t.TempDir(), "forms.json")
	_, _, failed := typed(t, "catalogue", "export", "--annex", "forms", "--out", path)
	exit, out, errs := typed(t, "catalogue", "lint", path)
	if exit != 0 || !strings.Contains(out, "forms.extend.title") || !strings.Contains(out, "13/2026/TT-BTP") {
		t.Errorf("exit %d\n%s%s%s", exit, failed, out, errs)
	}
}
