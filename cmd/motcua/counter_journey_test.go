//go:build e2e

package main

import "regexp"

// counterKnows receives a dossier of the citizen at the commune, which knows the person from earlier dossiers. It
// reaches the account at a third portal once the desk of yet another office has seen the card.
func (j *journey) counterKnows(open string, elsewhere *browser, office string) {
	j.citizen.open(j.url(third, "/vi/account"))
	identity := regexp.MustCompile(`\b\d{12}\b`).FindString(j.citizen.text())
	j.citizen.open(j.url(third, "/vi/account/pass"))
	account := regexp.MustCompile(`Mã tài khoản\s+(\S+)`).FindStringSubmatch(j.citizen.text())[1]

	b := j.desk
	b.open(j.url(commune, "/vi/desk/counter"))
	b.fill("Quét thẻ", identity)
	b.fill("Mã hoặc tên thủ tục", "chung thuc di chuc")
	b.press("Tiếp tục")
	b.sees(open, "Thông tin tự khai trực tuyến")
	b.shot("50-counter")
	b.choose("Dùng họ và tên tự khai")
	b.press("Tiếp nhận")
	b.sees("Chưa xác nhận giấy tờ nào")
	b.press("Xác nhận đã nhận tờ khai")
	b.press("Tiếp nhận")
	b.sees("In giấy tiếp nhận")
	code := dossierCode.FindString(b.text())

	elsewhere.open(j.url(office, "/vi/desk/counter/account"))
	elsewhere.fill("Quét thẻ", identity)
	elsewhere.fill("Tên đăng nhập hoặc mã", account)
	elsewhere.choose("Tôi đã đối chiếu")
	elsewhere.press("Xác nhận tài khoản")
	j.upper.open(j.url(office, "/vi/desk/confirmations"))
	j.upper.press("Xác nhận việc này")
	elsewhere.press("Tiếp tục")
	elsewhere.sees("Đã xác nhận")
	j.again(j.citizen, j.url(third, "/vi/dossiers/"+code), "Tiếp nhận tại quầy")
}
