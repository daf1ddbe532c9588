//go:build e2e && linux

package main

import (
	"fmt"
	"testing"

	"motcua/node/testkit/chromium"
)

func TestTheFirstScreenSaysWhatHappened(t *testing.T) {
	t.Parallel()
	playFourApplicants(t, func(p *plainPilot, who person) user { return p.atDevice(who, touchScreen) })
}

// playFourApplicants has four women hand in on paper, and follow their dossiers on their phones. One is granted, one
// refused, one pays online, and one loses her slip and gets her letter at the second attempt.
func playFourApplicants(t *testing.T, atPhone func(*plainPilot, person) user) {
	p := startPilot(t, provincialCentre, dienKhanh)
	payPages := p.connectPayments()
	p.issuesReceipts(p.nodeData(dienKhanh))

	clerk := p.officer(person{name: "Đỗ Thị Thu", login: "thu", office: dienKhanh, roles: "admin,desk,specialist"})
	chairman := p.officer(person{name: "Phạm Minh", login: "minh", office: dienKhanh, roles: "signatory"})
	clerk.entersRates("Giấy xác nhận độc thân")
	clerk.entersBankAccount(chairman)

	comes := func(name, identity string, paysLater bool) (user, *pilotDossier) {
		u := atPhone(p, person{name: name, identity: identity, office: dienKhanh})
		d := &pilotDossier{applicant: u.who, title: "Giấy xác nhận độc thân"}
		card := identity + "||" + name + "|07051990|Nữ|" + postalAddress + "|15042021"
		u.opensWithSlip(d, clerk.receivesOnPaper(d, card, paysLater))
		return u, d
	}
	decides := func(d *pilotDossier, propose func()) {
		clerk.takesUp(d)
		clerk.act("Soạn dự thảo, trình ký")
		propose()
		countedUser{chairman, new(int)}.signsWithPen(d.code)
	}

	lan, d := comes("Trần Thị Lan", "056190000451", false)
	lan.readsAtOnce(d, "waits", "Đang giải quyết, hẹn trả", "Không cần làm gì")
	decides(d, clerk.draftsMaritalStatus)
	lan.readsAtOnce(d, "granted", grantedSays, "đến nhận bản giấy")

	mai, d := comes("Võ Thị Mai", "056190000452", true)
	decides(d, func() { clerk.proposesRefusal("Đã đăng ký kết hôn năm 2019.") })
	mai.readsAtOnce(d, "refused", "Không được chấp thuận", "Đã đăng ký kết hôn năm 2019.", "Đọc thông báo",
		"Cần nộp phí 15.000", "Nộp lại")
	mai.press("Nộp lại")
	mai.sees("Đã lập bản nháp")

	hoa, d := comes("Lê Thị Hoa", "056190000453", true)
	hoa.readsAtOnce(d, "to-pay", "Cần nộp phí 15.000", "Thanh toán")
	hoa.paysOnline("15.000", payPages)
	hoa.readsAtOnce(d, "paid", "Đang giải quyết, hẹn trả", "Không cần làm gì")

	cuc, d := comes("Ngô Thị Cúc", "056190000454", false)
	cuc.choosesThePost(d)
	decides(d, clerk.draftsMaritalStatus)
	cuc.readsAtOnce(d, "to-post", grantedSays, "sẽ được gửi qua bưu chính")
	clerk.postsResult(d, "EB123456785VN")
	cuc.readsAtOnce(d, "posted", grantedSays, "Đã gửi qua bưu chính", "EB123456785VN")

	secret := clerk.givesAnotherSlip(d)
	cuc.awaits("/dossiers/"+d.code, "Không tìm thấy hồ sơ này")
	clerk.recordsOfThePost("came_back")
	cuc.opensWithSlip(d, secret)
	cuc.readsAtOnce(d, "came-back", "Bưu chính chuyển hoàn", "gọi cho cơ quan để gửi lại")

	clerk.recordsOfThePost("again")
	cuc.readsAtOnce(d, "posted-again", grantedSays, "Đã gửi qua bưu chính")
	clerk.recordsOfThePost("delivered")
	cuc.readsAtOnce(d, "delivered", grantedSays, "Đã trả kết quả")

	p.recordsAgree(provincialCentre, dienKhanh)
}

// firstScreen is what a small phone shows of a page between the bars of its browser, in pixels.
const firstScreen = 640

// readsAtOnce waits until a dossier's page has a heading. That and some phrases must be seen without scrolling.
func (u user) readsAtOnce(d *pilotDossier, moment, heading string, phrases ...string) {
	u.t.Helper()
	u.awaits("/dossiers", heading)
	u.visit("/dossiers/" + d.code)
	u.Await(fmt.Sprintf(`document.querySelector("h1").innerText.startsWith(%q)`, heading))

	const isSeen = `String([...document.querySelectorAll("main :is(h1, h2, p, a, button)")].some(e =>
		e.checkVisibility() && e.innerText.includes(%q) && e.getBoundingClientRect().bottom + scrollY <= %d))`
	for _, phrase := range append(phrases, heading, d.code) {
		if u.eval(fmt.Sprintf(isSeen, phrase, firstScreen)) != "true" {
			u.t.Errorf("%s: the first screen does not say %q:\n%s", moment, phrase, u.text())
		}
	}
	u.checksPage(moment)
}

func (u user) choosesThePost(d *pilotDossier) {
	u.visit("/dossiers/" + d.code + "/delivery")
	u.Click(chromium.CSS("input[value=post]"))
	u.fill("Địa chỉ, nếu nhận qua bưu chính", postalAddress)
	u.press("Lưu cách nhận")
}

func (u user) proposesRefusal(reason string) {
	u.Click(chromium.CSS("label.plain[for=f-outcome-1]"))
	u.setValue("[name=reason]", reason)
	u.press("Trình ký")
	u.sees("Đã trình, chờ ký")
}

// givesAnotherSlip returns its secret.
func (u user) givesAnotherSlip(d *pilotDossier) string {
	u.visit("/desk/list?view=all&scope=all")
	u.press(d.code)
	u.act("Cấp giấy hẹn mới")
	u.setValue("[name=reason]", "Mất giấy hẹn")
	u.press("Hủy giấy cũ, cấp giấy mới")
	return u.reads(secretOnSlip)
}

// recordsOfThePost says what has become of the only item in the post.
func (u user) recordsOfThePost(outcome string) {
	u.visit("/desk/return/post")
	u.setValue("[name^=outcome-]", outcome)
	u.press("Lưu")
	u.sees("Đã lưu")
}
