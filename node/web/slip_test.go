package web

import (
	"errors"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/casework/filing"
	"motcua/node/dossier"
	"motcua/node/integration/national/bridge"
	"motcua/node/testkit/mock/mailbox"
)

const (
	slipPhone   = "0905123456"
	needsSecret = "Số điện thoại không mở được hồ sơ này"
)

// askedAtCounter has a man without an account, who has handed in at the commune and is asked for a document. The
// district is the centre, and has its copy.
func askedAtCounter(t *testing.T, setUp func(*province)) (p *province, clerk *browser) {
	p = newProvince(t)
	p.Annexes = append(p.Annexes, directory.Annex{Name: bridge.Annex, Body: []byte(`{"bridge": "H32.568"}`)})
	p.staff("xa", commune)
	if setUp != nil {
		setUp(p)
	}

	who := dossier.Applicant{Name: "Nguyễn Văn Hải", Identity: haiNumber, Phone: slipPhone}
	n := p.nodes[commune]
	s, err := n.Reception.Receive(t.Context(), p.Accounts["xa"], counter.Visit{Procedure: funeral, Applicant: who}, "")
	must(t, err)

	clerk = n.officer(t, "xa").get("/vi/desk/dossiers/" + s.Chain.String())
	doesAct(clerk, "/ask", "title-0", "Giấy chứng tử", "other-0", "Chưa nộp").sees()
	p.Report()
	must(t, n.Portal.Copies.Update(t.Context()))
	return p, clerk
}

var printedSecret = regexp.MustCompile(`người khác\):? ([0-9A-Z]{5}-[0-9A-Z]{5})`)

// secretOnSlip is "" if the slip has none.
func secretOnSlip(clerk *browser) string {
	tab := *clerk
	if found := printedSecret.FindStringSubmatch(tab.get("/vi/desk/slips/" + firstCode).sees().text()); found != nil {
		return found[1]
	}
	return ""
}

func (b *browser) opensSlip(typed ...string) *browser {
	b.t.Helper()
	if len(typed) == 2 && typed[0] == "secret" {
		return b.get("/vi/open?code="+firstCode).isAt("/vi/track").fill("/track", "last", typed[1])
	}
	return b.post("/vi/open", append([]string{"code", firstCode}, typed...)...)
}

func (b *browser) sendsDocument() *browser {
	b.t.Helper()
	b.sees("Giấy chứng tử", "Chưa nộp").fill("/reply").link("/papers")
	b.attach(b.forms[uploadForm(b)], "chung tu.pdf", pdf)
	return b.fill("/papers", "continue", "true").fill("/submit").sees("Đã gửi")
}

func TestASlipOpensItsDossierAtAnyPortal(t *testing.T) {
	t.Parallel()
	for _, portal := range []directory.OfficeCode{commune, island} {
		p, clerk := askedAtCounter(t, nil)
		b := p.nodes[portal].browser(t)
		b.get("/vi/track").fill("/track", "code", firstCode, "last", slipPhone[6:]).sees().omits("Giấy chứng tử")
		b.fill("/open", "phone", haiPhone).says(needsSecret)
		b.opensSlip("secret", "AAAAA-AAAAA").says("Không có hồ sơ nào khớp")
		b.opensSlip("secret", "AAAAA-AAAAA", "phone", haiPhone).says(needsSecret)
		b.get("/vi/dossiers/" + firstCode).isAt("/vi/sign-in")

		b.opensSlip("secret", strings.ToLower(secretOnSlip(clerk))).sendsDocument()
		p.carry()
		clerk.get(clerk.path).sees("Giấy chứng tử.pdf")
		b.get("/vi/dossiers").sees(firstCode)
	}
}

func TestASlipOpensItsDossierAtTheCentreWhileTheOfficeIsOff(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	secret := secretOnSlip(clerk)
	p.setLine(commune, false)

	b := p.nodes[district].browser(t)
	b.opensSlip("phone", haiPhone).says(needsSecret)
	b.opensSlip("secret", "AAAAA-AAAAA").says("Không có hồ sơ nào khớp")
	b.opensSlip("secret", secret).sees("phải chờ cơ quan").sendsDocument()

	p.setLine(commune, true)
	p.carry()
	clerk.get(clerk.path).sees("Giấy chứng tử.pdf")
}

