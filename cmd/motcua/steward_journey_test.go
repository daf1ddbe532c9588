//go:build e2e

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/cmd/internal/commands/provincecmd"
	"motcua/node/testkit/chromium"
)

const centreSlug = "trung-tam"

// TestTwoPeoplePublishInABrowser is the work of the province's own people, with the accounts of the demo.
func TestTwoPeoplePublishInABrowser(t *testing.T) {
	b := newBrowser(t)
	j := stewardJourney{&journey{t: t, demo: startProvince(t, ""), shots: true}}
	editor, second := j.signIn(b, "bientap.tinh"), j.signIn(b, "duyet.tinh")
	j.drafts(editor)
	j.publishes(editor, second)
	j.bringsFiles(editor, second)
	j.attachesAForm(editor, second)
	j.confirms(editor, second)
	j.entersAnAct(editor, second)
	j.followsThePortal(editor, second)
	registrar := j.signIn(b, "coquan.tinh")
	j.reforms(registrar, second)
	j.closesAnOffice(registrar, second)
	j.addsADayOff(j.signIn(b, "lich.tinh"), second)
	j.operates(j.signIn(b, "vanhanh.tinh"))
}

type stewardJourney struct{ *journey }

// signIn is a first one: nothing opens before there is a second factor, and no dossier after it.
func (j stewardJourney) signIn(first *browser, login string) *browser {
	b := first.person()
	b.open(j.url(centreSlug, "/vi/desk/province"))
	b.enters("Đăng nhập", "Tên đăng nhập", login, "Mật khẩu", j.password(login))
	b.press("Dùng điện thoại")
	b.enters("Hoàn tất", "Mã xác thực", j.code(strings.ReplaceAll(secretText.FindString(b.text()), " ", ""), 0))
	b.press("Tôi đã cất các mã")
	b.open(j.url(centreSlug, "/vi/desk/account"))
	b.sees(login)
	b.press("Việc khác")
	b.sees("Máy cá nhân")
	b.open(j.url(centreSlug, "/vi/desk/list"))
	if at := b.eval("location.pathname"); !strings.HasPrefix(at, "/vi/desk/province") {
		j.t.Fatalf("the list of dossiers leads %s to %s, want the province's pages", login, at)
	}
	return b
}

// enters fills in fields, given as label and value, and presses a button. Of a list it takes the option named.
func (b *browser) enters(button string, fields ...string) {
	b.t.Helper()
	for i := 0; i < len(fields); i += 2 {
		const set = `e.value = e.options ? [...e.options].find(o => o.text.includes(%q)).value : %[1]q`
		b.EvalOn(chromium.Labelled(fields[i]), fmt.Sprintf(set, fields[i+1]))
	}
	if b.press(button); strings.Contains(b.text(), "⟦") || strings.Contains(b.text(), "%!") {
		b.t.Errorf("words are missing:\n%s", b.text())
	}
}

func (j stewardJourney) drafts(b *browser) {
	const save = saveDraft
	b.press("Soạn bản nháp")
	b.press("Thêm thủ tục")
	b.enters(save, "Mã", "1.001193", "Tên", "Xác nhận nuôi chim yến", "Lĩnh vực", "Hộ tịch", "Cấp", "xã",
		"Thời hạn giải quyết", "3", "Đơn vị thời hạn", "ngày làm việc", "Kết quả", "Giấy xác nhận",
		"Căn cứ pháp lý", "Luật Chăn nuôi 32/2018/QH14")
	b.sees("Mã này đã có")
	b.enters(save, "Mã", "1.099001")
	b.press("Thêm giấy tờ")
	b.enters(save, "Tên", "Sơ đồ nhà yến")
	b.press("Thêm khoản thu")
	b.enters(save, "Tên", "Lệ phí", "Mức thu", "50.000")
	b.press("Thêm câu hỏi")
	b.choose("Bắt buộc trả lời")
	b.enters(save, "Câu hỏi", "Số nhà yến", "Kiểu trả lời", "Số nguyên")
	j.shot(b, "190-procedure-draft")
	b.press("Khai thử như người dân")
	b.choose("Tôi cam đoan")
	if b.enters("Kiểm tra tờ khai", "Nội dung đề nghị", "Xin xác nhận"); strings.Contains(b.text(), "Tờ khai hợp lệ") {
		j.t.Error("the trial takes a form without a required answer")
	}
	b.enters("Kiểm tra tờ khai", "Số nhà yến", "2")
	b.sees("Tờ khai hợp lệ", "Sơ đồ nhà yến")
	b.press("Quay lại")
	b.press("Chấp nhận và xem tiếp")
	b.press("Sửa thủ tục")
	b.enters(save, "Thủ tục", "1.001193")
	b.press("Sửa thông tin chung")
	b.enters(save, "Thời hạn giải quyết", "9")
	b.sees("9 ngày làm việc", "Hiện là", "mục không đổi")
	b.press("Quay lại")
	b.sees("thêm mới", "Đã chấp nhận", "Không có dấu")
	j.shot(b, "191-draft")
}

