//go:build e2e

package main

import (
	"regexp"
	"strings"
	"testing"
	"time"
)

// heir is the office that takes the commune over.
const heir = "suoi-hiep"

var firstPassword = regexp.MustCompile(`[a-z0-9]{4}(-[a-z0-9]{4}){2,}`)

// TestAnOfficeClosesInABrowser: a commune closes with a dossier in progress. Its administrator orders the hand-over
// while the successor's line is cut, the commune's machine is killed and started again, the line heals; the successor
// goes on with the dossier under its old code, and the citizen sees who has it.
func TestAnOfficeClosesInABrowser(t *testing.T) {
	b := newBrowser(t)
	j := &journey{t: t, demo: startProvince(t, shortTemp(t)), pdf: writePDF(t)}
	j.citizen, j.desk, j.special, j.upper = b.person(), b.person(), b.person(), b.person()
	j.register()
	j.staffSignIn()
	code := j.accept(j.file())
	j.shots = true
	admin := j.administrator(b.person())
	j.closes()
	j.order("cut", heir)
	j.ordersHandOver(admin)
	j.order("stop", commune)
	j.order("start", commune)
	j.order("heal", heir)
	j.takenOver(b.person(), code)
	j.again(admin, j.url(commune, "/vi/desk/hand-over"), "Đã bàn giao xong")
	j.shot(admin, "73-hand-over-done")
	j.again(j.citizen, j.url(portal, "/vi/dossiers/"+code), "xã Suối Hiệp")
	j.shot(j.citizen, "74-dossier-handed-over")
}

// administrator makes an account with which the commune's hand-over is ordered, and signs in.
func (j *journey) administrator(b *browser) *browser {
	out := j.typed("account", "add", "--data", j.demo.Folder("dir-1"), "--office", "H32.22693", "--role", "admin",
		"--name", "Trần Minh Quản", "qt.dien-an")
	b.open(j.url(commune, "/vi/desk"))
	b.fill("Tên đăng nhập", "qt.dien-an")
	first := firstPassword.FindString(out)
	b.fill("Mật khẩu", first)
	b.press("Đăng nhập")
	b.fill("Mật khẩu hiện tại", first)
	b.fill("Mật khẩu mới", citizenPassword)
	b.fill("Nhập lại mật khẩu mới", citizenPassword)
	b.press("Đổi mật khẩu")
	return b
}

// typed is what a command prints that must succeed.
func (j *journey) typed(words ...string) string {
	j.t.Helper()
	code, out, errs := typed(j.t, words...)
	if code != 0 {
		j.t.Fatalf("motcua %s: exit %d, %s%s", strings.Join(words, " "), code, out, errs)
	}
	return out
}

// closes has the commune closed since today, under a decision.
func (j *journey) closes() {
	today := time.Now().In(time.FixedZone("", 7*60*60)).Format("2006-01-02")
	j.typed("office", "close", "--data", j.demo.Folder("dir-1"), "--anyway", "--on", today, "--decision",
		"NQ 1667/NQ-UBTVQH15", "--successor", "H32.22702", "H32.22693")
}

func (j *journey) ordersHandOver(b *browser) {
	j.again(b, j.url(commune, "/vi/desk"), "kết thúc hoạt động")
	j.shot(b, "70-today-closing")
	b.press("Xem việc bàn giao")
	j.shot(b, "71-hand-over")
	b.press("Bàn giao toàn bộ hồ sơ")
	j.shot(b, "71-hand-over-ask")
	b.press("Bàn giao toàn bộ hồ sơ")
	j.again(b, j.url(commune, "/vi/desk/hand-over"), "Đang bàn giao")
	j.shot(b, "71-hand-over-ordered")
}

// takenOver is the successor's desk, which finds the dossier by the code that it always had.
func (j *journey) takenOver(b *browser, code string) {
	b.open(j.url(heir, "/vi/desk"))
	b.fill("Tên đăng nhập", "cv.suoi-hiep")
	b.fill("Mật khẩu", j.password("cv.suoi-hiep"))
	b.press("Đăng nhập")
	j.again(b, j.url(heir, "/vi/desk"), code)
	b.press(code)
	b.sees("Lê Thị Hường")
	b.click("Nhật ký")
	b.click("Thao tác")
	b.sees("Lê Văn Thành", "Tiếp nhận bàn giao hồ sơ", "Hoàn thành bước")
	j.shot(b, "72-dossier-taken-over")
}
