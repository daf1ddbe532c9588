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

// No node runs here, so nothing is connected to.
func TestAnExportSaysWhatIsWrongAndNoPassword(t *testing.T) {
	const to = "postgres://u:SECRET@db.invalid/d"
	for want, args := range map[string][]string{
		"sqlite:FILE": {}, "takes no": {to}, "--basis": {"--to", to, "--purpose", "register"},
		"no server is running": {"--to", to},
	} {
		exit, out, errs := typed(t, append([]string{"node", "export", "--data", shortTemp(t)}, args...)...)
		if exit == 0 || !strings.Contains(errs, want) || strings.Contains(out+errs, "SECRET") {
			t.Errorf("%v: exit %d, %s%s", args, exit, out, errs)
		}
	}
}