func TestTheHolderOfASlipAsksAndIsAnswered(t *testing.T) {
	t.Parallel()
	for _, portal := range []directory.OfficeCode{commune, district, island} {
		p, clerk := askedAtCounter(t, nil)
		b := p.nodes[portal].browser(t).opensSlip("secret", secretOnSlip(clerk)).link("/messages")
		thread := b.path
		b.attach(b.form("/messages"), "", nil, "text", "Bản sao có được không?").sees()
		p.carry()

		clerk.get(clerk.path).sees("Bản sao có được không?")
		clerk.attach(clerk.form("/messages"), "", nil, "text", "Bản sao là đủ.").sees()
		p.carry()
		b.get(thread).sees("Bản sao là đủ.")
	}
}

func TestAOneTimeCodeOpensAsTheSecretDoes(t *testing.T) {
	t.Parallel()
	var sent <-chan mailbox.Message
	p, clerk := askedAtCounter(t, func(p *province) {
		p.nodes[commune].sendsSMS(t)
		sent = p.nodes[district].sendsSMS(t)
	})
	p.nodes[island].browser(t).opensSlip("secret", secretOnSlip(clerk)).sees("Giấy chứng tử")
	p.setLine(commune, false)

	b := p.nodes[district].browser(t).opensSlip("phone", haiPhone).sees("Nhập mã xác nhận").omits("Giấy chứng tử")
	code := regexp.MustCompile(`\b\d{8}\b`).FindString((<-sent).Text)
	b.fill("", "code", code, "last", "0000").says("không đúng")
	b.fill("", "code", code, "last", haiNumber[8:]).sendsDocument()
}

func TestASlipOpensNothingElse(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	n := p.nodes[commune]
	who := dossier.Applicant{Name: "Nguyễn Văn Hải", Identity: haiNumber, Phone: slipPhone}
	visit := counter.Visit{Procedure: funeral, Applicant: who}
	second, err := n.Reception.Receive(t.Context(), p.Accounts["xa"], visit, "")
	must(t, err)

	secret := secretOnSlip(clerk)
	b := n.browser(t)
	b.opensSlip("code", second.Code, "secret", secret).says("Không có hồ sơ nào khớp")
	b.opensSlip("code", second.Submission.Code, "phone", haiPhone).says(needsSecret) // staff see both
	b.opensSlip("secret", secret).sees()
	b.get("/vi/dossiers/" + second.Code).isRefused(http.StatusNotFound)
	b.get("/vi/dossiers").sees(firstCode).omits(second.Code)
}

func TestASlipFilesNothingInItsOwnersName(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	b := p.nodes[commune].browser(t).opensSlip("secret", secretOnSlip(clerk))

	b.get(startFuneral).isAt("/vi/guest").holds("name", "", "identity", "", "phone", "")
	b.get("/vi/register").holds("name", "", "identity", "", "phone", "")
	b.get("/vi/").omits("Văn Hải")
}

func TestOnlyACheckedAccountTakesACountersDossier(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	secret := secretOnSlip(clerk)

	finder := p.nodes[district].unchecked(t, "finder")
	finder.opensSlip("secret", secret).sees("Giấy chứng tử")
	if account := p.nodes[commune].roots()[0].Submission.Applicant.Account; account != "" {
		t.Fatalf("an unchecked account has taken it: %s", account)
	}

	b := p.nodes[island].registered(t, "hai.nguyen")
	b.get("/vi/dossiers/" + firstCode).says("mở bằng mã bí mật trên giấy hẹn").link("/track?code=")
	b.fill("/track", "last", secret).sees("đã được đưa vào tài khoản")
	p.Report()
	b.get("/vi/dossiers").sees(firstCode).get("/vi/dossiers/" + firstCode).sendsDocument()

	p.nodes[commune].browser(t).opensSlip("secret", secret).sees("Giấy chứng tử")
}

