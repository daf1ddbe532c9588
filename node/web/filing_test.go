package web

import (
	"bytes"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/casework/filing"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

const (
	startFuneral = "/vi/procedures/" + funeral + "/start"
	haiPhone     = "0905 123 456"
)

var submissionCode = regexp.MustCompile(`[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}`)

const communePhone = "0258 000 0001"

// filingProvince has nodes that know of each other, and the officer "xa" in the commune.
func filingProvince(t *testing.T) *province {
	p := newProvince(t)
	p.staff("xa", commune)
	p.full.Offices = slices.Clone(p.full.Offices)
	i := slices.IndexFunc(p.full.Offices, func(o directory.Office) bool { return o.Code == commune })
	p.full.Offices[i].Phone = communePhone

	for _, n := range p.nodes {
		n.Filing.Pointers.Offices = func() []replication.Name {
			return []replication.Name{p.nodes[commune].Self(), p.nodes[district].Self(), p.nodes[island].Self()}
		}
	}
	return p
}

// asGuest is somebody who has said who they are, and has no account.
func (n *node) asGuest(t *testing.T) *browser {
	b := n.browser(t).get(startFuneral).link("/guest")
	return b.fill("/guest", "name", "Nguyễn Văn Hải", "identity", haiNumber, "phone", haiPhone).sees("Chọn cơ quan")
}

// drafts writes a whole draft for the commune, and returns its address and code.
func (b *browser) drafts() (at, code string) {
	b.t.Helper()
	at = b.get(startFuneral).fill("/start", "office", string(commune)).path
	b.link("/form").fill("/form", "deceased_name", "Nguyễn Thị Tư", "deceased_on", "01/11/2026",
		"deceased_group", "monthly", "relation", "child", "declaration", "true").addsPaper("chứng tử.pdf")
	return at, submissionCode.FindString(b.get(at).link("/carry").sees().text())
}

func (b *browser) addsPaper(name string) *browser {
	b.t.Helper()
	f := b.form("/papers")
	f.file = "file-death_record"
	return b.attach(f, name, pdf).sees(name)
}

// opens fills the one form that leads to a draft or dossier.
func (b *browser) opens(code, secretOrPhone string) *browser {
	b.t.Helper()
	return b.get("/vi/track").fill("/track", "code", code, "last", secretOrPhone)
}

// hasThePaper fails unless the first file of the page is the one that was uploaded.
func (b *browser) hasThePaper() *browser {
	b.t.Helper()
	if tab := *b; tab.link("/files/").body != string(pdf) {
		b.t.Fatalf("%s is not the paper: %d", tab.path, tab.status)
	}
	return b
}

func TestFilingWithoutAnAccount(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	at, code := p.nodes[district].asGuest(t).drafts()
	must(t, p.nodes[district].Filing.Pointers.Announce(t.Context()))
	hai := p.nodes[island].browser(t).opens(strings.ToLower(code), "+84 905.123.456").sees(code)
	hai.get(at+"/check").hasThePaper().fill("/submit").sees(code, communePhone)
	secret := hai.secretOf(code)
	if !strings.HasPrefix(hai.link("receipt.pdf").body, "%PDF") {
		t.Errorf("the receipt is no PDF: %d", hai.status)
	}
	p.carry()
	p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + code).fill("/accept")
	p.carry()
	if other := p.nodes[island].asGuest(t).get("/vi/dossiers/" + code); other.status != http.StatusNotFound {
		t.Errorf("the same details open the dossier: %d", other.status)
	}
	third := p.nodes[district].browser(t)
	third.opens(code, "AAAAA-AAAAA").says("Không có hồ sơ nào khớp")
	third.opens(code, haiPhone).sees("Không có mã bí mật?").omits("Nguyễn Thị Tư")
	third.opens(firstCode, secret).sees(firstCode, "Nguyễn Thị Tư", communePhone).hasThePaper()
	if tab := *third; !strings.HasPrefix(tab.link("/sheets/").body, "%PDF") {
		t.Errorf("the official receipt is no PDF: %d", tab.status)
	}
	if ics := third.link(".ics").body; !strings.Contains(ics, "\r\nDTSTART:20261202T020000Z\r\n") {
		t.Errorf("the calendar has not the due date:\n%s", ics)
	}
	third.get("/vi/").fill("/sign-out").get("/vi/dossiers/" + code).omits("Nguyễn")

	third.get("/vi/track").fill("/track", "code", firstCode, "last", "3456").sees(communePhone).omits(code)
	third.fill("/track", "calendar", "true").says("DTSTART:20261202T020000Z")

	hai = p.nodes[commune].browser(t).opens(code, secret)
	hai.get("/vi/dossiers").link("/register").registersAsHai()
	hai.sees("đã được đưa vào tài khoản", firstCode)
	p.carry()
	hai.at(p.nodes[district]).get("/vi/dossiers").link("/dossiers/H32").hasThePaper()
	for _, n := range p.nodes {
		n.browser(t).opens(code, secret).hasThePaper()
	}
}

