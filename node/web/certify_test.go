package web

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/testkit/officetest"
)

const (
	certifyPath = "/vi/desk/certify"
	baCard      = "056080000002||Lê Văn Ba|01011980|Nam|Thôn Cát Lợi, Vĩnh Lương|15042021"
)

// certifying is a commune with today's procedures of certification, electronic receipts, and its line cut. The clerk
// "lan" is at the screen, and "vinh" may sign.
func certifying(t *testing.T) (*province, *browser) { return certifyingIn(newProvince(t)) }

func certifyingIn(p *province) (*province, *browser) {
	t := p.t
	ofField := func(v directory.Procedure) bool { return v.Field == "authentication" }
	p.full.Procedures = slices.DeleteFunc(slices.Clone(allProcedures()), ofField)
	for _, v := range procedures2025() {
		if ofField(v) {
			p.full.Procedures = append(p.full.Procedures, v)
		}
	}
	p.staff("lan", commune)
	p.staff("vinh", commune)
	n := p.nodes[commune]
	n.makeReceipts()
	n.officer(t, "vinh")
	b := n.officer(t, "lan").link("/desk/certify")
	p.setLine(commune, false)
	return p, b
}

// opensBooks begins all four books at 01.
func (p *province) opensBooks() {
	books := p.nodes[commune].Certification
	for _, book := range certentry.Books() {
		must(p.t, books.GoOn(p.t.Context(), p.Accounts["lan"], certification.GoOn{Series: books.Current(book)}))
	}
}

func (n *node) certified(book certentry.Book) certentry.Tally {
	return officetest.MustOf(n.Certification.Months(n.Certification.Current(book))).Sum()
}

// stays fails unless the last post has stored nothing.
func (b *browser) stays() *browser {
	b.t.Helper()
	return b.omits("In lời chứng")
}

func TestOneVisitIsOneScreen(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	n := p.nodes[commune]
	b.holds("was-focus", "identity").enter("identity", haiCard).holds("name", "Nguyễn Văn Hải", "was-focus", "p1-paper")
	b.enter("p1-paper", "1", "p1-pages", "2", "p1-copies", "3",
		"p2-paper", "Học bạ", "p2-pages", "10", "p2-copies", "1")
	b.holds("p1-paper", "Thẻ căn cước", "signer", "id-vinh", "was-focus", "copies-last").
		sees("số cuối cùng của sổ giấy")
	b.enter("copies-last", "7.430", "p3-paper", "9", "p3-copies", "1", "p3-kind", "signature").
		sees("cấp tiếp từ số 7431")
	b.enter("signatures-last", "0").stays().sees("Giấy 1: 12.000", "Giấy 2: 12.000", "34.000")
	sent := *b.last()
	b.send(sent, "", nil).send(sent, "", nil).sees("Bản sao: số 7431, 7432", "Chữ ký, điểm chỉ: số 01", "Đã thu 24.000")
	all := n.roots()
	if len(all) != 2 || !all[0].Served || all[0].Bill.Received()+all[1].Bill.Received() != 34_000 ||
		n.certified(certentry.Copies).Fees != 24_000 || n.certified(certentry.Signatures).Fees != 10_000 {
		t.Errorf("stored %+v", all)
	}
	b.get("/vi/desk/dossiers/"+all[0].Chain.String()).sees("quyển số 01/2026-SCT/", "Chờ ký").omits("Còn thiếu")
	b.get(certifyPath+"/books").sees("2 việc, từ số 7431 đến số 7432", "01 – 7430", "Số tiếp theo: 7433")
	b.fill("/desk/certify/books", "q", haiCard).sees("Tìm thấy 3 việc", "Giấy ủy quyền")

	vinh := n.officer(t, "vinh").get("/vi/desk").link("/by-hand").sees("Nguyễn Văn Hải", "Học bạ, 10 trang × 1 bản")
	vinh.enter("entry", "2026-copies-7432").sees("Đã ghi nhận văn bản", "Xác nhận 2 văn bản").enter("all",
		"shown").sees("Không có văn bản nào")
}

func TestNothingIsCertifiedThatTheClerkHasNotSeen(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "1").stays()
	b.enter("p1-copies", "5").stays().sees("20.000").enter("p1-paper", "12").says("một số từ 1 đến 9")
	b.enter("p1-paper", "Học bạ", "signer", "id-lan").stays().sees("Chọn người có thẩm quyền")
	b.enter("signer", "id-vinh").stays().enter().sees("Bản sao: số 01")
}

