//go:build e2e && linux

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/node/mail"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/mock/mailbox"
	"motcua/node/testkit/mock/paymock"
	"motcua/replication/job"
)

const provincialCentre = "H32.01"

// TestFromAnSMSToTheResultWhileTheWardIsOff has a woman reply, pay and fetch her certificate on a phone. From the
// first SMS on, the ward's machine is off whenever she acts.
func TestFromAnSMSToTheResultWhileTheWardIsOff(t *testing.T) {
	t.Parallel()
	p := startPilot(t, provincialCentre)
	ward := p.addOnSite(dienKhanh)
	address := p.publishAddress(ward.portal, p.portalOf(provincialCentre))
	payPages := p.connectPayments()
	p.issuesReceipts(ward.data)
	sms := ward.connectSMS()

	officer := p.officer(person{name: "Đỗ Thị Thu", login: "thu", office: dienKhanh, roles: "admin,desk,specialist"})
	chairman := p.officer(person{name: "Phạm Minh", login: "minh", office: dienKhanh, roles: "signatory"})
	officer.entersRates("Giấy xác nhận độc thân")
	officer.entersBankAccount(chairman)
	applicant := p.citizen(person{
		name: "Lê Thị Hường", login: "huong", office: dienKhanh, identity: "056185000123", phone: "0905111222",
	})
	officer.verifiesAccount(applicant.who, chairman)
	applicant.awaits("/account", "Đã xác thực")
	d := &pilotDossier{applicant: applicant.who, title: "Giấy xác nhận độc thân"}
	applicant.appliesForMaritalStatus(d)
	officer.acceptsAndAsks(d)

	link := sms.link(t, "can bo sung", address)
	ward.switchOff()
	applicant.opensFrom(link, d)
	applicant.repliesWithPhotoAndDate(d)
	applicant.paysOnline("15.000", payPages)
	applicant.reloadUntil(address+"/vi/dossiers/"+d.code, "không cần nộp lại")
	applicant.checksPage("paid-at-centre")

	ward.switchOn()
	officer.awaits("/desk/credits", "Đã thu 15.000")
	officer.proposesAfterReply(d)
	countedUser{chairman, new(int)}.signsWithPen(d.code)

	link = sms.link(t, "da co ket qua", address)
	ward.switchOff()
	applicant.opensFrom(link, d)
	applicant.sees("Đã có kết quả")
	applicant.checksPage("result-at-centre")
	applicant.portal = address
	applicant.readsResult(d, "04/02/1985")
	p.recordsAgree(provincialCentre)
}

// An onSiteOffice has a machine of its own.
type onSiteOffice struct {
	pilot        *plainPilot
	data, portal string
	serving      []string // the command that starts it
	ready        string   // what that prints once it serves
	stop         func(os.Signal)
}

func (p *plainPilot) addOnSite(office string) *onSiteOffice {
	token := firstMatch(p.t, `motcua\S+`, p.output("office", "token", "--data", p.directoryData(), office))
	said := p.output(p.joining(office, "--address", "127.0.0.2", token)...)
	command := firstMatch(p.t, `motcua (node serve .*)`, said)

	o := &onSiteOffice{
		pilot: p, serving: []string{"setup", "serve", "--lang", "en", "--data", p.dir + "/" + office},
		data: firstMatch(p.t, `--data (\S+)`, command), portal: "https://" + firstMatch(p.t, `--https (\S+)`, command),
		ready: pilotServes,
	}
	p.onSite = map[string]string{office: o.portal}
	o.switchOn()
	return o
}

func (o *onSiteOffice) switchOn() {
	_, o.stop = o.pilot.runUntil(o.ready, o.serving...)
	o.pilot.awaitPortal(o.portal)
}