func TestFilingBoundsTheTriesOfAPhoneNumber(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	_, code := n.asGuest(t).drafts()
	b := n.browser(t)
	for i := range 5 {
		b.opens(code, fmt.Sprint("090512340", i)).says("Không có hồ sơ nào khớp")
	}
	b.opens(code, haiPhone).says("Quá nhiều lần thử")
}

func TestFilingGoesOnAtAnotherOffice(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	home := p.nodes[island].registered(t, "hai.nguyen")
	at, code := home.drafts()
	saved := []byte(home.link(at + "/file").body)
	must(t, p.nodes[island].Filing.Pointers.Announce(t.Context()))
	p.nodes[district].browser(t).opens(code, haiPhone).says("nằm trong tài khoản").omits("Nguyễn Thị Tư")
	away := home.at(p.nodes[district]).get("/vi/dossiers").sees("Bản nháp lưu ở cơ quan khác")
	bring := away.form("/bring")
	away.send(bring, "", nil).send(bring, "", nil).link("/carry").sees(code)
	away.get(at + "/check").sees("Nguyễn Thị Tư").hasThePaper()
	home.get(at).sees("đã được làm tiếp ở cơ quan khác")
	p.setLine(island, false)
	away.get("/vi/dossiers").sees("Chưa liên lạc được")

	home.link("/open/file")
	changed := bytes.Replace(saved, []byte("một cửa"), []byte("hai cửa.."), 1)
	for _, bad := range [][]byte{pdf, saved[:len(saved)/2], changed} {
		home.attach(home.form("/file"), "a.motcua", bad).says("không phải bản nháp")
	}
	home.attach(home.form("/file"), "a.motcua", saved).link("/check").sees("Nguyễn Thị Tư").hasThePaper()
}

func TestFilingEndsAtAnyDesk(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	room := &p.nodes[island].Filing
	hai := p.nodes[island].asGuest(t)
	at, code := hai.drafts()
	saved := []byte(hai.link(at + "/file").body)
	found, err := room.Guests.Open(t.Context(), filing.Proof{Code: code, Phone: "0905123456"}, "")
	must(t, err, room.Pointers.Announce(t.Context()))
	digits, _, err := officetest.MustOf(room.Carrier.Ticket(room.Guests.AsCitizen(found.Who), found.Draft)).Text()
	must(t, err)
	filled := []string{"name", "Nguyễn Văn Hải", "procedure", funeral, "form-deceased_on", "01/11/2026"}

	xa := p.nodes[commune].officer(t, "xa").get(counterPath).link("/counter/draft")
	xa.enter("code", code, "phone", haiPhone).holds(filled...).sees("chứng tử.pdf")
	xa.enter("identity", sauCard).holds("form-deceased_on", "").omits("chứng tử.pdf")
	xa.get(counterPath).enter("identity", digits[:90]+digits[91:]).says("quét lại mã")
	xa.get(counterPath).enter("identity", digits).holds(filled...).enter().sees(firstCode)
	xa.link("/desk/dossiers/").sees("Nguyễn Thị Tư").hasThePaper()
	hai.get(at).sees("hoặc tại quầy")

	p.setLine(commune, false)
	xa.get(counterPath).enter("identity", digits).holds(filled...).says("nội dung trong mã QR").link("/counter/draft")
	xa.attach(*xa.last(), "a.motcua", saved).holds(filled...).says("chứng tử.pdf")
}

