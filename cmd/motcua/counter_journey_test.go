//go:build e2e

package main

import (
	"regexp"
	"strings"
)

// counterKnows receives a dossier of the citizen at the commune, which knows the person from earlier dossiers. It
// reaches the account at a third portal once the commune has seen the card too: another office's word alone waits.
func (j *journey) counterKnows(open string, signatory, elsewhere *browser, office string) {
	identity := j.citizensNumber()
	b := j.desk
	b.open(j.url(commune, "/vi/desk/counter"))
	b.fill("Quét thẻ", identity)
	b.fill("Mã hoặc tên thủ tục", "chung thuc di chuc")
	b.press("Tiếp tục")
	b.sees(open, "Thông tin tự khai trực tuyến")
	b.shot("50-counter")
	b.choose("Dùng họ và tên tự khai")
	b.press("Đủ giấy tờ, tiếp nhận")
	if !strings.Contains(b.text(), "In giấy tiếp nhận") { // it shows the name first
		b.press("Đủ giấy tờ, tiếp nhận")
	}
	b.sees("In giấy tiếp nhận")
	code := dossierCode.FindString(b.text())

	j.seesCard(elsewhere, j.upper, office)
	j.seesCard(j.desk, signatory, commune)
	j.again(j.citizen, j.url(third, "/vi/dossiers/"+code), "Tiếp nhận tại quầy")
}

func (j *journey) citizensNumber() string {
	j.citizen.open(j.url(third, "/vi/account"))
	return regexp.MustCompile(`\b\d{12}\b`).FindString(j.citizen.text())
}

// seesCard has two officers verify the citizen's account.
func (j *journey) seesCard(clerk, second *browser, at string) {
	identity := j.citizensNumber()
	j.citizen.open(j.url(third, "/vi/account/pass"))
	account := regexp.MustCompile(`Mã tài khoản\s+(\S+)`).FindStringSubmatch(j.citizen.text())[1]

	clerk.open(j.url(at, "/vi/desk/counter/account"))
	clerk.fill("Quét thẻ", identity)
	clerk.fill("Tên đăng nhập hoặc mã", account)
	clerk.choose("Tôi đã đối chiếu")
	clerk.press("Xác nhận tài khoản")
	second.open(j.url(at, "/vi/desk/confirmations"))
	second.press("Xác nhận việc này")
	clerk.press("Tiếp tục")
	clerk.sees("Đã xác nhận")
}
