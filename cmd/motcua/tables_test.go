package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/directory/directorytest/sheettest"
)

func TestCommandsSayWhatTheyLeaveOutOfATable(t *testing.T) {
	dir, _ := startDirectory(t)
	folder := t.TempDir()
	file := filepath.Join(folder, "a.xls")
	says := func(content []byte, status int, line string, want ...string) {
		t.Helper()
		noError(t, os.WriteFile(file, content, 0o600))
		args := argumentsOf(line, "FILE", file, "FOLDER", folder)
		code, out, errs := typed(t, append(args, "--data", dir)...)
		for _, w := range want {
			if code != status || !strings.Contains(out+errs, w) {
				t.Errorf("%s: exit %d, want %d and %q:\n%s%s", line, code, status, w, out, errs)
			}
		}
	}
	const rest = ";Hộ tịch;5 ngày làm việc;Giấy;UBND cấp xã;Luật;Đơn"
	procedures := sheettest.HTML(sheettest.Sheet("",
		"Mã thủ tục;Tên thủ tục;Lĩnh vực;Thời hạn giải quyết;Kết quả;Cơ quan thực hiện;Căn cứ pháp lý;Thành phần hồ sơ",
		"1.099001;Một"+rest, "~1.099002;Hai"+rest))
	const hidden = "row 3 is hidden"
	says(procedures, 1, "catalogue lint --lang en FILE", hidden)
	says(procedures, 0, "catalogue diff --lang en FILE", "a.xls:3: error: "+hidden)
	says(procedures, 0, "catalogue import --lang en --out FOLDER/b.json FILE", hidden, "1 held back")
	says(procedures, 1, "catalogue publish --lang en --yes --author a --decision b --accept-marks FILE", hidden)
	says(sheettest.XLSX(sheettest.Sheet("a", "~cơ quan;Sở Nông lâm;H32.10")), 1, "catalogue lint --map FILE FILE",
		"row 1 is hidden")

	contacts := sheettest.XML(sheettest.Sheet("~Cũ", "H32.02;0258 000 0009"),
		sheettest.Sheet("Mới", "Mã;Điện thoại", "H32.02;0258 000 0001", "~H32.22693;0258 000 0002"))
	says(contacts, 0, "office contact --file FILE", `"Cũ" is hidden`, "are left out: 3;", "changed: 1.")
	says(contacts, 0, "office contact --file FILE", "changed: 0.")
	says([]byte("Mã;Điện thoại;Tên;Địa chỉ\nH32.02;;Sở;1 Trần Phú"), 0, "office contact --file FILE", "not read: Tên")
	says([]byte("H32.02;;1 Trần Ph\xfa"), 1, "office contact --file FILE", "line 1", "save the file as CSV UTF-8")
	says(nil, 2, "office contact --address Ph\xfa H32.02", "--address has a byte that is not UTF-8")
}
