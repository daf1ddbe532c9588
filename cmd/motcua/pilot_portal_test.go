//go:build e2e && linux

package main

// These are the steps of a citizen at a pilot's portal.

import (
	"bytes"
	"image"
	"image/jpeg"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
)

func (u user) registers() {
	u.visit("/register")
	u.fill("Họ và tên", u.who.name)
	u.fill("Số định danh", u.who.identity)
	u.fill("Số điện thoại", u.who.phone)
	u.fill("Tên đăng nhập", u.who.login)
	u.fill("Mật khẩu", pilotPassword)
	u.checksPage("register")

	u.press("Tạo tài khoản")
	u.sees("Đã tạo tài khoản", u.who.name)
}

func (u user) searches(words string) {
	u.visit("/")
	u.fill("Cần làm việc gì?", words)
	u.press("Tìm")
	u.sees("Kết quả tìm", words)
	u.checksPage("search")
}

// opensAndGoesBack also proves that Chromium's back/forward cache is on.
func (u user) opensAndGoesBack(link string) {
	before := u.text()
	u.press(link)

	cached := u.Back()
	if _, isChromium := u.device.(*browser); isChromium && !cached {
		u.t.Error("Back loads the page again, want it from the back/forward cache")
	}
	u.sees(before)
}

func (u user) beginsDraft(d *pilotDossier, office string) {
	u.press(d.title)
	u.sees(d.title, "Giấy tờ cần có")
	u.checksPage("procedure")

	u.press("Nộp hồ sơ")
	if u.eval(`String(!!document.querySelector("[name=office][type=radio]"))`) == "true" {
		u.choose(office)
	}
	u.press("Tiếp tục")
	u.sees("Trang 1/2", office)
}

func (u user) answersAboutTheMartyr(d *pilotDossier) {
	u.fill("Họ và tên liệt sĩ", d.about)
	u.fill("Số Bằng", "TQ-1968")
	u.fill("Quê quán của liệt sĩ", "Diên Khánh")
	u.checksPage("form")
	u.press("Lưu và tiếp tục")

	u.choose("Cháu")
	u.press("Lưu và tiếp tục")
	u.sees("Đã lưu")
}

func (u user) photographs(d *pilotDossier, document string) {
	photo := writePhoto(u.t)
	d.photo = filepath.Base(photo)

	u.attach("Chọn tệp – "+document, photo)
	u.press("Xem hoặc xóa – " + document)
	u.sees("Đã lưu tệp", d.photo)
	u.checksPage("photo")
}

func (u user) submits(d *pilotDossier) {
	u.press("Tiếp tục")
	u.sees("Kiểm tra trước khi nộp", d.applicant.identity, d.about, d.photo)
	u.checksPage("check")

	u.press("Nộp hồ sơ")
	u.sees("Đã nộp hồ sơ", d.title)
	d.submission = u.reads(`Mã nộp hồ sơ\s+(\S+)`)
}

// follows waits until the list of dossiers has a headline. The dossier's own page must say the same, and more.
func (u user) follows(d *pilotDossier, headline string, more ...string) {
	u.t.Helper()
	u.awaits("/dossiers", headline)
	u.press(d.title)
	u.sees(d.code, headline)
	for _, phrase := range more {
		u.awaits("/dossiers/"+d.code, phrase)
	}
	u.checksPage("dossier")
}

// readsResult downloads the result. It must name the dossier and its people, and say more.
func (u user) readsResult(d *pilotDossier, more ...string) {
	u.visit("/dossiers/" + d.code)
	file := writeText(u.t, u.t.TempDir(), "result.pdf", u.download("Tải về", "Kết quả giải quyết"))
	lines := outputOf(u.t, testenv.Program(u.t, "pdftotext"), "-layout", file, "-")
	text := strings.ToLower(strings.Join(strings.Fields(lines), " "))

	for _, want := range append(more, d.number, d.code, d.applicant.name, d.about) {
		if !strings.Contains(text, strings.ToLower(want)) {
			u.t.Errorf("the result does not say %q:\n%s", want, lines)
		}
	}
}

func (u user) findsInAccessLog(d *pilotDossier, officers ...user) {
	for _, officer := range officers {
		u.awaits("/dossiers/"+d.code, officer.who.name+" · ") // only the log has a role after the name
	}
}

// writePhoto makes a JPEG of a ruled sheet. It is large enough to be uploaded in several pieces.
func writePhoto(t *testing.T) string {
	const width, height, linePitch = 1200, 1600, 60
	sheet := image.NewGray(image.Rect(0, 0, width, height))
	for i := range sheet.Pix {
		if isPaper := i/width%linePitch > 3; isPaper {
			sheet.Pix[i] = uint8(220 + i%23) // with a grain
		}
	}

	var photo bytes.Buffer
	noError(t, jpeg.Encode(&photo, sheet, nil))
	return writeText(t, t.TempDir(), "IMG_0412.jpg", photo.String())
}
