package web

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"path"
	"regexp"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/mailbox"
	"motcua/node/web/middleware"
)

// isShutOut checks that a browser has lost the first dossier: its page and its line in the list.
func (b *browser) isShutOut() {
	b.t.Helper()
	b.get("/vi/dossiers/" + firstCode).says("Không tìm thấy hồ sơ này").isRefused(http.StatusNotFound)
	b.get("/vi/dossiers").sees().omits(firstCode)
}

// storeChangeOfPerson gives the first dossier to somebody else, by a correction as release 0.7 has stored it.
func (p *province) storeChangeOfPerson() {
	ctx, n := p.t.Context(), p.nodes[commune]
	change := func(b *ledger.Batch, by dossier.Act) error {
		in := dossier.Rectified{Was: b.State.Details(), Now: b.State.Details(), Reason: "Nhầm thẻ"}
		in.Now.Applicant = dossier.Applicant{Name: "Đỗ Thị Khác", Identity: "056191000777", Phone: "0905000777"}
		e, err := dossier.Rectify(b.State, by, in)
		if err != nil {
			return err
		}
		return n.Corrections.Acts.Add(ctx, b, e)
	}
	must(p.t, n.Corrections.Acts.Do(ctx, p.Accounts["xa"], action.Rectified, n.roots()[0].Chain, "", change))
}

func TestAVoidSlipOpensNothing(t *testing.T) {
	t.Parallel()
	for name, makeVoid := range map[string]func(*province, *browser){
		"another slip": func(_ *province, clerk *browser) {
			clerk.link("/new_slip").fill("/new_slip", "reason", "Mất giấy").sees("Giấy hẹn cũ đã hủy", "cấp lại lần 1")
		},
		"another applicant, under 0.7": func(p *province, clerk *browser) {
			p.storeChangeOfPerson()
			clerk.get("/vi/desk/slips/" + firstCode).sees("Đỗ Thị Khác")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p, clerk := askedAtCounter(t, nil)
			old := secretOnSlip(clerk)
			var visits []*browser
			for _, n := range p.nodes {
				visits = append(visits, n.browser(t).opensSlip("secret", old).sees("Giấy chứng tử"))
			}

			makeVoid(p, clerk.get(clerk.path))
			p.Report()
			must(t, p.nodes[commune].Portal.Copies.Update(t.Context()))
			secret := secretOnSlip(clerk)
			if secret == "" || secret == old {
				t.Fatalf("the secret is %q, and was %q", secret, old)
			}
			clerk.get("/vi/desk/slips/" + firstCode + "?n=1").sees().omits(secret)

			for _, b := range visits {
				b.isShutOut()
				b.get("/vi/dossiers/" + firstCode + "/sheets/receipt").isRefused(http.StatusNotFound)
				b.opensSlip("secret", old).says("Chỉ giấy hẹn cấp sau cùng")
				b.opensSlip("secret", secret).sees("Giấy chứng tử")
			}

			p.setLine(commune, false)
			b := p.nodes[district].browser(t)
			b.opensSlip("secret", old).says("Không có hồ sơ nào khớp")
			b.opensSlip("secret", secret).sendsDocument()
			p.setLine(commune, true)
			p.carry()
			p.nodes[commune].browser(t).opensSlip("secret", secret).sees("Giấy chứng tử.pdf")
		})
	}
}

func TestTheDeskAndTheCheckSayThatASlipIsVoid(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	const genuine = "Đúng do cơ quan cấp"
	n, at := p.nodes[commune], clerk.path
	returnPage := "/vi/desk/return?dossier=" + path.Base(at)
	scan := func() string {
		slip, err := n.Press.Sheet(t.Context(), p.Accounts["xa"], n.roots()[0].Chain, letter.Which{Kind: letter.Receipt})
		must(t, err)
		return slip.QR
	}
	check := func(at *node, scanned string) *browser {
		b := at.browser(t).get("/vi/verify/sheet")
		return b.attach(b.form("/sheet"), "", nil, "text", scanned).sees()
	}

	first := scan()
	check(n, first).sees(genuine).omits("đã bị hủy")
	clerk.get(returnPage).sees(firstCode).omits("đã bị hủy")

	clerk.get(at).link("/new_slip").fill("/new_slip", "reason", "Mất giấy").sees() // in the same minute
	notice := "Giấy hẹn cấp trước " + i18n.VI.Time(n.Now()) + " đã bị hủy."

	clerk.get(returnPage).sees(notice, "kiểm tra giấy tờ tùy thân")
	for _, portal := range p.nodes {
		check(portal, first).sees("Giấy hẹn đã bị hủy", notice).omits(genuine)
		check(portal, scan()).sees(genuine).omits("đã bị hủy")
	}
	p.setLine(commune, false)
	check(p.nodes[island], first).sees("chưa rõ giấy này có bị thay")
	p.setLine(commune, true)

	owner := n.browser(t).opensSlip("secret", secretOnSlip(clerk))
	if void := owner.linksWith("n=1"); slices.ContainsFunc(void, regexp.MustCompile(`/receipt`).MatchString) {
		t.Errorf("the void slip is offered: %v", void)
	}
	owner.link("/sheets/receipt")
}

