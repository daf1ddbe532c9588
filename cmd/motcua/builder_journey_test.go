//go:build e2e

package main

import (
	"fmt"
	"strings"
	"testing"

	"motcua/node/testkit/chromium"
)

// TestAnEditorBuildsAFormInABrowser: it is built without JSON, tried, reviewed in words, published and then asked.
func TestAnEditorBuildsAFormInABrowser(t *testing.T) {
	b := newBrowser(t)
	j := stewardJourney{&journey{t: t, demo: startProvince(t, ""), shots: true}}
	editor, second := j.signIn(b, "bientap.tinh"), j.signIn(b, "duyet.tinh")
	outline, late := j.opensTheBuilder(editor), j.opensTheBuilder(second)
	j.buildsAForm(editor, outline)
	j.isToldWhatDependsOnIt(editor, outline)
	j.triesTheForm(editor, outline)
	j.postsAsAScriptOfTheRelease(editor, outline)

	editor.press("So với bản đang áp dụng")
	editor.sees("thêm “Thành viên” (Bảng nhiều dòng)", "chỉ hỏi khi “Cách nhận” là “Chuyển khoản”",
		"mẫu tờ khai chỉ có hiệu lực từ 01/01/2099", "cần đối chiếu với công báo: Chưa thấy công báo")
	if text := editor.text(); strings.Contains(text, "x-label") || strings.Contains(text, "chưa nâng cấp") {
		t.Errorf("the review shows JSON, or takes a node of this version for an earlier one:\n%s", text)
	}
	j.shot(editor, "198-form-review")
	editor.press("Chấp nhận và xem tiếp")
	j.proposes(editor, "Quyết định 31/QĐ-UBND")
	second.open(editor.eval("location.href") + "/procedures/1.001193")
	second.sees("thêm “Chủ hộ”")
	j.approves(second, "Danh mục thủ tục:", "1.001193")
	second.press("Soạn và duyệt")
	second.press("Tờ khai cần đối chiếu")
	second.sees("Giấy đề nghị", "1.001193", "Chưa thấy công báo")
	j.mergesAndTakesOver(second, late)
}

const saveDraft = "Lưu vào bản nháp"

func (j stewardJourney) opensTheBuilder(b *browser) (address string) {
	b.press("Soạn bản nháp")
	b.press("Sửa thủ tục")
	b.enters(saveDraft, "Thủ tục", "1.001193")
	b.press("Soạn tờ khai")
	return b.eval("location.href")
}

// settings opens the page of a part with all its topics unfolded.
func (b *browser) settings(outline, path string) {
	b.t.Helper()
	b.open(strings.TrimSuffix(outline, "/form") + path)
	b.eval(`String(document.querySelectorAll('.settings details').forEach(d => d.open = true))`)
}

func (j stewardJourney) buildsAForm(b *browser, outline string) {
	change := func(path string, fields ...string) {
		b.settings(outline, path)
		b.enters(saveDraft, fields...)
		b.sees("Dàn ý")
	}
	const add, kind, lines = "/question/-", "Kiểu trả lời", "Các lựa chọn"
	change(add, "Câu hỏi", "Chủ hộ", kind, "một người")
	change(add, "Câu hỏi", "Cách nhận", "Câu hỏi tiếng Anh", "How to be paid", kind, "Chọn một",
		lines, "Tiền mặt | Cash\nChuyển khoản | Transfer")
	change(add, "Câu hỏi", "Số tài khoản", kind, "Một dòng", "Chỉ hỏi khi", "Chuyển khoản")
	change(add, "Câu hỏi", "Thành viên", kind, "Bảng", lines, "Tên thành viên")
	change(add+"?within=thanh_vien", "Câu hỏi", "Vốn góp", kind, "Số tiền")
	change(add, "Câu hỏi", "Nơi kinh doanh", kind, "địa chỉ")
	change("/question/noi_kinh_doanh", "Lấy câu trả lời của nhóm", "Nơi cư trú")
	change("/question/chu_ho", "Mục này khai về", "Chủ hồ sơ")
	change("/about", "Tên tờ khai", "Giấy đề nghị", "Ngày mẫu có hiệu lực", "01/01/2099", "Văn bản ban hành", "Mẫu số 1",
		"Ghi chú cần đối chiếu", "Chưa thấy công báo", "Ký với tư cách", "Thành viên", "Họ tên lấy từ", "Tên thành viên")
	b.sees("Mẫu số 1", "Chưa thấy công báo", "lấy theo “Chủ hộ – Nơi cư trú”")
	j.shot(b, "195-builder")
	if pdf := b.download("In tờ khai trắng", "Giấy đề nghị"); !strings.HasPrefix(pdf, "%PDF") {
		j.t.Errorf("the blank form is %.20q", pdf)
	}
}

