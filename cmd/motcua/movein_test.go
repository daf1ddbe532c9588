package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOfficesAndAccountsMoveInOnce(t *testing.T) {
	dir, _ := startDirectory(t)
	file, passwords := filepath.Join(t.TempDir(), "a.csv"), filepath.Join(t.TempDir(), "p.csv")
	says := func(status int, want, kind, table string) {
		t.Helper()
		if err := os.WriteFile(file, []byte(table), 0o600); err != nil {
			t.Fatal(err)
		}
		code, out, errs := typed(t, "movein", "publish", kind, file, "--data", dir, "--lang", "en", "--yes",
			"--decision", "1/QĐ", "--passwords", passwords)
		if code != status || !strings.Contains(out+errs, want) {
			t.Fatalf("exit %d, want %d and %q:\n%s%s", code, status, want, out, errs)
		}
	}
	offices := "Mã cơ quan;Tên cơ quan;Cấp;Cơ quan cấp trên;Điện thoại\n" +
		"H32.90.1;Chi nhánh thử;department;Ban thử;\nH32.90;Ban thử;Sở, ban, ngành;H32;2580000001\n" +
		"H32.02;Sở Tư pháp tỉnh Khánh Hoà;department;;0258 000 0002\n"
	says(1, "a.csv:5: error: [Level]", "offices", offices+"H32.91;Tổ thử;thôn;H32;")
	says(0, "To add or change: 3.", "offices", offices)
	says(0, "To add or change: 0. Here already, and left alone: 3.", "offices", offices)
	const renamed = "code,name,level,parent\nH32.22693,UBND phường Diên An,commune,H32.568"
	says(0, "To add or change: 2.", "offices", renamed)
	says(0, "To add or change: 0.", "offices", renamed)
	says(1, "--anyway", "offices", renamed+"\nH32.22672,UBND xã Diên Thọ,commune,H32") // no district above it

	const heads = "Cơ quan,Họ tên,Vai trò,Tên đăng nhập\n"
	accounts := heads + "Ban thử,Người Thử,Lãnh đạo; quản trị,\nSở Tư pháp,Người Khác,một cửa,khac\n"
	says(1, "“operator” is no role", "accounts", accounts+"H32.90,Người Ba,operator,")
	says(0, "+ thun.90 Người Thử", "accounts", accounts)
	says(0, "To add or change: 0. Here already, and left alone: 2.", "accounts", accounts)
	says(1, "“khac” is taken", "accounts", heads+"H32.90,Người Ba,desk,khac")
	says(1, "name a new file", "accounts", heads+"H32.90,Người Ba,desk,")
	if b, err := os.ReadFile(passwords); err != nil || strings.Count(string(b), "\n") != 3 {
		t.Errorf("passwords: %q %v", b, err)
	}
}
