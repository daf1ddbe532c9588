package web

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/scantest"
	counterpages "motcua/node/web/pages/counter"
	"motcua/replication"
)

const (
	counterPath = "/vi/desk/counter"
	haiNumber   = "056185000123" // that of node.registered
	haiCard     = haiNumber + "||Nguyễn Văn Hải|01011985|Nam|Thôn Văn Đăng, Vĩnh Lương|15042021"
	sauCard     = "056150000777|225012345|Trần Thị Sáu|02031950|Nữ|Thôn Lương Sơn|15042021||||"
	firstCode   = "H32.22327-261125-0001"
)

// atCounter is an officer of the commune at the counter's page, with the line cut.
func atCounter(t *testing.T) (*province, *browser) {
	p := newProvince(t)
	p.staff("xa", commune)
	b := p.nodes[commune].officer(t, "xa").link("/desk/counter")
	p.setLine(commune, false)
	return p, b
}

func (n *node) makeReceipts() {
	must(n.p.t, n.Till.SetIssuerAs(n.p.t.Context(), "test", officetest.Issuer(), new(uint32)))
}

// enter types into the page's last form and presses Enter.
func (b *browser) enter(typed ...string) *browser {
	b.t.Helper()
	return b.send(*b.last(), "", nil, typed...)
}

// confirms confirms the list of papers and has the form shown again.
func (b *browser) confirms(typed ...string) *browser {
	b.t.Helper()
	return b.says("Đủ giấy tờ, tiếp nhận").enter(append(typed, "confirm", "store", "look", "1")...)
}

// holds fails unless the fields of the last form have these values.
func (b *browser) holds(want ...string) *browser {
	b.t.Helper()
	for pair := range slices.Chunk(want, 2) {
		if got := b.last().values.Get(pair[0]); got != pair[1] {
			b.t.Fatalf("%s is %q, want %q: %s", pair[0], got, pair[1], b.text())
		}
	}
	return b
}

// prints fails unless the page offers sheets for a roll, and each is a PDF.
func (b *browser) prints() *browser {
	b.t.Helper()
	for _, link := range b.says("80 mm").links {
		if tab := *b; strings.HasSuffix(link, "paper=80") && !strings.HasPrefix(tab.get(link).body, "%PDF") {
			b.t.Errorf("%s is no PDF: %d", link, tab.status)
		}
	}
	return b
}

// printsLetter opens the page's first letter in another tab, which must show a PDF.
func (b *browser) printsLetter() *browser {
	b.t.Helper()
	if tab := *b; !strings.HasPrefix(tab.link("/desk/sheets/").body, "%PDF") {
		b.t.Errorf("%s is no PDF: %d", tab.path, tab.status)
	}
	return b
}

// roots are the dossiers that an office has begun, by their codes.
func (n *node) roots() (out []dossier.State) {
	must(n.p.t, n.Store.View(func(t *store.Tx) error {
		for i := 1; ; i++ {
			row, err := t.Rows().ByCode(dossier.NewCode(n.code, "2026-11-25", uint32(i)))
			if err != nil {
				return ledger.UnlessNotFound(err)
			}
			_, s, err := ledger.ReadChain(t, row.Chain)
			if out = append(out, s); err != nil {
				return err
			}
		}
	}))
	return out
}

func TestCounterReceivesOnceAndKnowsThePersonAgain(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard+"\r\n").holds("identity", haiNumber, "name", "Nguyễn Văn Hải", "card", "true")
	b.enter("q", "ho tro chi phi mai tang").confirms().sees("Chưa lưu", "02/12/2026").holds("procedure", funeral)
	b.enter("look", "1").sees("Chưa lưu")
	sent := *b.last()
	for range 2 {
		b.send(sent, "", nil, "has-death_record-certified", "2").sees("Đã tiếp nhận "+firstCode, "02/12/2026")
	}
	if b.holds("name", "").enter(); !strings.HasSuffix(b.path, "/receipt") {
		t.Errorf("Enter in the empty form leads to %s", b.path)
	}
	b.send(sent, "", nil, "phone", "0905123456").says("chưa được lưu", sentBeforeWords).holds("phone", "0905123456")
	b.enter().says("Có thể trùng với hồ sơ " + firstCode)
	if n := len(p.nodes[commune].roots()); n != 1 {
		t.Fatalf("%d dossiers, want 1", n)
	}
	b.enter("twice", "true").sees("H32.22327-261125-0002").link("/desk/dossiers/")
	b.sees("Chủ hồ sơ", "Trực tiếp", "Sao y: 2 · Bản chụp: 1", "Đã xem thẻ")

	p.later(time.Minute)
	b.get(counterPath).enter("identity", "056 185 000 123").sees(firstCode).
		holds("address", "Thôn Văn Đăng, Vĩnh Lương")
	b.enter("identity", sauCard).holds("name", "Trần Thị Sáu", "phone", "", "address", "Thôn Lương Sơn")
	if strings.Contains(p.log.String()+b.path+strings.Join(b.links, " "), sauCard[:12]) {
		t.Error("an identity number is in the log or in an address")
	}
	p.nodes[commune].browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "0123").sees("Đã tiếp nhận")
}