func TestAStoredChangeOfPersonHidesTheWrongOne(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	at := clerk.path
	for _, n := range p.nodes {
		n.browser(t).opensSlip("secret", secretOnSlip(clerk)).sees("Văn Hải")
	}
	clerk.get(at).link("/rectify").enter("email", "hai@example.vn", "reason", "Thêm thư").sees()
	p.later(time.Minute)
	p.storeChangeOfPerson()

	clerk.get("/vi/desk/slips/" + firstCode).sees("Đỗ Thị Khác").omits(haiNumber).omits("Hải")
	clerk.get(at).sees(haiNumber)
	for _, portal := range []directory.OfficeCode{commune, island} {
		b := p.nodes[portal].browser(t).opensSlip("secret", secretOnSlip(clerk)).sees("Nhầm thẻ")
		b.omits(haiNumber).omits("Văn Hải").omits(slipPhone).omits("hai@example.vn")
		if links := b.linksWith("/sheets/receipt"); len(links) > 0 {
			t.Errorf("the first slip is offered: %v", links)
		}
		b.omits("/evidence")
		for _, file := range []string{"/sheets/receipt?n=1", "/evidence", "/evidence/whole"} {
			b.get("/vi/dossiers/" + firstCode + file).isRefused(http.StatusNotFound)
		}
	}
}

func TestAStoredChangeOfPersonHidesTheWrongOnesMessages(t *testing.T) {
	t.Parallel()
	const question, answer = "Chuyện riêng của tôi", "Trả lời riêng"
	const mine = "/vi/dossiers/" + firstCode
	p, clerk := askedAtCounter(t, nil)
	at := clerk.path
	for _, n := range p.nodes {
		b := n.browser(t).opensSlip("secret", secretOnSlip(clerk)).get(mine + "/messages")
		b.attach(b.form("/messages"), "", nil, "text", question).sees(question)
		p.carry()
	}
	clerk.attach(clerk.get(at+"/messages").form("/messages"), "", nil, "text", answer).sees(answer)
	p.carry()

	p.later(time.Minute)
	p.storeChangeOfPerson()
	p.carry()
	p.Report()
	must(t, p.nodes[commune].Portal.Copies.Update(t.Context()))

	clerk.get(at+"/messages").sees(question, answer)

	secret := secretOnSlip(clerk)
	readsNothing := func(portal directory.OfficeCode) *browser {
		b := p.nodes[portal].browser(t).opensSlip("secret", secret).sees(firstCode).omits(answer)
		b.get("/vi/dossiers").sees().omits("Cơ quan đã nhắn tin")
		return b.get(mine + "/messages").sees().omits(question).omits(answer)
	}
	readsNothing(island)
	own := readsNothing(commune)
	p.setLine(commune, false)
	readsNothing(district)

	own.attach(own.form("/messages"), "", nil, "text", "Câu hỏi của tôi").sees("Câu hỏi của tôi").omits(question)
}

func TestAnotherSlipEndsADeliveryThatTheFinderHasChosen(t *testing.T) {
	t.Parallel()
	const address = "99 Đường Kẻ Nhặt"
	p := newProvince(t)
	clerk := receivedAt(t, p, commune, funeral)
	finder := p.nodes[commune].browser(t).opensSlip("secret", secretOnSlip(clerk))
	finder.link("/delivery").fill("/delivery", "method", "post", "address", address).sees(address)
	clerk.get(clerk.path).sees(address)

	clerk.link("/new_slip").fill("/new_slip", "reason", "Mất giấy").sees()
	if got := dossier.DeliveryOf(p.nodes[commune].roots()[0]); got.Method != dossier.AtDesk {
		t.Errorf("delivery = %+v, want the desk", got)
	}
	clerk.get("/vi/desk/slips/" + firstCode).sees().omits(address)
}

func TestAnotherSlipEndsTheClaimOfAnUncheckedAccount(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	n := p.nodes[commune]
	guest := n.asGuest(t)
	alias := fileWhole(t, guest, "Vĩnh Hòa")
	secret := guest.secretOf(alias)
	clerk := n.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	finder := n.unchecked(t, "finder").opens(alias, secret).sees("đã được đưa vào tài khoản")

	clerk.get("/vi/desk/dossiers/" + n.roots()[0].Chain.String())
	clerk.link("/new_slip").fill("/new_slip", "reason", "Mất biên nhận").sees()

	finder.isShutOut()
	n.browser(t).opensSlip("secret", secretOnSlip(clerk)).sees("mai táng")
}

func TestACorrectedNameKeepsTheSlip(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	secret := secretOnSlip(clerk)
	clerk.link("/rectify").enter("name", "Nguyễn Văn Hai", "phone", "0905000111", "reason", "Theo thẻ").sees()
	clerk.link("/rectify").enter("identity", "056185000132", "reason", "Đảo hai số").sees()
	p.nodes[commune].browser(t).opensSlip("secret", secret).sees("Nguyễn Văn Hai")
}

