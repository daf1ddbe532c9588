//go:build e2e

package main

import (
	"os"
	"path/filepath"

	"motcua/cmd/internal/commands/provincecmd"
)

// reforms brings a faulty workbook and then that of 1 July 2025, has it published, and has it taken back.
func (j stewardJourney) reforms(b, second *browser) {
	bring := func(name, content string) {
		file := filepath.Join(j.t.TempDir(), name)
		noError(j.t, os.WriteFile(file, []byte(content), 0o600))
		b.attach("Tệp", file)
		b.enters("Lưu vào bản nháp")
	}
	b.press("Soạn bản nháp")
	b.press("Phương án sắp xếp từ bảng tính")
	bring("a.csv", "Ngày,Văn bản,Việc,Cơ quan\n01/07/2099,NQ 1,giải thể,xã Không Có\n")
	b.sees("Không có cơ quan “xã Không Có”")
	bring("a.xlsx", b.download("Ví dụ", "Cách lập bảng tính"))
	j.shot(b, "220-reform")
	j.proposes(b, "Nghị quyết 1667/NQ-UBTVQH15")
	j.approves(second, "Cơ quan:", "140 → 41", "Cán bộ chuyển theo", "Nơi nhận chưa có máy chủ")
	b.press("Soạn và duyệt")
	b.press("Sắp xếp đơn vị")
	b.press("Soạn hoặc sửa đổi phương án")
	b.press("Hủy phương án")
	b.enters("Lưu vào bản nháp")
	j.proposes(b, "Công văn 12/UBND")
	j.approves(second, "Cơ quan:", "41 → 140")
	b.open(j.url(centreSlug, "/en/desk/province/reforms"))
	b.sees("The plan was taken back", "Công văn 12/UBND")
	b.open(j.url(centreSlug, "/vi/desk/province"))
}

// twoReform takes a plan through its life by commands: on a server, and as proposals.
func twoReform(root, hoa, nam, bao terminal) {
	dir, first := root.t.TempDir(), comingDay().AddDays(60)
	file, on, later := filepath.Join(dir, "a.csv"), " --on "+provincecmd.Day(first), provincecmd.Day(first.AddDays(1))
	write := func(row string) {
		noError(root.t, os.WriteFile(file, []byte("day,decision,act,office,to\n"+provincecmd.Day(first)+",NQ 5,"+row),
			0o600))
	}
	write("merge,xã Không Có,H32.22333")
	hoa.says(1, "There is no office", "reform check --lang en "+file)
	write("close,phường Vĩnh Thọ")
	root.says(1, "! Nobody takes", "reform publish --yes --lang en "+file)
	write("merge,phường Vĩnh Thọ,H32.22333")
	hoa.says(0, "→ UBND phường Vĩnh Phước", "reform preview "+file)
	bao.says(1, "role registrar", "reform publish "+file)
	nam.says(0, "140 → 139", "proposal approve --yes "+hoa.proposes("reform publish "+file))
	write("merge,phường Vĩnh Hải,H32.22333")
	root.says(1, "has not come", "reform mend --yes --decision QĐ-1 "+file)
	root.says(0, "", "reform export "+file+".xlsx"+on)
	root.says(1, "published already", "reform publish --yes "+file+".xlsx")
	root.says(0, `"done": true`, "reform postpone --yes --json --decision CV-1 --to "+later+on)
	nam.says(0, "139 → 140", "proposal approve --yes "+hoa.proposes("reform cancel --decision CV-2 --on "+later))
	bao.says(0, "taken back", "reform status --lang en")
}