func TestAWrongEntryIsStruckOutAndMadeAgain(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "Học ba", "p1-pages", "2", "p1-copies", "1").enter()
	b.get(certifyPath + "/entries/2026-copies-1").link("/strike").enter().says("Ghi lý do")
	b.enter("why", "Sai tên giấy tờ").sees("Đã gạch bỏ", "Sai tên giấy tờ").link("/certify?dossier=")
	b.holds("p1-paper", "Học ba", "name", "Nguyễn Văn Hải").enter("p1-paper", "Học bạ").enter().sees("Bản sao: số 02")
	b.get(certifyPath+"/books").sees("1 việc, từ số 01 đến số 02; 1 số gạch bỏ; phí 4.000", "Thay số 01/2026")
	if all := p.nodes[commune].roots(); len(all) != 1 || all[0].Bill.Received() != 4000 {
		t.Errorf("stored %+v", all)
	}
}

func TestAStoppedDossierAsksForItsNumbersToBeStruckOut(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	n, lan, ctx := p.nodes[commune], p.Accounts["lan"], t.Context()
	s, err := n.Reception.Receive(ctx, lan, counter.Visit{
		Procedure: "2.000815", Applicant: dossier.Applicant{Name: "Lê Ba"},
		Intake: dossier.Intake{Channel: dossier.Postal},
		Fee:    payment.Choice{Pages: 1, Copies: 1},
	}, "")
	must(t, err)
	page := "/vi/desk/dossiers/" + s.Chain.String()
	b.get(page).link("/certify?dossier=").enter("p1-paper", "Học bạ", "p1-pages", "1", "p1-copies", "1").enter()
	b.sees("Bản sao: số 01").get(page).omits("để gạch bỏ")
	must(t, n.Endings.Discontinue(ctx, p.Accounts["vinh"], s.Chain, dossier.InError, "Nhận nhầm", ""))
	b.get(page).sees("để gạch bỏ").link("/entries/2026-copies-1").link("/strike").enter("why", "Hồ sơ đã dừng")
	b.get(page).omits("để gạch bỏ").omits("vào sổ lại")
}

var sale = []string{
	"paper", "Hợp đồng chuyển nhượng quyền sử dụng đất", "sheets", "2", "pages", "4", "copies", "3",
	"a1-identity", haiCard, "b1-identity", baCard, "plot1-serial", "CS 123456",
}

func TestTheSamePlotIsNotSoldTwiceUnawares(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.link("/certify/deed").holds("plot1-commune", "phường Vĩnh Hòa")
	b.enter(sale...).holds("a1-name", "Nguyễn Văn Hải").stays().enter().sees("Giao dịch: số 01",
		"50.000")
	b.enter(sale...).enter("b1-identity", sauCard, "plot1-serial", "cs123456").sees("01 quyển số 01/2026-SCT/GD")
	b.enter().enter().stays().says("Xem cảnh báo về thửa đất").enter("warned", "true")
	sent := *b.last()
	b.send(sent, "", nil).send(sent, "", nil).sees("Giao dịch: số 02") // the first answer was lost
	p.nodes[commune].officer(t, "vinh").get(certifyPath+"/pile").sees("còn có trong số chứng thực 01", "chứng thực 02")
}

func TestAnEstateIsReceivedPostedAndCertified(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.link("/certify/deed").enter("kind", "division", "paper", "Văn bản phân chia di sản", "sheets", "2", "pages", "3",
		"copies", "4", "a1-identity", haiCard, "a2-identity", sauCard, "a2-way", "fingerprint",
		"property", "Sổ tiết kiệm")
	b.enter("deceased", "Nguyễn Văn Một", "outcome", "later", "posted", "true").holds("posted-to",
		"10/12/2026").enter().sees("Đã tiếp nhận")
	page := "/vi/desk/dossiers/" + p.nodes[commune].roots()[0].Chain.String()
	b.get(page).link("/deed?dossier=").holds("a2-name", "Trần Thị Sáu", "a2-way", "fingerprint").enter()
	b.says("Chưa hết thời gian niêm yết")
	p.later(16 * 24 * time.Hour)
	b = p.nodes[commune].officer(t, "lan").get(page).link("/deed?dossier=").enter().enter().sees("Giao dịch: số 01")
	b.get(certifyPath+"/entries/2026-transactions-1").sees("25/11/2026 – 10/12/2026",
		"Trần Thị Sáu, 056150000777, điểm chỉ")
	if s := p.nodes[commune].roots()[0]; !s.Served {
		t.Errorf("the dossier is still %v", s.Status)
	}
}