// switchOff waits until the node has had nothing to tell the centre for a moment.
func (o *onSiteOffice) switchOff() {
	const idle = 2 * time.Second
	t, since := o.pilot.t, time.Now()
	eventually(t, func() error {
		var status struct{ Jobs []job.Status }
		noError(t, json.Unmarshal([]byte(o.pilot.output("node", "status", "--json", "--data", o.data)), &status))
		if !slices.ContainsFunc(status.Jobs, func(j job.Status) bool {
			return j.Name == "copies/centre" && j.Running.IsZero() && min(time.Since(j.Last), time.Since(since)) > idle
		}) {
			return errors.New("the centre's copies are still being updated")
		}
		return nil
	})
	o.stop(os.Interrupt)
}

// publishAddress starts a front server, and returns the province's one address.
func (p *plainPilot) publishAddress(portals ...string) string {
	listen := "127.0.0.3:" + itoa(p.base)
	front := program(p.t, append([]string{"front", "--http", listen}, portals...)...)
	front.Env = append(os.Environ(), "SSL_CERT_FILE="+p.authority())
	noError(p.t, front.Start())
	p.t.Cleanup(func() {
		front.Process.Kill()
		front.Wait()
	})

	address := "http://" + listen
	p.awaitPortal(address)
	table := writeText(p.t, p.dir, "address.json", fmt.Sprintf(`{"annex": "address", "body": {"address": %q}}`, address))
	p.output("catalogue", "publish", "--data", p.directoryData(), "--yes",
		"--author", pilotAdmin, "--decision", "1/QĐ", table)
	return address
}

func serveMock(t *testing.T, h http.Handler) string {
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return server.URL
}

// connectPayments returns the addresses that browsers open at the platform.
func (p *plainPilot) connectPayments() <-chan string {
	const secret = "s3cretOfTwentyLetters"
	mock, opened := &paymock.Platform{Secret: secret}, make(chan string, 100)
	platform := serveMock(p.t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			opened <- "http://" + r.Host + r.URL.Path
		}
		mock.ServeHTTP(w, r)
	}))

	p.output("node", "payment", "--data", p.nodeData(provincialCentre), "--partner", paymock.Partner,
		"--secret", writeText(p.t, p.dir, "payment", secret),
		"--init-url", platform+paymock.InitPath, "--query-url", platform+paymock.QueryPath)
	return opened
}

func (p *plainPilot) issuesReceipts(data string) {
	p.output("node", "receipts", "--data", data, "--provider", "own", "--letters", "AA", "--used", "0",
		"--tax-code", "0000000000", "--address", "xã Diên Khánh")
}

// smsInbox has the texts that an office has sent.
type smsInbox chan string

func (o *onSiteOffice) connectSMS() smsInbox {
	inbox := make(smsInbox, 100)
	gateway := serveMock(o.pilot.t, &mailbox.Box{Take: func(m mailbox.Message) error {
		inbox <- m.Text
		return nil
	}})

	// No flag lets an SMS go out at night, when this test may run.
	tool, err := adminsocket.NewClient(o.data)
	noError(o.pilot.t, err)
	settings := mail.Settings{SMS: &mail.Gateway{URL: gateway, Night: true}}
	noError(o.pilot.t, tool.Post(o.pilot.t.Context(), "/notices", settings, nil))
	return inbox
}

// link waits for an SMS with some words. Its link must begin with an address.
func (in smsInbox) link(t *testing.T, words, address string) string {
	for {
		select {
		case text := <-in:
			if strings.Contains(text, words) {
				return firstMatch(t, address+`\S*`, text)
			}
		case <-time.After(patience):
			t.Fatalf("no SMS says %q", words)
		}
	}
}

// entersBankAccount needs the office's signatory, if it has one.
func (u user) entersBankAccount(signatories ...user) {
	u.visit("/desk/fee-account")
	u.setValue("[name=bank]", "970436")
	u.fill("Số tài khoản", "0123456789")
	u.fill("Chủ tài khoản", "UBND XA DIEN KHANH")
	u.press("Lưu tài khoản")

	for _, signatory := range signatories {
		u.sees("cần cán bộ thứ hai")
		signatory.visit("/desk/confirmations")
		signatory.press("Xác nhận việc này")
		u.press("Lưu tài khoản")
	}
}

