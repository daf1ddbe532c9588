//go:build e2e && linux

package main

import (
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/testkit/chromium"
)

const agriculture = "H32.10"

// TestAnInvestorDealsOnlyWithTheCentre takes the licence of a factory from a phone to the post. Its department has no
// desk officer.
func TestAnInvestorDealsOnlyWithTheCentre(t *testing.T) {
	t.Parallel()
	p := startPilot(t, provincialCentre, agriculture)
	payPages := p.connectPayments()
	p.issuesReceipts(p.nodeData(provincialCentre))

	clerk := p.officer(person{name: "Đỗ Thị Thu", login: "thu", office: provincialCentre, roles: "admin,desk"})
	appraiser := p.officer(person{name: "Vũ Anh Khoa", login: "khoa", office: agriculture, roles: "specialist"})
	director := p.officer(person{name: "Phạm Minh", login: "minh", office: agriculture, roles: "signatory"})
	clerk.entersBankAccount()
	investor := p.citizen(person{
		name: "Lê Thị Hường", login: "huong", office: provincialCentre, identity: "056185000123", phone: "0905111222",
	})
	d := &pilotDossier{applicant: investor.who, title: "sản xuất thuốc bảo vệ thực vật"}

	investor.appliesForAFactory(d)
	clerk.acceptsForTheDepartment(d)
	appraiser.findsTheMapMissing(d)
	clerk.passesTheRequestOn(d)

	investor.awaits("/dossiers/"+d.code, "Bản vẽ nhà xưởng")
	investor.repliesWithPhoto(d, "Bản vẽ nhà xưởng")
	investor.awaits("/dossiers/"+d.code, "6.000.000")
	investor.paysOnline("6.000.000", payPages)
	clerk.awaits("/desk/credits", "Đã thu 6.000.000")

	appraiser.proposesTheLicence(d)
	director.approvesWithoutToken(d)
	director.signsByHand(d)

	investor.follows(d, grantedSays, "Kết quả đang chuyển đến nơi trả")
	clerk.confirmsArrival(d)
	clerk.postsResult(d, "EB123456785VN")
	investor.follows(d, grantedSays, "Đã gửi qua bưu chính", "EB123456785VN")
	clerk.readsCarriersFile("Số hiệu bưu gửi;Trạng thái\nEB123456785VN;Phát thành công\n")
	investor.follows(d, grantedSays, "Đã trả kết quả")
	investor.awaits("/dossiers/"+d.code, "Bưu chính đã phát")

	p.recordsAgree(provincialCentre, agriculture)
}

const postalAddress = "12 Trần Phú, Nha Trang"

func (u user) appliesForAFactory(d *pilotDossier) {
	u.visit("/procedures/2.001427/start")
	u.press("Tiếp tục")
	draft := u.eval("location.origin + location.pathname")

	u.fill("Nội dung đề nghị", "Nhà máy tại Suối Dầu")
	u.press("Lưu và tiếp tục")

	u.open(draft + "/delivery")
	u.Click(chromium.CSS("input[value=post]"))
	u.fill("Địa chỉ, nếu nhận qua bưu chính", postalAddress)
	u.press("Lưu cách nhận")

	u.open(draft + "/papers")
	u.photographs(d, "Đơn đề nghị")
	u.photographs(d, "Bản thuyết minh")
	d.about = "Nhà máy tại Suối Dầu"
	u.submits(d)
}

func (u user) acceptsForTheDepartment(d *pilotDossier) {
	u.takesUp(d)
	u.sees("thuộc thẩm quyền Sở Nông nghiệp", "6.000.000")
	u.checksPage("inbox")

	u.press("Tiếp nhận và cấp mã hồ sơ")
	d.code = u.reads(u.who.office + `-\d{6}-\d{4}`)
	u.sees("Còn phải nộp", "6.000.000")
}

func (u user) findsTheMapMissing(d *pilotDossier) {
	u.takesUp(d)
	u.act("Trả lại để yêu cầu bổ sung")
	u.setValue("[name=title-0]", "Bản vẽ nhà xưởng")
	u.setValue("[name=other-0]", "Chưa có.")
	u.press("Trả lại")
}

func (u user) passesTheRequestOn(d *pilotDossier) {
	u.awaits("/desk/list?view=todo&scope=all", d.code)
	u.press(d.code)
	u.act("Yêu cầu bổ sung")
	u.press("Gửi yêu cầu")
	u.sees("Đã gửi yêu cầu bổ sung")
}

func (u user) repliesWithPhoto(d *pilotDossier, document string) {
	u.checksPage("request")
	u.press("Bổ sung hồ sơ")
	u.press("Giấy tờ kèm theo")
	u.photographs(d, document)
	u.press("Tiếp tục")
	u.press("Gửi bổ sung")
	u.sees("Đã gửi")
}

func (u user) proposesTheLicence(d *pilotDossier) {
	u.takesUp(d)
	u.act("Nhận yêu cầu")
	u.press("Nhận xử lý")

	u.takesUp(d)
	page := u.eval("location.href")
	u.inChromium().Until(func() error {
		u.open(page)
		return u.inChromium().says("Đã nộp đủ")
	})
	u.checksPage("department")

	u.act("Soạn dự thảo, trình ký")
	u.setValue("[name=content]", "Chứng nhận nhà máy đủ điều kiện.")
	u.press("Trình ký")
	u.sees("Đã trình, chờ ký")
}