func (j stewardJourney) isToldWhatDependsOnIt(b *browser, outline string) {
	b.open(outline)
	b.eval(`document.querySelector('#q-cach_nhan button:last-child').textContent = 'Đưa xuống'`)
	b.press("Đưa xuống")
	b.sees("“Số tài khoản” phải đứng sau “Cách nhận”")
	b.settings(outline, "/question/cach_nhan")
	b.choose("Xóa mục này")
	b.enters(saveDraft)
	b.sees("“Số tài khoản” còn cần đến “Cách nhận”")
	j.shot(b, "196-builder-question")
}

func (j stewardJourney) triesTheForm(b *browser, outline string) {
	preview := func() string { return b.eval(`document.querySelector('.preview').innerText`) }
	b.settings(outline, "/question/so_tai_khoan")
	b.enters("Xem trước, chưa lưu", "Câu hỏi", "Tài khoản ngân hàng")
	if strings.Contains(preview(), "Tài khoản ngân hàng") {
		j.t.Error("the preview asks a question before its answer calls for it")
	}
	b.eval(`String(document.querySelectorAll('.preview details').forEach(d => d.open = true))`)
	b.Click(chromium.CSS("[name=try-cach_nhan][value=chuyen_khoan]"))
	if b.enters("Kiểm tra tờ khai", "Vốn góp", "nhiều"); !strings.Contains(preview(), "Tài khoản ngân hàng") {
		j.t.Errorf("the trial has lost the change or the answer:\n%s", preview())
	}
	b.sees("Thành viên, dòng 1")
	j.shot(b, "197-builder-trial")
	b.open(outline)
	b.press("Xem bằng tiếng Anh")
	if b.sees("Outline", "How to be paid", "Transfer"); strings.Contains(b.text(), "Tài khoản ngân hàng") {
		j.t.Error("a preview was saved")
	}
}

func (j stewardJourney) postsAsAScriptOfTheRelease(b *browser, outline string) {
	post := func(part, fields string) {
		b.open(outline)
		b.eval(fmt.Sprintf(`(() => { const x = new XMLHttpRequest(), v = new URLSearchParams(%q);
			v.set('once', document.querySelector('[name=once]').value); x.open('POST', 'question/%s', false); x.send(v);
			return String(x.status) })()`, fields, part))
		b.open(outline)
	}
	post("-", "question=Loại hộ&answer=choice&options=Hộ nghèo%0AHộ khác&must=true&order=1")
	if got := b.eval(`document.querySelector('.preview [type=radio]').value`); got != "ho_ngheo" {
		j.t.Errorf("the first option of the form is %q", got)
	}
	if post("loai_ho", "question=Loại hộ&order=1&remove=true"); strings.Contains(b.text(), "Loại hộ") {
		j.t.Error("the question is not removed")
	}
}

// mergesAndTakesOver works in a draft that was begun before the other editor's was published.
func (j stewardJourney) mergesAndTakesOver(b *browser, outline string) {
	b.settings(outline, "/question/-")
	b.enters(saveDraft, "Câu hỏi", "Giờ sinh", "Kiểu trả lời", "Giờ trong ngày")
	b.press("So với bản đang áp dụng")
	b.sees("Người khác đã công bố", "bỏ “Chủ hộ”")
	b.press("Gộp thay đổi")
	b.enters("Gộp thay đổi")
	if b.sees("thêm “Giờ sinh”"); strings.Contains(b.text(), "bỏ “Chủ hộ”") {
		j.t.Errorf("the merged draft undoes the other:\n%s", b.text())
	}
	b.open(outline)
	b.press("Lấy tờ khai của thủ tục khác")
	if b.enters(saveDraft, "Thủ tục", "1.000894"); strings.Contains(b.text(), "Giờ sinh") {
		j.t.Error("the form was not replaced")
	}
	b.sees("Dàn ý", "kết hôn")
}