func TestCounterNamesWhatIsWrong(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	for words, typed := range map[string][]string{
		"12 chữ số":          {"identity", "05618500012"},
		"bị thiếu":           {"identity", haiCard[:40]},
		"mất chữ có dấu":     {"identity", haiNumber + "||Nguy?n|01011985|Nam|Th?n|15042021"},
		"quét nhầm":          {"address", haiCard},
		"Không có thủ tục":   {"q", "9.999999"},
		"từ 0 đến 99":        {"has-death_record-plain", "256"},
		"chưa đánh dấu":      {"has-pension_stopped-plain", "3"},
		"Chưa xác nhận giấy": {"has-death_record", ""},
		"địa chỉ để gửi":     {"return", "post"},
		"Nhập tên chủ":       {"name", "\u200b"},
		"tên người nộp":      {"for", "another"},
		"Nội dung tờ khai":   {"channel", "assisted"},
		"Có nội dung cần s":  {"name", strings.Repeat("ệ", 300)},
	} {
		b.get(counterPath).enter("name", "Lê Ba", "q", funeral).confirms().enter(typed...).says(words)
	}
	if n := len(p.nodes[commune].roots()); n != 0 {
		t.Errorf("%d faulty forms were stored", n)
	}
	p.setLine(commune, true)
	p.staff("cv", commune)
	p.Accounts["cv"].Grants[0].Role = directory.Specialist
	if b := p.nodes[commune].officer(t, "cv").get(counterPath); b.status != http.StatusForbidden {
		t.Errorf("a specialist opens the counter: %d", b.status)
	}
}

func TestCounterKeepsPeopleApart(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("name", "Bé Na", "for", "another", "q", funeral).confirms("filer-identity", sauCard, "right", "related")
	b.enter().enter().says("Có nội dung cần sửa", "Ghi quan hệ").enter("relation", "bà nội", "helper", "Lê Ba")
	b.link("/desk/dossiers/").sees("Người nộp thay Họ và tên Trần Thị Sáu", "bà nội", "Người hỗ trợ Lê Ba")
	b.get(counterPath).enter("identity", "0100109106", "name", "Hợp tác xã", "q", funeral).holds("for", "organisation")
	b.enter("filer-identity", sauCard[:12]).holds("filer-name", "Trần Thị Sáu").confirms().enter().sees("-0002")
	if in := p.nodes[commune].roots()[1].Submission.Intake; !in.Organisation ||
		in.Authority.Kind != dossier.Representing {
		t.Errorf("stored %+v", in)
	}
	p.setLine(commune, true)
	p.carry()
	p.nodes[island].browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "0777").sees("Đã tiếp nhận")
}

func TestCounterFilesWithHelpInThePersonsName(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", sauCard, "channel", "assisted", "q", "2.000815").confirms().enter().says("Có nội dung cần sửa")
	b.enter("form-documents", "Bằng <b> & điểm", "form-pages", "3", "form-copies", "2").sees("10.000").
		enter().sees(firstCode)
	s := p.nodes[commune].roots()[0].Submission
	if s.Applicant.Account != "" || s.Intake.Helper.Name != "Cán bộ xa" || s.Channel() != dossier.Assisted {
		t.Errorf("stored %+v, %+v", s.Applicant, s.Intake)
	}
	b.enter("name", "Lê Ba", "q", "2.000815").
		confirms("form-documents", "a <b> & c", "form-pages", "2", "form-copies", "1")
	b.enter().link("/desk/dossiers/").sees("a <b> & c")
}

