//go:build e2e

package main

import (
	"strings"
	"testing"
)

// TestTheNationsBadDayInABrowser plays the mock's bad day in the demo, with scripts off.
func TestTheNationsBadDayInABrowser(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	j := &journey{t: t, demo: startProvince(t, ""), pdf: writePDF(t), citizen: b.person(), desk: b.person()}
	nation, desk, differences := j.citizen, j.desk, j.url(commune, "/vi/desk/national")
	desk.open(j.url(commune, "/vi/desk"))
	desk.fill("Tên đăng nhập", "mc.dien-an")
	desk.fill("Mật khẩu", j.password("mc.dien-an"))
	desk.press("Đăng nhập")
	j.again(desk, differences, "Hai bên khớp nhau")

	nation.open(j.demo.Nation.URL)
	nation.press("Một ngày xấu")
	nation.attach("Giấy tờ", j.pdf)
	nation.press("Nộp hồ sơ")
	nation.press("Ngừng 24 giờ")
	code := j.workInTheDark()
	j.again(desk, differences, code)
	desk.shot("61-differences")

	nation.open(j.demo.Nation.URL)
	nation.press("Hoạt động lại")
	j.again(desk, j.url(commune, "/vi/desk/list?view=new"), "Người nộp thử")
	j.again(nation, j.demo.Nation.URL, "Đã trả kết quả")
	j.again(desk, differences, "Hai bên khớp nhau")
	desk.shot("62-no-difference")
	if strings.Contains(desk.text(), "gián đoạn từ") {
		t.Error("the line about the outage has stayed")
	}
	nation.open(j.demo.Nation.URL)
	nation.sees("4 hồ sơ", code, "Được tiếp nhận")
	nation.shot("63-nation")
	j.demo.Nation.SetFaults()
	j.bridgeCommands()
}

// workInTheDark receives a dossier, whose code it returns, and hands over a ministry's result.
func (j *journey) workInTheDark() string {
	b := j.desk
	j.again(j.citizen, j.url(third, "/vi/"), "Vẫn nộp được hồ sơ tại đây")
	j.again(b, j.url(commune, "/vi/desk/counter"), "đề nghị người nộp xuất trình giấy tờ")
	b.fill("Quét thẻ", "056190000123||Người Đến Quầy|01011990|Nữ|Diên An, Khánh Hòa|01012022")
	b.fill("Mã hoặc tên thủ tục", "chung thuc di chuc")
	b.press("Tiếp tục")
	b.press("Đủ giấy tờ, tiếp nhận")
	b.sees("In giấy tiếp nhận")
	code := dossierCode.FindString(b.text())

	b.open(j.url(commune, "/vi/desk"))
	b.press("Kết quả của bộ chờ trả")
	b.shot("60-ministries")
	b.press("Người nộp thử")
	b.press("Trả kết quả giấy")
	b.sees("Cán bộ trả")
	return code
}
