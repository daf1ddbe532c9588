package web

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/team"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
	"motcua/node/testkit/officetest"
)

const (
	firstSale      = certifyPath + "/entries/2026-transactions-1"
	firstSignature = certifyPath + "/entries/2026-signatures-1"
	signersPile    = certifyPath + "/pile"
	bankName       = "Ngân hàng Ví Dụ"
)

var (
	forBank = []string{"b1-org", bankName, "b1-org-code", "0100000000-123", "b1-capacity", "Giám đốc"}
	oneCopy = []string{"identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "1", "p1-copies", "1"}
)

func withOpenBooks(t *testing.T) (p *province, clerk, signer *browser) {
	p, clerk = certifying(t)
	p.opensBooks()
	return p, clerk, p.nodes[commune].officer(t, "vinh")
}

func (p *province) formulaSays(id, want string) {
	p.t.Helper()
	books := p.nodes[commune].Certification
	ref, _ := certentry.ParseRef(id)
	e := officetest.MustOf(books.Entry(p.t.Context(), p.Accounts["lan"], ref))
	if got := fmt.Sprint(books.Wording(e.Day()).Formula(e, "")); !strings.Contains(got, want) {
		p.t.Errorf("formula = %s, want %q in it", got, want)
	}
}

func TestTheClerkConfirmsACopyThatSheHolds(t *testing.T) {
	t.Parallel()
	_, b, _ := withOpenBooks(t)
	const entry = certifyPath + "/entries/2026-copies-1"
	b.enter(oneCopy...).enter().get(entry).link("/desk/dossiers/").link("/by-hand?").sees("Học bạ", "Cán bộ vinh")

	b.enter("all", "shown").sees("Đã ghi nhận văn bản", "Không có văn bản nào")
	b.get(entry).sees("Đã ký, xác nhận lúc", "Cán bộ vinh", "Người xác nhận đã ký")
}

func TestAStopNoticeReachesTheSigner(t *testing.T) {
	t.Parallel()
	_, b, vinh := withOpenBooks(t)
	b.enter(oneCopy...).enter()
	b.link("/certify/deed").enter(sale...).enter().sees("Giao dịch: số 01")
	stale := *vinh.get(signersPile).sees("Xác nhận 2 văn bản").omits("15/QĐ").last()
	b.get("/vi/desk/plots/stops/new").fill("/stops/new", "issuer", "Tòa án", "number", "15/QĐ", "day", "20/11/2026",
		"reason", "Tranh chấp", "plot1-serial", "CS 123456").sees("01 quyển số 01/2026-SCT/GD")
	vinh.send(stale, "", nil, "entry", "2026-transactions-1").says("Có cảnh báo phát sinh")
	vinh.get(signersPile).sees("15/QĐ").enter("all", "shown").sees("Đã ghi nhận văn bản", "15/QĐ").omits("Học bạ")
	b.get(firstSale).sees("Chờ ký", "15/QĐ").omits("Cảnh báo khi ký")
	vinh.enter("entry", "2026-transactions-1").sees("Không có văn bản nào")
	b.get(firstSale).sees("Cảnh báo khi ký", "Đã hiển thị", "15/QĐ").omits("Cảnh báo khi vào sổ")
}

func TestLandOutsideTheCommuneWarnsClerkAndSigner(t *testing.T) {
	t.Parallel()
	p, b, vinh := withOpenBooks(t)
	office, _ := p.nodes[commune].Directory.Office(commune)
	b.link("/certify/deed").enter(sale...).enter("plot1-commune", office.Place.VI, "copies", "4").omits("ngoài địa bàn")
	b.enter("plot1-commune", "xã Diên Khánh").sees("ngoài địa bàn").enter().sees("Giao dịch: số 01")
	script := *vinh.get(signersPile).sees("ngoài địa bàn").last()
	b.get(firstSale).sees("Cảnh báo khi vào sổ", "Đã hiển thị").omits("Chưa hiển thị")
	script.values.Del("warnings-shown")
	vinh.send(script, "", nil, "entry", "2026-transactions-1").says(warningArrived)
	vinh.get(firstSale).omits("Chưa hiển thị")
}

func TestACorrectedNameReachesTheBook(t *testing.T) {
	t.Parallel()
	const wrong, right = "056190005555", "056190005556"
	p, b, vinh := withOpenBooks(t)
	b.enter("identity", wrong, "name", "Nguyễn Thị Hông", "p1-paper", "8", "p1-copies", "1").enter()
	page := vinh.get(firstSignature).sees("Sơ yếu lý lịch").omits("ính chính").link("/desk/dossiers/").path
	vinh.link("/rectify").enter("name", "Nguyễn Thị Hồng", "reason", "Gõ nhầm").sees("Gạch bỏ để vào sổ lại")
	vinh.get(signersPile).sees("đã đính chính thành “Nguyễn Thị Hồng")
	b.get(page).link("-1/strike").enter("why", "Sai tên").link("/certify?dossier=").enter().enter()
	p.formulaSays("2026-signatures-2", "Ông/bà Nguyễn Thị Hồng")
	vinh.get(signersPile).sees("Xác nhận 1 văn bản").enter("all", "shown")

	finds := func(identity string) *browser {
		return b.get(certifyPath+"/books").fill("/certify/books", "q", identity)
	}
	finds(wrong).sees("Sơ yếu lý lịch")
	vinh.get(page+"/rectify").enter("identity", right, "reason", "Sai số").sees("Sai số").omits("Gạch bỏ để vào sổ lại")
	finds(wrong).sees().omits("Sơ yếu lý lịch")
	finds(right).sees("Sai số", "Đính chính ngày 25/11/2026")
	p.formulaSays("2026-signatures-2", wrong)
}

func TestACertifiedDossierShowsItsSignerAndState(t *testing.T) {
	t.Parallel()
	p, b, vinh := withOpenBooks(t)
	n := p.nodes[commune]
	b.link("/certify/deed").enter(sale...).enter()
	s := n.roots()[0]
	reads := func(state string) {
		t.Helper()
		b.get("/vi/desk/dossiers/"+s.Chain.String()).sees(state, "Cán bộ vinh").omits("Đã xong")
		n.browser(t).get("/vi/track").fill("/track", "code", s.Code, "last", haiNumber[8:]).sees(state)
		p.nodes[island].browser(t).get("/vi/track").fill("/track", "code", s.Code, "last", haiNumber[8:]).sees(state)
	}
	p.setLine(commune, true)
	reads("Chờ ký")

	readsOffline := func(words string) {
		t.Helper()
		p.carry()
		p.setLine(commune, false)
		p.nodes[island].browser(t).get("/vi/track").fill("/track", "code", s.Code, "last", haiNumber[8:]).sees(words)
		p.setLine(commune, true)
	}
	readsOffline("Đã có quyết định")

	b.get(firstSale + "/refusal").isRefused(http.StatusNotFound)
	vinh.get(firstSale+"/strike").enter("why", "Đất đang tranh chấp")
	reads("Không được chứng thực")
	b.get(firstSale).link("/deed?dossier=").enter().enter()
	vinh.get(signersPile).enter("all", "shown")
	reads("Đã trả kết quả")
	readsOffline("Nếu chưa nhận được kết quả")
	for _, step := range officetest.MustOf(n.Desk.Dossier(t.Context(), p.Accounts["lan"], s.Chain)).Steps {
		if (step.Step.Kind == directory.StepDecide) != (step.By == "Cán bộ vinh") {
			t.Errorf("step %s is by %s", step.Step.ID, step.By)
		}
	}
}

func TestARefusedCertificationHasNumberAndSigner(t *testing.T) {
	t.Parallel()
	p, b, vinh := withOpenBooks(t)
	b.link("/certify/deed").enter(sale...).enter()
	b.get(firstSale + "/refuse").isRefused(http.StatusNotFound)
	vinh.get(firstSale+"/strike").enter("why", "Đất đang tranh chấp").omits("In thông báo từ chối")
	form := *b.get(firstSale).link("/desk/dossiers/").link("-1/refuse").last()
	b.send(form, "", nil).send(form, "", nil).sees("thông báo từ chối số 01/TB").omits("02/TB").omits("Lập thông báo")
	b.link("/refusal").sent("%PDF")
	vinh.get("/vi/desk/outgoing").sees("01/TB", "từ chối chứng thực")

	books := p.nodes[commune].Certification
	e := officetest.MustOf(books.CaseOf(p.nodes[commune].roots()[0].Chain)).Entries[0]
	printed := books.Wording(e.Day()).Refusal(e, e.Remarks[0], letter.Head{}).Text()
	for _, want := range []string{"Số: 01/TB", "Cán bộ vinh", "Đất đang tranh chấp"} {
		if !strings.Contains(printed, want) {
			t.Errorf("refusal = %s, want %q in it", printed, want)
		}
	}
	for title, deputy := range map[string]bool{"Chủ tịch": false, "Phó Chủ tịch UBND phường": true} {
		e.Remarks[0].Title = title
		role := books.Wording(e.Day()).Refusal(e, e.Remarks[0], letter.Head{}).Signs[0].Role
		if (role == "KT. Chủ tịch\n"+title) != deputy {
			t.Errorf("%s signs as %q", title, role)
		}
	}
}

func TestABanksContractIsCancelled(t *testing.T) {
	t.Parallel()
	p, b, vinh := withOpenBooks(t)
	b.link("/certify/deed").enter(sale...).enter(forBank...).enter("outcome", "later").enter().sees("Đã tiếp nhận")
	b.link("/desk/dossiers/").link("/deed?dossier=").holds("b1-org", bankName).enter().enter()
	p.formulaSays("2026-transactions-1", bankName+", mã số 0100000000-123; người đại diện (Giám đốc): Ông Lê Văn Ba")
	vinh.get(firstSale).sees(bankName).omits("hủy bỏ")
	b.get(certifyPath+"/deed").enter("kind", "amendment", "paper", "Thỏa thuận", "sheets", "1", "pages", "1")
	b.enter("copies", "3", "amends", "1/2026").enter("contract", string(commune)+"/2026-transactions-1")
	b.holds("b1-org", bankName, "plot1-serial", "CS 123456").omits("là một bên").omits("còn có trong")
	b.enter().enter().enter().says("Chọn sửa đổi hay hủy bỏ").omits("Giao dịch: số 02")
	b.enter("cancels", "true", "b1-identity", "", "b1-name", "").sees(bankName + " là một bên")
	b.enter().sees("Giao dịch: số 02")
	vinh.get(firstSale).sees("văn bản hủy bỏ số 02")
	lookUp := func() *browser { return b.get("/vi/desk/plots").fill("/desk/plots", "serial", "CS 123456") }
	lookUp().sees("Hủy bỏ giao dịch số 01")
	vinh.get(certifyPath+"/entries/2026-transactions-2/strike").enter("why", "Thiếu bên B")
	vinh.get(firstSale).sees("đã bị gạch bỏ")
	lookUp().omits("Hủy bỏ giao dịch")
}

func TestAnUnconfirmedCopyIsOverdueForTheHeadAndInTheList(t *testing.T) {
	t.Parallel()
	p, b, _ := withOpenBooks(t)
	b.enter(oneCopy...).enter()
	p.setLine(commune, true)
	p.sweepAfter(t, 14*24*time.Hour)

	head := p.nodes[commune].officer(t, "vinh")
	overdueAre := func(want int) {
		t.Helper()
		head.get("/vi/desk/lead").sees(fmt.Sprint("Đang quá hạn ", want))
		if got := head.get("/vi/desk/list?view=overdue&scope=all").listed(); got != want {
			t.Errorf("the list has %d overdue dossiers, want %d", got, want)
		}
	}
	overdueAre(1)
	head.link("/desk/dossiers/").link("/by-hand?").enter("all", "shown").sees("Đã ghi nhận văn bản")
	overdueAre(0)
}

func TestASignersLeaveReachesFormulaAndPile(t *testing.T) {
	t.Parallel()
	p, b, _ := withOpenBooks(t)
	n := p.nodes[commune]
	b.enter(oneCopy...).enter()
	p.setLine(commune, true)
	p.staff("tam", commune)
	tam := n.officer(t, "tam").get(handPile).sees("Xác nhận 1 văn bản").omits("đang vắng")
	days := directory.Period{From: n.Today(), To: n.Today()}
	leave := team.Absence{Officer: "id-vinh", Deputy: "id-tam", Days: days}
	must(t, n.Team.Away(t.Context(), p.Accounts["vinh"], leave, ""))
	b.enter(oneCopy...).holds("signer", "id-tam").enter()
	tam.get(handPile).sees("Người ký đang vắng, còn 1 giấy tờ")
	p.formulaSays("2026-copies-1", "Cán bộ vinh")
	tam.fill("/pile/take").sees("in lại lời chứng", "Xác nhận 2 văn bản").omits("đang vắng")
	p.formulaSays("2026-copies-1", "Cán bộ tam")
}

func TestAFalseCopyIsRecalledAfterTheClosing(t *testing.T) {
	t.Parallel()
	for _, by := range []string{"office", "successor"} {
		t.Run(by, func(t *testing.T) {
			w := newKeptCopy(t)
			entry := w.entry(125)
			w.later(40 * 24 * time.Hour)
			series := certentry.Series{Year: 2026, Book: certentry.Copies}
			must(t, w.node.Certification.Close(t.Context(), w.Accounts["vinh"], series))
			recall := func(b *browser, query string) {
				w.isHandedOut()
				b.get(entry + query).link("/recall").enter().says("Ghi lý do")
				b.enter("why", "Giả").sees("Đã thu hồi", "Thu hồi ngày")
				b.get(certifyPath+"/books/2026-copies"+query).sees("1 việc", "Thu hồi ngày")
			}
			if by == "office" {
				recall(w.node.officer(t, "vinh"), "")
			}
			w.merges()
			if by == "successor" {
				recall(w.nodes[island].officer(t, "dao"), "?office="+string(commune))
			}
			w.isRecalled()
		})
	}
}

func TestAnUnsignedContractIsDeclinedAfterTheClosing(t *testing.T) {
	t.Parallel()
	p, b, _ := withOpenBooks(t)
	n := p.nodes[commune]
	const deed, cited = certifyPath + "/deed", "01/2026-SCT/GD"
	b.get(deed).enter(sale...).enter().sees("Giao dịch: số 01")
	p.later(40 * 24 * time.Hour)
	series := certentry.Series{Year: 2026, Book: certentry.Transactions}
	must(t, n.Certification.Close(t.Context(), p.Accounts["vinh"], series))
	p.setLine(commune, true)
	lan, vinh := n.officer(t, "lan"), n.officer(t, "vinh")
	lan.get(deed).enter(sale...).sees(cited)
	vinh.get(firstSale).sees("Chờ ký").link("/recall").enter("why", "Tranh chấp").sees("Đã từ chối ký", "Từ chối ký ngày")
	vinh.get(signersPile).sees("Không có văn bản nào")
	lan.get(deed).enter(sale...).omits(cited)
}
