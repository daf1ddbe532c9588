//go:build e2e && linux

package main

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"
)

const industryAndTrade = "H32.09"

// TestAForeignFirmGetsAListedLicence files, in English and without an account, a procedure of which the catalogue has
// only the name. No editor takes part.
func TestAForeignFirmGetsAListedLicence(t *testing.T) {
	t.Parallel()
	p := startPilot(t, provincialCentre, industryAndTrade)
	payPages := p.connectPayments()
	p.issuesReceipts(p.nodeData(provincialCentre))

	clerk := p.officer(person{name: "Đỗ Thị Thu", login: "thu", office: provincialCentre, roles: "admin,desk"})
	appraiser := p.officer(person{name: "Vũ Anh Khoa", login: "khoa", office: industryAndTrade, roles: "specialist"})
	director := p.officer(person{name: "Phạm Minh", login: "minh", office: industryAndTrade, roles: "signatory"})
	clerk.entersBankAccount()
	firm := p.atDevice(person{
		name: "Anna Berg", office: provincialCentre, identity: "C01X00T47", phone: "+4915112345678",
	}, touchScreen)
	d := &pilotDossier{applicant: firm.who, title: "Văn phòng đại diện", about: "Berg Marine GmbH"}

	licence := firm.findsTheLicence()
	firm.filesWhatItHas(d)
	clerk.asksForTheAccounts(d)
	firm.sendsTheAccounts(d)
	clerk.entersTermsAndAccepts(d)
	firm.paysInEnglish(d, payPages)
	clerk.awaits("/desk/credits", "Đã thu 3.000.000")

	appraiser.takesUp(d)
	appraiser.act("Soạn dự thảo, trình ký")
	appraiser.setValue("[name=content]", "Cho phép Berg Marine GmbH lập văn phòng đại diện.")
	appraiser.press("Trình ký")
	director.approvesWithoutToken(d)
	director.signsByHand(d)
	clerk.confirmsArrival(d)

	firm.reloadUntil(firm.portal+"/en/dossiers/"+d.code, "Result ready")
	firm.checksPage("granted")
	firm.readsResult(d, "Giấy phép")

	firm.open(licence)
	firm.sees("7 working days", "3,000,000", "Báo cáo tài chính", "entered them on")
	firm.checksPage("entered")
	p.recordsAgree(provincialCentre, industryAndTrade)
}

// findsTheLicence returns the address of its page.
func (u user) findsTheLicence() string {
	u.open(u.portal + "/en/search?q=representative+office")
	u.open(u.eval(`document.querySelector('main a[href$="/2.000063"]').href`))
	u.sees("The office will tell you what is missing", "The office tells you on accepting")
	u.checksPage("listed")
	return u.eval("location.href")
}

func (u user) filesWhatItHas(d *pilotDossier) {
	u.press("File now")
	u.press("without an account")
	u.fill("Full name", u.who.name)
	u.setValue("[name=identity]", u.who.identity)
	u.setValue("[name=country]", "DEU")
	u.setValue("[name=phone]", u.who.phone)
	u.press("Continue")

	u.press("Continue")
	u.checksPage("form")
	u.fill("What you ask for", "A representative office of "+d.about)
	u.press("Save and continue")

	u.uploads("Documents at hand")
	u.checksPage("at-hand")
	u.press("Continue")
	u.sees("It names the time limit and any fee on accepting")
	u.checksPage("check")

	u.press("Send")
	d.submission = u.reads(`Submission code\s+(\S+)`)
}

func (u user) uploads(document string) {
	photo := writePhoto(u.t)
	u.attach("Choose a file – "+document, photo)
	u.press("See or remove – " + document)
	u.sees(filepath.Base(photo))
}

func (u user) asksForTheAccounts(d *pilotDossier) {
	u.takesUp(d)
	u.sees("chỉ cần ghi một lần")
	u.checksPage("without-terms")

	u.act("Yêu cầu bổ sung")
	u.setValue("[name=title-0]", "Audited accounts")
	u.setValue("[name=other-0]", "They are missing.")
	u.press("Gửi yêu cầu")
	u.sees("Đã gửi yêu cầu bổ sung")
}

func (u user) sendsTheAccounts(d *pilotDossier) {
	u.reloadUntil(u.portal+"/en/dossiers/"+d.submission, "Audited accounts")
	u.checksPage("request")
	u.press("Send what is needed")
	u.press("Documents")
	u.uploads("Audited accounts")
	u.press("Continue")
	u.press("Send")
}

// entersTermsAndAccepts types made-up terms.
func (u user) entersTermsAndAccepts(d *pilotDossier) {
	u.takesUp(d)
	u.press("Ghi giấy tờ, thời hạn, phí")
	for name, value := range map[string]string{
		"decision": "12/QĐ-UBND", "result": "Giấy phép", "limit": "7", "amount": "3.000.000",
		"document-0": "Đơn đề nghị", "document-0-originals": "1",
		"document-1": "Báo cáo tài chính", "document-1-copies": "1",
	} {
		u.setValue("[name="+name+"]", value)
	}
	u.choose("Ngày làm việc")
	u.choose("Một mức cố định")
	u.press("Lưu")

	u.sees(d.submission, "7 ngày làm việc", "hạn trả là")
	u.checksPage("with-terms")
	u.press("Tiếp nhận và cấp mã hồ sơ")
	d.code = u.reads(u.who.office + `-\d{6}-\d{4}`)
}

func (u user) paysInEnglish(d *pilotDossier, payPages <-chan string) {
	u.reloadUntil(u.portal+"/en/dossiers/"+d.submission, "3,000,000")
	u.checksPage("to-pay")
	u.press("Pay")
	u.click("Go to the payment page")
	select {
	case page := <-payPages:
		u.Await(fmt.Sprintf("location.href == %q", page))
	case <-time.After(patience):
		u.t.Fatalf("the browser does not reach the platform; it says:\n%s", u.text())
	}
	u.press("Thanh toán")
}