func TestAGuestReadsTheRequestAtTheCentreWhileTheOfficeIsOff(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.Annexes = append(p.Annexes, directory.Annex{Name: bridge.Annex, Body: []byte(`{"bridge": "H32.568"}`)})
	p.staff("xa", commune)
	n := p.nodes[commune]
	guest := n.asGuest(t)
	alias := fileWhole(t, guest, "Vĩnh Hòa")
	secret := guest.secretOf(alias)

	clerk := n.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	doesAct(clerk, "/ask", "title-0", "Giấy chứng tử", "other-0", "Chưa nộp").sees()
	p.Report()
	must(t, n.Portal.Copies.Update(t.Context()))
	p.setLine(commune, false)

	b := p.nodes[district].browser(t)
	b.opensSlip("code", alias, "phone", haiPhone).says(needsSecret)
	b.opens(alias, secret).sendsDocument()

	p.setLine(commune, true)
	p.carry()
	clerk.get(clerk.path).sees("Giấy chứng tử.pdf")
}

func TestTheDossiersOfficeSendsAndChecksTheOneTimeCode(t *testing.T) {
	t.Parallel()
	var sent <-chan mailbox.Message
	p, _ := askedAtCounter(t, func(p *province) { sent = p.nodes[commune].sendsSMS(t) })
	nextCode := func() string {
		for {
			if code := regexp.MustCompile(`\b\d{8}\b`).FindString((<-sent).Text); code != "" {
				return code
			}
		}
	}

	b := p.nodes[island].browser(t).opensSlip("phone", haiPhone).sees("Nhập mã xác nhận")
	code := nextCode()
	b.fill("", "code", "00000000", "last", haiNumber[8:]).says("không đúng")
	b.fill("", "code", code, "last", "0000").says("không đúng")
	b.fill("", "code", code, "last", haiNumber[8:]).sendsDocument()

	// A portal gets a code for a dossier of its own, and shows it for another.
	ctx, guests := t.Context(), &p.nodes[island].Filing.Guests
	who := dossier.Applicant{Name: "Lê Văn Trộm", Identity: "056090000999", Phone: "0905009999"}
	visit := counter.Visit{Procedure: funeral, Applicant: who}
	own, err := p.nodes[commune].Reception.Receive(ctx, p.Accounts["xa"], visit, "")
	must(t, err)
	ticket, err := guests.SendCode(ctx, i18n.VI, string(commune), filing.Proof{Code: own.Code, Phone: who.Phone})
	must(t, err)

	others := filing.Proof{Code: firstCode, Phone: slipPhone}
	_, err = guests.OpenByCode(ctx, string(commune), others, ticket, nextCode(), haiNumber[8:])
	if !errors.Is(err, account.ErrOldCode) {
		t.Errorf("the code of another dossier: %v, want %v", err, account.ErrOldCode)
	}
}

func TestOneKeyOpensADossierFromTheMomentItIsFiled(t *testing.T) {
	t.Parallel()
	for name, visit := range map[string]func(*testing.T, *node) *browser{
		"a guest":    func(t *testing.T, n *node) *browser { return n.asGuest(t) },
		"an account": func(t *testing.T, n *node) *browser { return n.unchecked(t, "hai") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := filingProvince(t)
			filer := visit(t, p.nodes[island])
			alias := fileWhole(t, filer, "Vĩnh Hòa")
			secret := filer.secretOf(alias)
			link := filer.get("/vi/submissions/" + alias).sees(secret).first(`href="(/vi/open\?[^"]+)"`)
			p.nodes[island].browser(t).get(link).isAt("/vi/dossiers/" + alias)

			p.carry()
			clerk := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
			p.carry()
			p.Report()
			if printed := secretOnSlip(clerk); printed != secret {
				t.Errorf("the slip has %q, the confirmation had %q", printed, secret)
			}

			for _, n := range p.nodes {
				n.browser(t).get(link).sees("mai táng")
				for _, code := range []string{alias, firstCode} {
					n.browser(t).opens(code, secret).isAt("/vi/dossiers/" + code).sees("mai táng")
					n.browser(t).opens(code, "AAAAA-AAAAA").says("Không có hồ sơ nào khớp")
					n.browser(t).opens(code, haiPhone).sees(firstCode).omits("mai táng").get("/vi/dossiers/" + code).
						isAt("/vi/sign-in")
				}
			}
		})
	}
}