func TestCounterDoesNotAskForAPaperAgain(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral).confirms().enter().link("/scan")
	b.attach(b.form("/scan"), "a.jpg", scantest.Written("Giay chung tu"))
	b.fill("/scan", "do", "save", "paper", "death_record")
	b.get(counterPath).enter("identity", haiCard, "q", "2.002307").sees("Dùng bản cơ quan đã có")
	b.confirms().enter("identity", sauCard).omits("Dùng bản cơ quan đã có")
	b.enter("identity", haiCard).confirms().holds("has-death_record", "").enter().sees("-0002")
	s := p.nodes[commune].roots()[1].Submission
	held := dossier.Handed{Requirement: "death_record", Held: true}
	if len(s.Attachments) != 1 || !slices.Contains(s.Intake.Papers, held) {
		t.Errorf("%d files, papers %+v", len(s.Attachments), s.Intake.Papers)
	}
}

func TestCounterAsksAndRefuses(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral).confirms().enter("has-death_record", "", "outcome", "ask")
	b.holds("paper-death_record", "Chưa nộp; cần 1 bản sao").enter().sees("Đã yêu cầu bổ sung", "In phiếu bổ sung")
	b.printsLetter().enter("identity", haiNumber).link("/desk/dossiers/").sees("Chưa nộp; cần 1 bản sao")
	b.get(counterPath).enter("identity", sauCard, "q", funeral).enter("outcome", "refuse").holds("was-focus", "reason")
	b.enter("reason", "Không thuộc đối tượng").sees("Đã từ chối")
	b.printsLetter().link("/desk/dossiers/").sees("Không thuộc đối tượng")
}

func TestCounterKeepsItsFormOverASignIn(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral).confirms()
	p.later(14 * time.Hour)
	b.enter("has-death_record-plain", "7").fill("/desk/sign-in", "login", "xa", "password", password)
	b.holds("name", "Nguyễn Văn Hải", "has-death_record-plain", "7").enter().sees(firstCode)
}

func TestCounterCopiesForSeveralPeople(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.link("/counter/copies").enter("p1-identity", haiCard).holds("p1-name", "Nguyễn Văn Hải", "was-focus", "p1-pages")
	b.enter("p1-pages", "3", "p1-copies", "2", "p3-name", "Lê Ba", "p3-pages", "1", "p3-copies", "51",
		"series", "AA/26", "number", "0099").sees("Người thứ 1: 10.000", "Người thứ 4")
	b.enter().says("Có nội dung cần sửa").enter("p3-copies", "4", "p3-transfer", "true").sees("18.000", "0100: Lê Ba")
	sent := *b.last()
	b.send(sent, "", nil).send(sent, "", nil).sees(firstCode, "Đã thu 8.000").prints()
	b.holds("number", "").sees("Dùng số kế tiếp: 0101")
	all := p.nodes[commune].roots()
	if len(all) != 2 || !all[0].Ended() || all[0].Bill.Received() != 10_000 ||
		all[1].Bill.Payments[0].Means != dossier.Transfer {
		t.Errorf("stored %+v", all)
	}
}

func TestCounterCopiesFillTheirForm(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	p.nodes[commune].makeReceipts()
	var typed []string
	for i := range counter.MaxVisits {
		at := counterpages.LinePrefix(i)
		typed = append(typed, at+"identity", numberOf(i)+haiCard[12:], at+"pages", "1", at+"copies", "1")
	}
	b.link("/counter/copies").enter(typed...).enter().sees(firstCode, "-0020")
	b.enter("procedure", "2.000884").enter("p1-identity", numberOf(3), "p1-copies", "2").enter()
	b.sees("-0021 Nguyễn Văn Hải", "Đã thu 20.000").prints()
}

// TestCounterTakesTheCatalogue tries each tenth procedure, or all with MOTCUA_LONG=1. This province has three nodes.
func TestCounterTakesTheCatalogue(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	p.nodes[commune].makeReceipts()
	for i, v := range khanhhoa.Procedures() {
		if i%10 != 0 && !testenv.Long() {
			continue
		}
		b.get(counterPath).enter("name", "Lê Ba", "q", v.Code).
			enter("confirm", "store", "look", "1", "form-pages", "1", "form-copies", "1")
		if b.enter(); p.nodes[p.nodes[commune].Reception.OfficeFor(v)] == nil {
			b.sees("Bàn giao hồ sơ giấy")
		}
		b.sees("In giấy tiếp nhận", khanhhoa.Cards(nil, "").Of(v).Short.VI)
	}
}