func (j stewardJourney) proposes(b *browser, decree string) {
	b.enters("Xem lại trước khi trình", "Quyết định", decree)
	if strings.Contains(b.text(), "Tôi đã xem") {
		b.choose("Tôi đã xem")
	}
	b.enters("Gửi duyệt")
	b.sees("Đang chờ người thứ hai", "cần một người khác")
}

func (j stewardJourney) approves(b *browser, title string, sees ...string) {
	b.open(j.url(centreSlug, "/vi/desk/province"))
	b.open(b.eval(fmt.Sprintf(`[...document.links].find(a => a.text.startsWith(%q)).href`, title)))
	b.sees(sees...)
	b.enters("Duyệt và công bố")
	b.sees("Đã công bố")
}

func (j stewardJourney) publishes(editor, second *browser) {
	j.proposes(editor, "Quyết định 12/QĐ-UBND")
	second.press("Soạn và duyệt")
	second.press("1.099001")
	j.shot(second, "192-proposal")
	second.press("1.099001")
	second.sees("Sơ đồ nhà yến", "50.000")
	second.press("Khai thử như người dân")
	second.sees("Số nhà yến")
	second.press("Quay lại")
	second.press("Về danh sách")
	second.enters("Trả lại người soạn", "Lý do", "Sai số quyết định")
	editor.press("Soạn và duyệt")
	editor.press("1.099001")
	editor.sees("Sai số quyết định")
	j.proposes(editor, "Quyết định 21/QĐ-UBND")
	j.approves(second, "Danh mục thủ tục:", "21/QĐ-UBND")
	second.open(j.url(centreSlug, "/en/desk/province/history"))
	second.sees("Published", "Returned", editor.eval(`document.querySelector('.me > summary > span').textContent`))
	citizen := editor.person()
	j.again(citizen, j.url(commune, "/vi/procedures/1.099001"), "Xác nhận nuôi chim yến")
	citizen.unfolds()
	citizen.sees("Sơ đồ nhà yến", "50.000", "21/QĐ-UBND")
}

func (j stewardJourney) bringsFiles(b, second *browser) {
	b.press("Soạn và duyệt")
	b.press("Soạn bản nháp")
	bring := func(link, name string, edit func(string) string) {
		b.press("Nhập từ Excel")
		file := filepath.Join(j.t.TempDir(), name)
		noError(j.t, os.WriteFile(file, []byte(edit(b.download(link, "Tải bản đang áp dụng để sửa"))), 0o600))
		b.attach("Tệp", file)
		b.enters("Lưu vào bản nháp")
	}
	bring("Các thủ tục", "a.xlsx", strings.Clone)
	b.sees("chưa khác gì")
	raise := func(s string) string { return regexp.MustCompile(`\d+`).ReplaceAllString(s, "77") }
	bring("Cấp tài khoản", "a.json", raise)
	draft := b.eval("location.href")
	bring("Cấp tài khoản", "a.json", raise)
	b.sees("Tệp không có gì mới")
	b.open(draft)
	b.press("Bãi bỏ thủ tục")
	b.enters("Lưu vào bản nháp", "Thủ tục", "1.099001")
	j.proposes(b, "Quyết định 22/QĐ-UBND")
	j.approves(second, "Danh mục thủ tục:", "→ 77", "bãi bỏ từ")
}

func (j stewardJourney) confirms(b, second *browser) {
	citizen, page := b.person(), j.url(commune, "/vi/procedures/1.004746")
	citizen.open(page)
	citizen.sees("tỉnh chưa xác nhận")
	b.press("Soạn và duyệt")
	b.press("Cần xác nhận")
	j.shot(b, "195-confirm")
	b.enters("Lọc", "Tên hoặc mã", "1.004746", "Sở, ngành", "Sở Tư pháp")
	b.sees("Số hồ sơ nhận trong 90 ngày", "chưa có mức thu")
	b.press("Xác nhận")
	b.sees("Đã xác nhận", "1 thủ tục, 0 mức thu")
	b.enters("Lọc", "Tên hoặc mã", "1.001193")
	b.press("Sửa")
	b.press("Sửa hoặc xác nhận")
	b.sees("do máy viết")
	b.enters(saveDraft, "Tên ngắn", strings.Repeat("a", 61))
	b.sees("tối đa 60")
	b.enters(saveDraft, "Tên ngắn", "Giấy cho bé", "Mức trực tuyến", "Phải đến ký")
	b.press("Soạn và duyệt")
	b.press("Phí, lệ phí của HĐND")
	j.shot(b, "196-fees")
	b.enters("Lọc", "Tên hoặc mã", "1.004746")
	b.enters(saveDraft, "Tại quầy", "25")
	b.sees("từ 500 trở lên", "Nghị quyết quy định mức thu")
	b.enters(saveDraft, "Tại quầy", "25.000", "Nghị quyết", "Nghị quyết 5/NQ-HĐND")
	b.enters(saveDraft, "Nghị quyết", "Nghị quyết 25/NQ-HĐND")
	b.sees("2 thủ tục, 1 mức thu", "Bản nháp: Nghị quyết 25/NQ-HĐND")
	b.press("Xem bản nháp")
	j.shot(b, "197-confirmed")
	j.proposes(b, "Quyết định 25/QĐ-UBND")
	j.approves(second, "Danh mục thủ tục:", "Xác nhận nội dung", "→ \"Giấy cho bé\"", "25.000")
	if j.again(citizen, page, "Nghị quyết 25/NQ-HĐND"); strings.Contains(citizen.text(), "chưa xác nhận") {
		j.t.Error("the page of a confirmed procedure says that it is not")
	}
	citizen.sees("25.000")
	citizen.open(j.url(commune, "/vi/procedures/1.001193"))
	citizen.sees("Giấy cho bé", "Phải đến ký")
}