func TestTheHeadNamesSignersAndTranslators(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.get(certifyPath+"/settings").sees("Chưa nhập").link("/signers/id-vinh").
		enter("title", "Chủ tịch").sees("Chủ tịch")
	b.link("/translator").enter("name", "Lê Văn Ba", "identity", baCard).says("quyết định phê duyệt")
	b.enter("languages", "tiếng anh; NGA", "basis", "5/QĐ-STP").sees("Anh, Nga")
	b.get(certifyPath).enter("name", "John Smith", "p1-paper", "7", "p1-copies", "1", "p1-kind", "translation")
	b.enter("p1-from", "anh", "p1-to", "Việt", "p1-translator", "056080000002").enter().sees("Chữ ký người dịch: số 01")
	b.get(certifyPath+"/entries/2026-translations-1").sees("Anh → Việt", "Lê Văn Ba", "Cán bộ vinh, Chủ tịch")
}

func TestTheYearIsClosedByASigner(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "1", "p1-pages", "2", "p1-copies", "1").enter()
	p.later(40 * 24 * time.Hour)
	b = p.nodes[commune].officer(t, "vinh").get("/vi/desk").link("/books/2026-copies").link("/close").sees("1 việc")
	b.enter().sees("Đã khóa sổ ngày 04/01/2027").get(certifyPath + "/entries/2026-copies-1").omits("Gạch bỏ")
}

func TestTheReleasedFormsUseTheBooks(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	copies := []string{"p1-name", "Lê Ba", "p1-pages", "1", "p1-copies", "1"}
	b.get(counterPath + "/copies").enter(append(copies, "p1-book", "7431")...).enter().sees(firstCode)
	b.enter(append(copies, "p1-book", "7431")...).enter().says("Số 7431 đã được cấp")
	books := p.nodes[commune].Certification
	onPaper := certification.GoOn{Series: books.Current(certentry.Copies), Last: 7431}
	must(t, books.GoOn(t.Context(), p.Accounts["lan"], onPaper))
	b.enter("p1-book", "").sees("Số chứng thực 7432 quyển số 01/2026-SCT/BS")
	if b.get(counterPath + "/copies"); b.last().values.Get("procedure") == "2.000815" {
		t.Error("there are two screens for a book that is kept here")
	}
}

func TestABrowserRemembersWhatTheDiskHasLost(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	paper := []string{"identity", haiCard, "p1-paper", "1", "p1-pages", "2", "p1-copies", "1"}
	b.enter(paper...).enter().sees("Bản sao: số 01")
	at := officetest.MustOf(url.Parse(b.base))
	for _, kept := range b.client.Jar.Cookies(at) { // as if the node had given one more, and its disk was put back
		kept.Value, kept.Path = strings.Replace(kept.Value, "2026-copies-1", "2026-copies-2", 1), "/"
		b.client.Jar.SetCookies(at, []*http.Cookie{kept})
	}
	b.get(certifyPath).enter(paper...).sees("một quầy đã thấy số 2")
	b.enter("copies-last", "1").says("số cuối không thể nhỏ hơn")
	b.enter("copies-last", "2").enter().sees("Bản sao: số 03")
	b.get(certifyPath + "/books").sees("Đã cấp; nội dung bị mất")
}

func TestTheBooksAreForThoseWhoCertify(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "1", "p1-pages", "2", "p1-copies", "1").enter()
	p.setLine(commune, true)
	p.staff("tam", commune)
	p.limit("tam", "construction")
	tam := p.nodes[commune].officer(t, "tam")
	for _, path := range []string{"/books", "/entries/2026-copies-1", "/entries/2026-copies-1/strike", "/pile"} {
		isEntry := strings.HasPrefix(path, "/entries")
		if tam.get(certifyPath + path).omits("Nguyễn Văn Hải"); isEntry && tam.status != http.StatusForbidden {
			t.Errorf("%s answers %d", path, tam.status)
		}
	}
}
