package web

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/node/account"
	"motcua/node/account/signinlog"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/testkit/mock/mailbox"
	"motcua/node/testkit/officetest"
)

const (
	confirmationsPage = "/en/desk/confirmations"
	needsConfirmation = "This needs a confirmation"
)

// confirmedBy has a second officer confirm what the page asks for, and continues.
func (b *browser) confirmedBy(second *browser) *browser {
	b.t.Helper()
	b.holds("behalf-step", "second")
	second.get(confirmationsPage).fill(confirmationsPage).sees("Your colleague can continue")
	return b.enter()
}

// secondedAt is confirmedBy with a signatory who is appointed for it.
func (b *browser) secondedAt(n *node) *browser {
	b.t.Helper()
	login := strings.ToLower("ky." + string(n.code))
	n.p.staff(login, n.code)
	return b.confirmedBy(n.officer(b.t, login))
}

func (b *browser) asksForData(number, name string) *browser {
	b.t.Helper()
	b.get("/en/desk/personal").enter("identity", number, "name", name, "seen", "true")
	return b.sees(needsConfirmation)
}

func (n *node) doJob(t *testing.T, name string) {
	t.Helper()
	for _, j := range n.FeatureJobs() {
		if j.Name == name {
			must(t, j.Do(t.Context()))
			return
		}
	}
	t.Fatalf("no job %s", name)
}

func onlyMessage(t *testing.T, sent <-chan mailbox.Message, to, words string) string {
	t.Helper()
	if len(sent) != 1 {
		t.Fatalf("messages = %d, want 1", len(sent))
	}
	m := <-sent
	if m.To != to || !strings.Contains(m.Text, words) {
		t.Fatalf("%s gets %q, want %s to get %q", m.To, m.Text, to, words)
	}
	return m.Text
}

func TestBehalfASecondOfficerConfirmsOfflineAndThePersonIsTold(t *testing.T) {
	t.Parallel()
	p := family(t)
	p.staff("vinh", commune)
	n := p.nodes[commune]
	sent := n.sendsSMS(t)
	sau, clerk, head := n.portalOf(t, "sau"), n.officer(t, "xa"), n.officer(t, "vinh")
	sau.get("/en/account/history").sees().lacks("Cán bộ xa")
	p.setLine(commune, false)

	clerk.asksForData(sauNumber, sauName).sees("Cán bộ vinh").enter().says("No second officer has confirmed")
	head.get(confirmationsPage).sees(sauName, "Cán bộ xa")
	confirmation := *head.last()
	clerk.at(n).post(confirmationsPage, "request", confirmation.values.Get("request")).says("does not wait for your")
	head.enter()
	clerk.at(n).asksForData(lanNumber, lanName)
	clerk.enter().isAt("/en/desk/personal/")
	clerk.asksForData(sauNumber, sauName) // a confirmation serves once
	p.setLine(commune, true)

	for range 2 {
		n.doJob(t, "behalf/tell")
	}
	onlyMessage(t, sent, "84905123456", "Can bo xa")
	const by = "Cán bộ xa, confirmed by Cán bộ vinh"
	sau.get("/en/account/history").sees("Viewing and downloading personal data", by)
	sau.get("/en/account/data").sees(by)
	n.portalOf(t, "lan").get("/en/account/history").sees().lacks(by)
	p.later(31 * time.Minute)
	n.officer(t, "vinh").get(confirmationsPage).sees("Nothing waits")
}

func TestBehalfACodeGoesOnlyToAProvedAccount(t *testing.T) {
	t.Parallel()
	p := family(t)
	n := p.nodes[commune]
	sent := n.sendsSMS(t)
	for _, login := range []string{"hai", "sau"} {
		a := p.Accounts[login]
		a.Proofs.Phone = true
		p.putAccount(a)
		n.portalOf(t, login)
	}
	clerk := n.officer(t, "xa")
	clerk.asksForData(haiNumber, "Nguyễn Văn Hải").lacks("Send a code")
	clerk.enter("behalf-step", "send").says("cannot send a code")
	clerk.asksForData(sauNumber, sauName).sees("Send a code", "Nobody here can confirm").enter("behalf-step", "send")
	code := regexp.MustCompile(`\d{8}`).FindString(onlyMessage(t, sent, "84905123456", "du lieu ca nhan"))
	clerk.at(n).asksForData(lanNumber, lanName).enter("behalf-step", "code", "behalf-code", code).says(needsConfirmation)
	clerk.fill("/personal", "behalf-code", "1").says("The code is not right")
	clerk.fill("/personal", "behalf-code", code).isAt("/en/desk/personal/")
	n.portalOf(t, "sau").get("/en/account/history").sees("Cán bộ xa, with the owner’s code")
}

func TestBehalfAnAdminCannotBeTheirOwnSecondOfficer(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.admin("admin", commune) // also a signatory
	p.staff("head", commune)
	for _, login := range []string{"made1", "made2"} {
		p.staff(login, commune)
		a := p.Accounts[login]
		a.Grants = a.Grants[:2] // those that an admin gives
		p.putAccount(a)
	}
	n := p.nodes[commune]
	admin, head := n.officer(t, "admin"), n.officer(t, "head")
	admin.get("/en/desk/staff/id-head/reset").fill("/reset").sees(needsConfirmation)
	n.officer(t, "made1").asksForData(sauNumber, sauName)
	for _, login := range []string{"admin", "made1", "made2"} {
		n.officer(t, login).get(confirmationsPage).sees("Nothing waits")
	}
	head.get(confirmationsPage).sees("Cán bộ admin", "Cán bộ made1")
	if len(p.full.ResetCodes) != 0 {
		t.Error("a reset code was issued")
	}
}