func TestCounterDossiersReachAnAccountOnlyByADesk(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral).confirms().enter().sees(firstCode)
	b.enter("identity", haiNumber, "name", "Lê Ba", "q", "1.014027").sees("Hồ sơ trước ghi số này").
		confirms().enter().sees("-0002")
	b.enter("identity", haiCard, "q", "1.004837").confirms().enter("outcome", "ask", "has-identity", "").
		enter().sees("Đã yêu cầu")
	p.setLine(commune, true)
	p.carry()
	hai := p.nodes[island].registered(t, "hai")
	for _, n := range p.nodes {
		if got := hai.at(n).get("/vi/dossiers/" + firstCode).status; got != http.StatusNotFound {
			t.Fatalf("claiming the number opens the dossier at %s: %d", n.code, got)
		}
	}
	id := customer.Code(p.Accounts["hai"].ID)
	hai.get("/vi/dossiers").link("/account/pass").sees(id)

	p.staff("huyen", district)
	desk := p.nodes[district].officer(t, "huyen").get(counterPath).link("/counter/account")
	desk.enter("identity", sauCard, "account", id, "seen", "true").secondedAt(p.nodes[district]).
		says("Không thấy tài khoản")
	desk.enter("identity", haiCard, "seen", "").enter().says("Đối chiếu thẻ").enter("seen", "true")
	desk.secondedAt(p.nodes[district]).sees("Đã xác nhận")
	proved := p.Accounts["hai"] // as the desk reports it to the directory
	proved.Proofs.Identity, proved.Version = directory.ByDesk, proved.Version+1
	p.Locked(func() { p.Accounts["hai"] = proved })
	for _, up := range []bool{false, true, true} {
		p.setLine(commune, up)
		p.nodes[district].Links.Tell(t.Context(), replication.Name(commune), replication.Name(island))
	}
	for _, n := range p.nodes { // their copies of the account learn of its proof
		officetest.MustOf(n.Accounts.Authenticate(t.Context(), "hai", password, false))
		n.Links.Inquire(t.Context())
	}
	p.carry()
	if hai.get("/vi/dossiers").sees(firstCode, "giám hộ"); strings.Contains(hai.text(), "-0002") {
		t.Error("a dossier of another name is in the account")
	}
	hai.get("/vi/dossiers/"+firstCode).sees("Tiếp nhận tại quầy", "tra thông tin người đến quầy")
	hai.link("/withdraw").fill("/withdraw")
	p.carry()

	b.get(counterPath+"/account").enter("identity", haiNumber, "account", "HAI", "seen", "true")
	b.secondedAt(p.nodes[commune]).sees("đã vào tài khoản: 2", "cơ quan cũ: 1")
	b.get(counterPath).enter("identity", haiCard, "q", "1.001653").confirms().enter().sees("-0003")
	all := p.nodes[commune].roots()
	if all[0].Length != 3 || all[0].Status != dossier.StatusStopped ||
		customer.Code(all[2].Submission.Applicant.Account) != id {
		t.Errorf("%d events, %s; the next dossier is of %+v",
			all[0].Length, all[0].Status, all[2].Submission.Applicant)
	}
}

func TestCounterLeadsToHelpWithWhatIsOnlineOnly(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", "1.001193").sees("chỉ nhận trực tuyến (Chỉ thị 24", "Hỗ trợ nộp trực tuyến")
	b.enter("assist", "true", "return", dossier.Electronic).holds("channel", "assisted")
	b.sees("chưa có tài khoản được xác nhận").enter().says("Nhập họ và tên trẻ")
	if all := p.nodes[commune].roots(); len(all) > 0 {
		t.Errorf("filed with an empty form: %+v", all)
	}
}

func TestCounterForAnotherOfficeOnThePagesOfBoth(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", "1.014027").enter("office", string(island)).confirms().enter().
		sees("số hóa giấy tờ ngay")
	s := p.nodes[commune].roots()[0]
	lacks := func(b *browser, chain fmt.Stringer, words ...string) {
		t.Helper()
		b.get("/vi/desk/dossiers/" + chain.String()).sees(firstCode)
		for _, w := range words {
			if strings.Contains(b.text(), w) {
				t.Errorf("the page says %q: %s", w, b.text())
			}
		}
	}
	lacks(b, s.Chain, "/12/2026") // no date before it has arrived
	p.setLine(commune, true)
	p.carry()
	lacks(b, s.Chain, "chờ nhận")
	b.sees("/12/2026")
	p.staff("dao", island)
	lacks(p.nodes[island].officer(t, "dao"), s.Children[0].ID, "Yêu cầu phối hợp", "chủ trì")
}