// entersAnAct pastes a text that is longer than other forms may be, and confirms one of its two repeals.
func (j stewardJourney) entersAnAct(b, second *browser) {
	const save = "Lưu vào bản nháp và xem ảnh hưởng"
	b.open(j.url(centreSlug, "/vi/desk/province/law"))
	b.sees("Kết quả chưa đầy đủ")
	b.press("Nhập văn bản")
	b.enters("Tìm các văn bản", "Nội dung văn bản", "xin chào")
	b.sees("Không thấy số hiệu")
	b.enters("Tìm các văn bản", "Nội dung văn bản", madeUpDecree+strings.Repeat("\nHồ sơ được lưu ở trụ sở.", 10_000))
	b.sees("Tìm thấy 2 văn bản", "Bãi bỏ Điều 5 Nghị định số 23/2015/NĐ-CP")
	if ticked := b.eval(`String(document.querySelectorAll('main input:checked').length)`); ticked != "0" {
		j.t.Errorf("%s boxes are ticked in advance", ticked)
	}
	b.choose("Bãi bỏ toàn bộ: Nghị định 123/2015")
	b.enters(save, "Sửa đổi, bổ sung", "Thông tư 4")
	b.sees("Không đọc được dòng “Thông tư 4”")
	b.enters(save, "Sửa đổi, bổ sung", "")
	const ended = "Nghị định 123/2015/NĐ-CP đã hết hiệu lực từ 01/01/2026"
	if b.sees(ended, "1.001193"); strings.Contains(b.text(), " 23/2015") {
		j.t.Error("a repeal that nobody ticked is in the draft")
	}
	j.proposes(b, "Nghị định 900/2026/NĐ-CP")
	j.approves(second, "Danh mục thủ tục:", ended)
	b.open(j.url(centreSlug, "/vi/desk/province/law"))
	b.press("Nghị định 123/2015/NĐ-CP")
	b.sees(ended, "theo 900/2026/NĐ-CP", "1.001193")
	j.again(b.person(), j.url(commune, "/vi/procedures/1.001193"), "123/2015/NĐ-CP đã hết hiệu lực từ 01/01/2026")
}

func (j stewardJourney) closesAnOffice(b, second *browser) {
	b.press("Soạn bản nháp")
	b.press("Điện thoại, địa chỉ")
	b.enters("Lưu vào bản nháp", "Cơ quan", "H32.22693", "Điện thoại", "0258 000 0001")
	b.press("Giải thể")
	b.enters("Lưu vào bản nháp", "Cơ quan", "H32.22672", "Cơ quan tiếp quản", "H32.22693")
	b.fill("Áp dụng từ", provincecmd.Day(comingDay()))
	j.proposes(b, "Nghị quyết 23/NQ-HĐND")
	j.shot(b, "193-offices")
	j.approves(second, "Cơ quan:", "Tài khoản cần vai trò ở nơi khác: 3", "→ 0258 000 0001")
}

func (j stewardJourney) addsADayOff(b, second *browser) {
	b.press("Soạn bản nháp")
	b.sees("chưa khác gì")
	b.press("Hoán đổi")
	b.enters("Lưu vào bản nháp", "Ngày nghỉ", provincecmd.Day(comingDay()), "Ngày làm bù",
		provincecmd.Day(comingDay().AddDays(1)))
	b.sees("phải là thứ Bảy")
	b.enters("Lưu vào bản nháp", "Ngày làm bù", provincecmd.Day(comingDay().AddDays(3)))
	j.proposes(b, "Thông báo 24/TB-UBND")
	j.approves(second, "Lịch làm việc:", provincecmd.Day(comingDay()), "Làm bù")
	if b.open(j.url(centreSlug, "/vi/desk/province/health")); strings.Contains(b.text(), "H32.22693") {
		j.t.Error("the calendar keeper sees the operator's screen")
	}
}

func (j stewardJourney) operates(b *browser) {
	b.sees("Tình trạng cơ quan", "H32.22736", "Đang kết nối")
	j.shot(b, "194-health")
	own := newTerminal(j.t)
	b.press("Máy cá nhân")
	b.enters("Cho phép máy cá nhân", "Khóa của máy", own.key, "Tên máy", "laptop")
	own.says(0, "", "engineer join "+regexp.MustCompile(`motcua-servers1\.\S+`).FindString(b.text()))
	own.says(0, "H32.22736", "province status")
	b.press("Thu hồi")
	b.press("Thu hồi")
	own.says(1, "revoked", "proposal list")
}