func (u user) appliesForMaritalStatus(d *pilotDossier) {
	u.visit("/procedures/1.004873/start")
	u.press("Tiếp tục")
	u.press("Quay lại")
	u.press("Khai tất cả trên một trang")
	u.setValue(`[name="requester.residence.commune"]`, "xã Diên Khánh, Khánh Hòa")
	u.fill("Ngày, tháng, năm sinh", "03/02/1985")
	u.fill("Dân tộc", "Kinh")
	u.fill("Quốc tịch", "Việt Nam")
	for _, choice := range []string{"[value=never]", "[value=loan]"} {
		u.Click(chromium.CSS("input" + choice))
	}
	u.press("Lưu và tiếp tục")

	u.press("Tiếp tục")
	u.press("Nộp hồ sơ")
	d.submission = u.reads(`Mã nộp hồ sơ\s+(\S+)`)
}

func (u user) acceptsAndAsks(d *pilotDossier) {
	u.takesUp(d)
	u.press("Tiếp nhận và cấp mã hồ sơ")
	d.code = u.reads(u.who.office + `-\d{6}-\d{4}`)

	u.act("Yêu cầu bổ sung")
	u.choose("Giấy tờ chứng minh nơi cư trú")
	u.fill("Lý do: Giấy tờ chứng minh nơi cư trú", "Không tra được nơi cư trú.")
	u.click("Nội dung trong tờ khai")
	u.choose("Ngày, tháng, năm sinh")
	u.fill(u.eval(`document.activeElement.closest('.want').querySelector('.hide').textContent`), "Thẻ ghi ngày khác.")
	u.press("Gửi yêu cầu")
	u.sees("Đã gửi yêu cầu bổ sung")
}

// opensFrom goes from the link of an SMS to the dossier, which the centre shows.
func (u user) opensFrom(link string, d *pilotDossier) {
	u.open(link)
	u.press("Hồ sơ của tôi")
	u.reloadUntil(u.eval("location.href"), d.title)
	u.press(d.title)
	u.sees(d.code, "thông tin đến", "phải chờ cơ quan")
}

func (u user) repliesWithPhotoAndDate(d *pilotDossier) {
	u.sees("Không tra được nơi cư trú", "Thẻ ghi ngày khác")
	u.checksPage("request-at-centre")

	u.press("Bổ sung hồ sơ")
	u.press("Tờ khai")
	u.fill("Ngày, tháng, năm sinh", "04/02/1985")
	u.press("Lưu và tiếp tục")
	u.press("Giấy tờ kèm theo")
	u.photographs(d, "Giấy tờ chứng minh nơi cư trú")
	u.press("Tiếp tục")
	u.press("Gửi bổ sung")
	u.sees("Đã gửi bổ sung", "tính từ lúc ông/bà gửi")
}

func (u user) paysOnline(amount string, payPages <-chan string) {
	u.press("Thanh toán")
	u.sees(amount)
	u.click("Đến trang thanh toán")
	select {
	case page := <-payPages: // the portal's page has led there by itself
		u.Await(fmt.Sprintf("location.href == %q", page))
	case <-time.After(patience):
		u.t.Fatalf("the browser does not reach the platform; it says:\n%s", u.text())
	}
	u.sees("Không có tiền thật")
	u.press("Thanh toán")
}

func (u user) proposesAfterReply(d *pilotDossier) {
	u.awaits("/desk", "Đã bổ sung")
	u.takesUp(d)
	u.sees("04/02/1985", "Kinh")
	u.act("Soạn dự thảo, trình ký")
	u.press("Trình ký")
	u.sees("Đã trình, chờ ký")
}