// postsResult prints the label, gives the result to the carrier, and types its tracking number.
func (u user) postsResult(d *pilotDossier, number string) {
	u.visit("/desk/return/post")
	u.sees(d.code, postalAddress)
	u.checksPage("to-post")

	u.press("Đã giao cả danh sách")
	list := writeText(u.t, u.t.TempDir(), "list.pdf", u.fetchLink("Bảng kê"))
	if printed := outputOf(u.t, testenv.Program(u.t, "pdftotext"), list, "-"); !strings.Contains(printed, "Trần Phú") {
		u.t.Errorf("the dispatch list lacks the address:\n%s", printed)
	}

	u.fill("Số hiệu bưu gửi", number)
	u.checksPage("in-the-post")
	u.press("Lưu")
	u.sees("Đã lưu")
}

func (u user) readsCarriersFile(text string) {
	u.attach("Bảng tính hoặc CSV", writeText(u.t, u.t.TempDir(), "buu-dien.csv", text))
	u.press("Xem trước")
	u.checksPage("carrier-preview")
	u.press("Ghi nhận")
	u.sees("có tin mới: 1")
}

// TestASlipIsEnoughWhileTheCommuneIsOff has a man without an account hand in on paper. The province sends no SMS, and
// the commune's machine is off whenever he uses his phone.
func TestASlipIsEnoughWhileTheCommuneIsOff(t *testing.T) {
	t.Parallel()
	p := startPilot(t, provincialCentre)
	commune := p.addOnSite(dienKhanh)
	payPages := p.connectPayments()
	p.issuesReceipts(commune.data)

	officer := p.officer(person{name: "Đỗ Thị Thu", login: "thu", office: dienKhanh, roles: "admin,desk,specialist"})
	chairman := p.officer(person{name: "Phạm Minh", login: "minh", office: dienKhanh, roles: "signatory"})
	officer.entersRates("Giấy xác nhận độc thân")
	officer.entersBankAccount(chairman)
	man := p.atDevice(person{name: "Trần Văn Sáu", office: provincialCentre}, touchScreen)
	d := &pilotDossier{applicant: man.who, title: "Giấy xác nhận độc thân"}

	secret := officer.receivesAndAsks(d)
	commune.switchOff()
	man.opensWithSlip(d, secret)
	man.sees("thông tin đến")
	man.repliesWithPhoto(d, "Giấy tờ chứng minh nơi cư trú")
	man.paysOnline("15.000", payPages)
	man.awaits("/dossiers/"+d.code, "không cần nộp lại")

	commune.switchOn()
	officer.awaits("/desk/credits", "Đã thu 15.000")
	officer.awaits("/desk", "Đã bổ sung")
	officer.takesUp(d)
	officer.act("Soạn dự thảo, trình ký")
	officer.draftsMaritalStatus()
	countedUser{chairman, new(int)}.signsWithPen(d.code)

	commune.switchOff()
	man = p.atDevice(man.who, touchScreen)
	man.opensWithSlip(d, secret)
	man.sees(grantedSays, "Đã có kết quả", "thông tin đến")
	man.checksPage("result-by-slip")
	man.readsResult(d)
	p.recordsAgree(provincialCentre)
}

const secretOnSlip = `người khác\):?\s+(\w{5}-\w{5})`

// receivesOnPaper receives an application for the marital status. It returns the secret on the slip.
func (u user) receivesOnPaper(d *pilotDossier, card string, paysLater bool) string {
	u.visit("/desk/counter")
	u.fill("Quét thẻ", card+"\r")
	u.fill("Mã hoặc tên thủ tục", "1.004873\r")
	u.Await(`document.querySelector("[name=pay-means]") && !document.querySelector("[aria-busy]")`)
	if paysLater {
		u.eval(`document.querySelector(".pane-end .quiet:has([name=pay-means]) summary")?.click(), ""`) // without a rate
		u.choose("Thu sau")
	}
	u.click("Đủ giấy tờ, tiếp nhận")
	u.sees("Đã tiếp nhận")
	d.code = u.reads(u.who.office + `-\d{6}-\d{4}`)

	u.visit("/desk/slips/" + d.code)
	u.checksPage("slip-with-secret")
	return u.reads(secretOnSlip)
}

// receivesAndAsks takes no fee. It returns the secret on the slip.
func (u user) receivesAndAsks(d *pilotDossier) (secret string) {
	const card = "056060000456||Trần Văn Sáu|07051960|Nam|12 Trần Phú, Diên Khánh, Khánh Hòa|15042021"
	secret = u.receivesOnPaper(d, card, true)

	u.takesUp(d)
	u.act("Yêu cầu bổ sung")
	u.choose("Giấy tờ chứng minh nơi cư trú")
	u.fill("Lý do: Giấy tờ chứng minh nơi cư trú", "Không tra được nơi cư trú.")
	u.press("Gửi yêu cầu")
	u.sees("Đã gửi yêu cầu bổ sung")
	return secret
}

func (u user) opensWithSlip(d *pilotDossier, secret string) {
	u.visit("/open")
	u.fill("Mã hồ sơ hoặc mã nộp hồ sơ", d.code)
	u.fill("Mã bí mật trên giấy hẹn, hoặc số điện thoại", secret)
	u.checksPage("open")

	u.press("Tra cứu")
	u.sees(d.code)
}