func TestAnotherSlipEndsTheCodeOfAGuest(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	guest := p.nodes[island].asGuest(t)
	alias := fileWhole(t, guest, "Vĩnh Hòa")
	secret := guest.secretOf(alias)
	p.carry()
	clerk := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	p.carry()
	finder := p.nodes[commune].browser(t).opens(alias, secret).sees(firstCode)

	clerk.get("/vi/desk/dossiers/" + p.nodes[commune].roots()[0].Chain.String())
	clerk.link("/new_slip").fill("/new_slip", "reason", "Mất biên nhận").sees()
	p.carry()
	p.Report()

	guest.isShutOut()
	finder.isShutOut()
	for _, n := range p.nodes {
		n.browser(t).opens(alias, secret).says("Chỉ giấy hẹn cấp sau cùng")
		b := n.browser(t).opensSlip("secret", secretOnSlip(clerk)).sees(firstCode, "Nguyễn Văn Hải")
		b.get("/vi/dossiers").sees(firstCode)
	}
}

// atAddresses returns browsers that reach a node from an address each.
func atAddresses(t *testing.T, p *province, office directory.OfficeCode) func(int) *browser {
	h, err := p.pagesOf(p.nodes[office])
	must(t, err)
	srv := httptest.NewServer(middleware.BehindProxy(h, slog.Default()))
	t.Cleanup(srv.Close)

	return func(i int) *browser {
		jar, _ := cookiejar.New(nil)
		way := &plainProxy{from: fmt.Sprint("203.0.113.", i)}
		return &browser{t: t, base: srv.URL, client: &http.Client{Transport: way, Jar: jar}}
	}
}

// plainProxy adds where each request comes from.
type plainProxy struct{ from string }

func (p *plainProxy) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("X-Forwarded-For", p.from)
	return http.DefaultTransport.RoundTrip(r)
}

func TestWrongTriesSlowOnlyWhoMakesThem(t *testing.T) {
	t.Parallel()
	for portal, strangers := range map[directory.OfficeCode]int{commune: 12, island: 3} {
		p, clerk := askedAtCounter(t, nil)
		from := atAddresses(t, p, portal)
		for i := range 3 * strangers {
			wrong := [][]string{{"/vi/track", "last", "0000"}, {"/vi/open", "phone", "0905000000"},
				{"/vi/track", "last", "AAAAA-AAAAA"}}[i%3]
			for range 5 {
				from(i).post(wrong[0], "code", firstCode, wrong[1], wrong[2]).says("Không có hồ sơ nào khớp")
			}
			from(i).post(wrong[0], "code", firstCode, wrong[1], wrong[2]).says("Quá nhiều lần thử")
		}

		owner := from(200)
		owner.get("/vi/track").fill("/track", "code", firstCode, "last", slipPhone[6:]).sees(firstCode)
		owner.fill("/open", "phone", slipPhone).says(needsSecret)
		owner.opensSlip("secret", secretOnSlip(clerk)).sees("Giấy chứng tử")
	}
}

func TestAStrangerCannotUseUpTheOneTimeCodes(t *testing.T) {
	t.Parallel()
	var sent <-chan mailbox.Message
	p, _ := askedAtCounter(t, func(p *province) { sent = p.nodes[commune].sendsSMS(t) })
	for range 8 {
		p.nodes[commune].browser(t).opensSlip("phone", slipPhone).sees("Nhập mã xác nhận")
	}

	var codes []string
	for len(sent) > 0 {
		codes = append(codes, regexp.MustCompile(`\b\d{8}\b`).FindAllString((<-sent).Text, 1)...)
	}
	if len(codes) != 4 {
		t.Fatalf("%d codes were sent, want 4", len(codes))
	}

	p.later(30 * time.Second)
	owner := p.nodes[island].browser(t).opensSlip("phone", slipPhone).sees("mã nhận được gần nhất")
	stranger := p.nodes[commune].browser(t).opensSlip("phone", slipPhone)
	owner.fill("", "code", codes[3], "last", haiNumber[8:]).sees("Giấy chứng tử")
	stranger.fill("", "code", codes[3], "last", haiNumber[8:]).says("hết hạn")
}

func TestOneBoxLeadsToADossier(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	b := p.nodes[island].browser(t)
	b.get("/vi/track?code=" + firstCode).omits("Chờ bổ sung")

	b.fill("/track", "last", slipPhone[6:]).sees(firstCode).omits("mai táng").omits("Nguyễn")
	b.fill("/open", "phone", secretOnSlip(clerk)).sees("mai táng", "Nguyễn Văn Hải")
	b.get("/vi/track?code=" + firstCode).isAt("/vi/dossiers/" + firstCode)
}

func TestTheHolderOfASlipWithoutATelephoneCanSignOut(t *testing.T) {
	t.Parallel()
	p, clerk := askedAtCounter(t, nil)
	clerk.link("/rectify").enter("phone", "", "reason", "Không có điện thoại").sees()

	b := p.nodes[commune].browser(t).opensSlip("secret", secretOnSlip(clerk)).sees("Giấy chứng tử")
	b.fill("/sign-out").get("/vi/dossiers/" + firstCode).isAt("/vi/sign-in")
}