func TestFilingInTwoTabs(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	one := n.asGuest(t)
	at, _ := one.drafts()
	two, three, checked := one.at(n).get(at+"/form"), one.at(n).get(at+"/form"), one.at(n).get(at+"/check")
	one.get(at+"/check").link("/questions/1").fill("=check", "deceased_name", "Lê Thị Năm", "deceased_on", "02112026")
	one.sees("Kiểm tra trước khi nộp")
	two.fill("/form", "bank_account", "123 Agribank").get(at+"/check").sees("Lê Thị Năm", "02/11/2026", "123 Agribank")
	three.fill("/form", "deceased_name", "Lê Thị Sáu").says("cửa sổ khác", "Lê Thị Năm")
	three.holds("deceased_name", "Lê Thị Sáu", "bank_account", "123 Agribank").fill("/form").sees("Đã lưu")
	checked.fill("/submit").sees("Chưa nộp", "Lê Thị Sáu", "123 Agribank").fill("/submit").sees("Đã nộp hồ sơ")

	half := one.get(startFuneral).fill("/start", "office", string(commune)).link("/form").path
	one.fill("/form", "deceased_name", "Võ Bảy", "deceased_on", "31/02/2026", "_later", "1").says("cần sửa")
	one.get(half).holds("deceased_name", "Võ Bảy", "deceased_on", "").fill("/form", "_later", "1").sees("60 ngày")
}

func TestFilingIsCorrectedAndHandedInAgain(t *testing.T) {
	t.Parallel()
	p := filingProvince(t)
	hai := p.nodes[island].asGuest(t)
	at, code := hai.drafts()
	secret := hai.get(at + "/check").fill("/submit").secretOf(code)
	p.carry()
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + code)
	hai.link("/dossiers/" + code).fill("/correct").sees("chưa sửa").hasThePaper()
	hai.link("/form").fill("/form", "deceased_name", "Lê Thị Năm").link("/papers")
	wrong := regexp.MustCompile(`name="remove" value="(\w+)"`).FindStringSubmatch(hai.body)[1]
	hai.fill("/papers", "remove", wrong).addsPaper("đúng.pdf").fill("/papers", "continue", "true").fill("/submit")
	hai.fill("/correct").sees("lần trước đang được gửi")
	p.carry()
	xa.fill("/accept").sees("người nộp vừa sửa", "Lê Thị Năm", "đúng.pdf").omits("chứng tử.pdf").hasThePaper()
	hai.fill("/correct").link("/form").fill("/form", "bank_account", "123")
	xa.link("/refuse").fill("/refuse", "reason", "Không đúng đối tượng")
	p.carry()
	hai.fill("/submit").says("không tự sửa được nữa")

	again := p.nodes[district].browser(t).opens(code, secret).sees("Không đúng đối tượng").fill("/again")
	again.sees("Lê Thị Năm", "đúng.pdf").hasThePaper().fill("/submit").sees("Đã nộp hồ sơ").omits(code)
}

func TestFilingReturnsToTheSearch(t *testing.T) {
	t.Parallel()
	b := filingProvince(t).nodes[commune].browser(t)
	r := officetest.MustOf(http.NewRequest(http.MethodGet, b.base+"/vi/procedures/"+funeral, nil))
	r.Header.Set("Referer", b.base+"/vi/search?q=tang")
	b.do(r).link("/vi/search?q=tang")
	b.get(startFuneral).link("/en/sign-in").link("/guest")
	if b.form("/guest").values.Get("next") != "/en"+startFuneral[3:] {
		t.Error("a change of language forgets the procedure")
	}
}
