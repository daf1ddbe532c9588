//go:build e2e && linux

package main

// These are the steps of officers at a pilot's desks.

import (
	"cmp"
)

// readsWhatIsLeftToDo also proves that the pilot is plain: it has no staff, no fees and no signing key.
func (u user) readsWhatIsLeftToDo() {
	u.visit("/desk")
	u.press("Việc cần làm trước khi chạy chính thức")
	u.sees("Chưa ai có vai trò", "chưa có mức thu", "chưa có khóa ký số")
	u.checksPage("before-going-live")
}

// takesUp waits until the officer's first page lists a dossier, and opens it.
func (u user) takesUp(d *pilotDossier) {
	code := cmp.Or(d.code, d.submission)
	u.awaits("/desk", code)
	u.press(code)
	u.sees(code, d.applicant.name, d.title)
}

// seesWhatWasFiled checks the form's answers, and that the viewer beside them shows the photo.
func (u user) seesWhatWasFiled(d *pilotDossier) {
	u.sees(d.applicant.identity, d.about)
	u.sees(d.photo)
	u.click("Xem giấy tờ")
	u.Await(`[...frames.viewer?.document.images ?? []].some(picture => picture.naturalWidth > 0)`)
}

func (u user) accepts(d *pilotDossier) {
	u.takesUp(d)
	u.seesWhatWasFiled(d)
	u.checksPage("submission")

	u.press("Tiếp nhận và cấp mã hồ sơ")
	u.sees("Đã tiếp nhận hồ sơ")
	d.code = u.reads(u.who.office + `-\d{6}-\d{4}`)
	d.due = u.reads(`Hạn trả\s+(\d\d/\d\d/\d{4})`)
}

func (u user) printsSlip(d *pilotDossier) {
	u.click("In")
	u.press("Giấy tiếp nhận và hẹn trả kết quả")
	u.sees("Giấy tiếp nhận hồ sơ và hẹn trả kết quả", d.code, d.applicant.name, d.due)
	u.checksPage("slip")
}

func (u user) finishesStep(d *pilotDossier) {
	u.takesUp(d)
	u.act("Hoàn thành bước")
	u.press("Ghi nhận hoàn thành")
	u.sees("Đã ghi nhận bước xử lý")
}

func (u user) forwards(d *pilotDossier, office string) {
	u.takesUp(d)
	u.act("Chuyển đến cơ quan khác")
	u.sees("Bước tiếp theo thuộc " + office)

	u.press("Chuyển hồ sơ")
	u.sees("Đã chuyển hồ sơ", "Chờ cơ quan khác")
}

func (u user) receives(d *pilotDossier) {
	u.takesUp(d)
	u.seesWhatWasFiled(d)

	u.act("Nhận yêu cầu")
	u.press("Nhận xử lý")
	u.sees("Đã nhận yêu cầu để xử lý")
}

// proposesTheAllowance types only what the dossier does not say.
func (u user) proposesTheAllowance(d *pilotDossier) {
	u.takesUp(d)
	u.act("Soạn dự thảo, trình ký")
	u.fill("Nơi cư trú", "12 Trần Phú, phường Nha Trang")
	u.fill("Số hồ sơ liệt sĩ", "KH/LS-1968")
	u.fill("Mức trợ cấp mỗi năm", "1400000")
	u.fill("Hưởng từ năm", "2027")
	u.fill("Người đề nghị ban hành", "Trưởng phòng Người có công")
	u.checksPage("draft")

	u.press("Trình ký")
	u.sees("Đã trình, chờ ký")
}

func (u user) approvesWithoutToken(d *pilotDossier) {
	u.takesUp(d)
	u.act("Xem đề xuất và ký")
	u.sees("Bạn chưa có chữ ký số")
	u.checksPage("review")

	u.press("Ký ngay hồ sơ này")
	u.sees("hãy in, ký tay và đóng dấu")
	d.number = u.reads(`(\S+) · ` + d.code)
}

// signsByHand finds the sheet from the first page, as somebody does who was called away after approving.
func (u user) signsByHand(d *pilotDossier) {
	u.sees("In 1 văn bản để ký")
	u.visit("/desk")
	u.press("Chờ ký tay")
	u.sees(d.code, cmp.Or(d.concerns, d.applicant.name), "In 1 văn bản để ký")
	u.checksPage("by-hand")

	u.press("Xác nhận 1 văn bản đã ký, đóng dấu")
	u.sees("Đã ghi nhận văn bản đã ký", "Không có văn bản nào chờ ký tay")
}

// confirmsArrival scans the code of an original that another office has signed.
func (u user) confirmsArrival(d *pilotDossier) {
	u.awaits("/desk/return/arrivals", d.code)
	u.checksPage("arrivals")

	u.fill("Quét mã QR trên kết quả", d.code+"\r")
	u.sees("Đã ghi nhận bản giấy đến nơi trả", "Không có bản giấy nào đang đến")
}

// verifiesAccount is what a desk does for an applicant who shows her card. A signatory confirms it.
func (u user) verifiesAccount(applicant person, signatory user) {
	u.visit("/desk/counter/account")
	u.fill("Quét thẻ", applicant.identity)
	u.fill("Tên đăng nhập hoặc mã", applicant.login)
	u.choose("Tôi đã đối chiếu")
	u.press("Xác nhận tài khoản")

	signatory.visit("/desk/confirmations")
	signatory.press("Xác nhận việc này")
	u.press("Tiếp tục")
	u.sees("Đã xác nhận tài khoản")
}

func (u user) handsOver(d *pilotDossier) {
	u.awaits("/desk/list?view=return", d.code)
	u.press(d.code)
	u.act("Trả kết quả")
	u.choose("Tại Bộ phận Một cửa")
	u.fill("Số giấy tờ tùy thân của người nhận", d.applicant.identity)
	u.checksPage("return")

	u.press("Ghi nhận đã trả")
	u.sees("Đã ghi nhận trả kết quả")
}