func TestBehalfNoClerkTurnsAPensionToHerAccount(t *testing.T) {
	t.Parallel()
	p := provinceOf(t, allOffices(), commune)
	p.full.Procedures = procedures2025()
	p.staff("xa", commune)
	n := p.nodes[commune]
	sent := n.sendsSMS(t)
	xa := n.officer(t, "xa").get("/en/desk/offers/residents")
	list := strings.NewReplacer("Địa chỉ\n", "Địa chỉ;Điện thoại\n", "\"\n", "\";0905000102\n").Replace(residents)
	xa.bringList("a.csv", []byte(list))
	xa.get("/en/desk/offers?all=1").fill("/offers?view=due", "way", "letter")
	_, all, err := n.Outreach.Items(t.Context(), p.Accounts["xa"])
	must(t, err)
	yes := []string{
		"_do", "yes", "_phone", "0911222333", "collected_by", "self", "declaration", "true", "payout.way", "account",
		"payout.holder", "NGUOI KHAC", "payout.number", "123456789", "payout.bank", "Vietcombank",
	}
	at := "/offer/" + all[1].Offer.Code
	phone := n.browser(t).get("/en"+at).fill(at, "_last", "0102").fill(at, yes...).says("The code alone")
	phone.fill(at, "_do", "yes", "payout.way", "cash").isAt("/en/submissions/")
	n.doJob(t, "behalf/tell")
	onlyMessage(t, sent, "84905000102", "Can bo xa")
	code := strings.TrimPrefix(phone.path, "/en/submissions/")
	filed := dossier.State{Submission: officetest.MustOf(n.Ledger.LoadUndecided("test", code)).Submission}
	found := n.Warnings.About(t.Context(), warning.Subject{Dossier: &filed, Plan: new(dossier.Plan)})
	if named := warning.New("offer_code", "Cán bộ xa"); len(warning.List{named}.Except(found.IDs())) > 0 {
		t.Errorf("warnings = %v, want %v", found, named)
	}
	xa.get("/en/desk/submissions/"+code).fill("/accept").sees(needsConfirmation, code)
	_, err = n.Ledger.LoadUndecided("test", code)
	must(t, err)
	xa.secondedAt(n).isAt("/en/desk/dossiers/").lacks(needsConfirmation)

	xa.get("/en/desk/offers/"+all[0].ID).enter(yes...).sees(needsConfirmation, "123456789")
	xa.secondedAt(n).sees("The dossier of the offer is accepted")
	xa.link("/rectify").enter("form-payout.number", "987654321", "reason", "Đổi").sees(needsConfirmation, "987654321")
	xa.secondedAt(n).sees("987654321").lacks(needsConfirmation)
}

func TestSignInsHaveALog(t *testing.T) {
	t.Parallel()
	p := family(t)
	p.admin("admin", commune)
	n := p.nodes[commune]
	const own, ofClerk = "/en/account/sign-in-log", "/en/desk/staff/id-xa/sign-in-log"
	sau, clerk := n.portalOf(t, "sau"), n.officer(t, "xa")
	sau.get(own).sees("Succeeded: password", "127.0.0.1").lacks("Failed")
	n.browser(t).get("/en/sign-in").fill("/sign-in", "login", sauNumber, "password", "wrong")
	sau.get(own).sees("Failed: password")

	n.enrol(clerk)
	b := n.browser(t).get("/en/desk").fill("/desk/sign-in", "login", "xa", "password", password)
	b.fill("/confirm", "code", "1")
	admin := n.officer(t, "admin").get(ofClerk).sees("Failed: second factor")
	admin.get("/en/desk/staff/id-sau/sign-in-log").isRefused(http.StatusNotFound)
	clerk.get("/en/desk/staff/id-admin/sign-in-log").isRefused(http.StatusForbidden)

	log := signinlog.Log{Office: n.Env}
	for range signinlog.Most + 5 {
		log.Failed(t.Context(), signinlog.Password, account.Origin{}, "id-sau")
	}
	for _, want := range []int{signinlog.Most + 1, 0} {
		p.later((signinlog.Days - 1) * 24 * time.Hour)
		n.doJob(t, "signinlog/sweep")
		if got := len(officetest.MustOf(log.Of("id-sau"))); got != want {
			t.Errorf("entries = %d, want %d", got, want)
		}
	}
}

func TestBehalfALoneSignatoryWaitsADayAfterAnUnexplainedPassword(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	n.officer(t, "xa")
	n.doJob(t, "behalf/staff")
	change := func() {
		p.later(time.Minute)
		a := p.Accounts["xa"]
		a.Since = p.clock().Unix()
		a.Version++
		p.putAccount(a)
		n.Accounts.RefreshStaff(t.Context())
		p.later(time.Minute)
	}
	change()
	n.officer(t, "xa").lacks("24 giờ") // the history shows no reset
	change()
	p.setLine(commune, false)
	signIn := func() *browser {
		return n.browser(t).get("/en/desk").fill("/desk/sign-in", "login", "xa", "password", password)
	}
	signIn().sees("works again 24 hours after")
	p.later(24 * time.Hour)
	signIn().get(confirmationsPage).sees("Nothing waits")
}
