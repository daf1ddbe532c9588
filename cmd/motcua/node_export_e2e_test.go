//go:build e2e

package main

import (
	"os/exec"
	"strings"
	"testing"

	"motcua/crypto/testdata/testenv"
)

// exportsABirth exports a running node that has returned one birth registration.
func exportsABirth(t *testing.T, data string) {
	testenv.Need(t, "sqlite3")
	db := t.TempDir() + "/ho-tich.db"
	said := fine(t, "node", "export", "--data", data, "--to", db, "--field", "Hộ tịch", "--once", "--json")
	out, err := exec.Command("sqlite3", db,
		"SELECT trang_thai FROM ho_tich_dang_ky_khai_sinh_1_001193").CombinedOutput()
	if err != nil || string(out) != "Đã trả kết quả\n" || !strings.Contains(said, `"dossiers":1,`) {
		t.Errorf("%s%s%v", said, out, err)
	}
}
