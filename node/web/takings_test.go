package web

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/payment/receipt"
	"motcua/node/records/destruction/erasure"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// takingsOfFirstDay asks for two days, so that the page has no list of receipts.
const takingsOfFirstDay = "/vi/desk/takings?from=24/11/2026&to=25/11/2026"

// paidForCopies ends a dossier with cash and a signed receipt.
func paidForCopies(t *testing.T) (*province, *browser, receipt.Receipt) {
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	n.makeReceipts()
	b := n.officer(t, "xa").get("/vi/desk/counter/copies")
	b.enter("p1-name", "Lê Hai", "p1-pages", "3", "p1-copies", "2").enter()
	ca := trustmock.NewAuthority(trustmock.ECDSA(), p.clock)
	n.Signing.Connect(ca.Program(ca.Issue("UBND", officialsRSA()).Slot(signer.Office)))
	officetest.Trust(t, &n.Signing, ca)
	all, _, err := n.Receipts.OfDay(p.Accounts["xa"], n.Today())
	must(t, err, n.Reporter.Work(t.Context()))
	return p, b, all[0]
}

func (n *node) destroyDossierOf(r receipt.Receipt) {
	ctx := n.p.t.Context()
	officetest.MustOf(n.Eraser.Destroy(ctx, erasure.Decision{Number: "1"}, []digest.Digest{r.Chain}, nil))
	must(n.p.t, n.Eraser.Erase(ctx))
}

func TestMoneyPagesOutliveTheDossier(t *testing.T) {
	t.Parallel()
	p, b, r := paidForCopies(t)
	receipt := "/vi/desk/receipts/" + r.Payment.String()
	b.get(takingsOfFirstDay).sent(r.Chain.String())
	files := map[string]string{}
	for _, path := range []string{receipt + "/pdf", receipt + "/xml", "/vi/desk/takings/table"} {
		files[path] = b.get(path).body
	}
	p.nodes[commune].destroyDossierOf(r)
	for _, path := range []string{takingsOfFirstDay, "/vi/desk/receipts", receipt} {
		b.get(path).sees("Lê Hai", r.Name(), "10.000").omits("có thể thiếu")
		if strings.Contains(b.body, r.Chain.String()) {
			t.Errorf("%s links to the destroyed dossier", path)
		}
	}
	for path, want := range files {
		if b.get(path).body != want || b.status != http.StatusOK {
			t.Errorf("%s has changed, status %d", path, b.status)
		}
	}
}

type withoutExtracts struct{}

func (withoutExtracts) KeepExtracts(*store.Tx, store.Row) error { return nil }

func TestMoneyThatWasRebuiltSaysSo(t *testing.T) {
	t.Parallel()
	p, b, r := paidForCopies(t)
	n := p.nodes[commune]
	n.Eraser.Takings = withoutExtracts{}
	n.destroyDossierOf(r)
	b.get(takingsOfFirstDay).omits(r.Name())
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { // as release 0.3 has left it
		return store.Book[directory.Date]("till/progress").Delete(tx, "rebuilt")
	}))
	must(t, n.Credits.RebuildTakings(t.Context()))
	b.get(takingsOfFirstDay).sees(r.Name(), "Lê Hai", "có thể thiếu")
	b.get("/vi/desk/cash").fill("/cash", "counted", "10.000", "to", "Thủ quỹ").sees("Mười nghìn")
}

func TestMoneyOfAFormerOfficeIsReadAtItsKeeper(t *testing.T) {
	t.Parallel()
	p, b, r := paidForCopies(t)
	p.staff("dao", island)
	old, keeper := p.nodes[commune], p.nodes[island]
	b.get("/vi/desk/cash").omits("Sổ của cơ quan").fill("/cash", "counted", "10.000", "to", "Thủ quỹ")
	must(t, old.Reporter.Work(t.Context()))
	former := "&office=" + string(commune)
	keeper.officer(t, "dao").findsNone(takingsOfFirstDay + former)
	giveBooksToIsland(t, p)

	b = keeper.officer(t, "dao")
	b.get(takingsOfFirstDay).sees("Sổ của cơ quan").omits(r.Name())
	b.get(takingsOfFirstDay+former).sees(r.Name(), "lưu giữ").omits("chưa chuyển đến đủ")
	b.link("/desk/dossiers/").link(r.Payment.String() + "?").sees(r.Name()).link("/xml").sent("Lê Hai")
	day := "?day=25/11/2026" + former
	b.get("/vi/desk/receipts" + day).sees(r.Name()).link("/summaries/").link("/xml").sent("26TAA")
	b.get("/vi/desk/cash" + day).link("/cash/2026").sees("Thủ quỹ").link("/pdf").sent("%PDF")
	b.get("/vi/desk/credits" + day).sees("lưu giữ")
	keeper.browser(t).get("/vi/receipts?code=" + r.Lookup).sees(r.Name())

	b.get("/vi/desk/cash"+day).link("/clear").enter("day", "25/11/2036", "reason", "Biên bản 7").says("trước hôm nay")
	b.enter("day", "25/11/2026").sees("Biên bản 7")
	b.get("/vi/desk/cash?day=25/11/2026").omits("Biên bản 7")
}

func TestAnInheritedUnsignedReceiptOffersNoFile(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("dao", island)
	old, keeper := p.nodes[commune], p.nodes[island]
	old.makeReceipts()
	b := old.officer(t, "xa").get("/vi/desk/counter/copies")
	b.enter("p1-name", "Lê Hai", "p1-pages", "3", "p1-copies", "2").enter()
	all, _, err := old.Receipts.OfDay(p.Accounts["xa"], old.Today())
	must(t, err)

	r := all[0]
	atDesk := "/vi/desk/receipts/" + r.Payment.String()
	b.get(atDesk).sees("Tệp ký số")
	giveBooksToIsland(t, p)

	keeper.officer(t, "dao").get(atDesk).sees(r.Name()).omits("Tệp ký số")
	keeper.browser(t).get("/vi/receipts?code=" + r.Lookup).sees(r.Name()).omits("Tệp ký số").omits("tải lại sau")
}

// giveBooksToIsland closes the commune, and hands all its records to the island.
func giveBooksToIsland(t *testing.T, p *province) {
	old := p.nodes[commune]
	p.Closed = successors{commune: {island}}
	p.later(6 * 24 * time.Hour)
	must(t, old.Giver.OrderHere(t.Context(), island))
	for range 3 {
		must(t, old.Giver.GiveAll(t.Context()))
		p.carry()
	}
	p.setLine(commune, false)
}

func TestASuccessorReplacesAReceiptWithOneOfItsOwn(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		days                 time.Duration
		series, number, want string
	}{
		"paper":        {0, "BL/26", "0000007", "BL/26 0000007"},
		"typed":        {35, "27TBB", "00000007", "ký hiệu 27TBB, số 00000007"},
		"number later": {35, "", "", "đang chờ cấp số"},
	} {
		t.Run(name, func(t *testing.T) {
			p, _, r := paidForCopies(t)
			p.staff("dao", island)
			giveBooksToIsland(t, p)
			p.later(c.days * 24 * time.Hour)

			b := p.nodes[island].officer(t, "dao").get("/vi/desk/receipts/" + r.Payment.String()).link("/replace")
			b.sees("tự báo cơ quan thuế").omits("mang số tiếp theo").sent(`name="number"`)
			b.fill("/replace", "series", c.series, "number", c.number, "reason", "Ghi nhầm")
			b.isAt("/vi/desk/dossiers/").sees(c.want)
		})
	}
}

func TestTheTakingsNameAPayerWhoIsNotTheApplicant(t *testing.T) {
	t.Parallel()
	_, b, r := paidForCopies(t)
	b.get("/vi/desk/receipts/" + r.Payment.String() + "/replace")
	b.fill("/replace", "payer", "Công ty Yến Sào", "reason", "Ghi nhầm").sees()

	b.get(takingsOfFirstDay).sees("Lê Hai", "Người nộp tiền: Công ty Yến Sào").omits("Người nộp tiền: Lê Hai")
}

func TestClearedCashIsNotListedAsOpen(t *testing.T) {
	t.Parallel()
	p, _, _ := paidForCopies(t)
	p.later(24 * time.Hour)

	b := p.nodes[commune].officer(t, "xa").get("/vi/desk/cash?day=25/11/2026").sees("Chưa chốt")
	b.link("/clear").enter("day", "25/11/2026", "reason", "Biên bản 7").sees("Đã quyết toán").omits("Chưa chốt")
}

func TestAFormerOfficesUnsignedSummaryOffersNoXML(t *testing.T) {
	t.Parallel()
	p, _, _ := paidForCopies(t)
	p.staff("dao", island)
	must(t, p.nodes[commune].Reporter.ReportNow(t.Context(), p.Accounts["xa"]))
	giveBooksToIsland(t, p)

	b := p.nodes[island].officer(t, "dao").get("/vi/desk/receipts?day=25/11/2026&office=" + string(commune))
	b.link("/summaries/").sees("Chưa ký số", "XLSX").omits("XML")
}

// sent checks the bytes of an answer.
func (b *browser) sent(want string) {
	b.t.Helper()
	if b.status != http.StatusOK || !strings.Contains(b.body, want) {
		b.t.Errorf("%s lacks %q, status %d", b.path, want, b.status)
	}
}

func TestTheDeskExplainsADestroyedDossier(t *testing.T) {
	t.Parallel()
	p, b, r := paidForCopies(t)
	page := "/en/desk/dossiers/" + r.Chain.String()
	b.get(page).sees("Lê Hai").omits("was destroyed on")
	p.nodes[commune].destroyDossierOf(r)
	b.get(page).isRefused(http.StatusNotFound)
	if !strings.Contains(b.body, "was destroyed on") {
		t.Errorf("the page says %s", b.text())
	}
}

func TestTheKeeperDeliversTheSummaryOfAnOfficeWithoutItsNode(t *testing.T) {
	t.Parallel()
	p, _, _ := paidForCopies(t)
	p.staff("dao", island)
	giveBooksToIsland(t, p)
	p.Book.Revoke(replication.Name(commune), p.clock())

	const summary = "/vi/desk/summaries/2026-11-25-501"
	books := "?office=" + string(commune)
	b := p.nodes[island].officer(t, "dao")
	b.get("/vi/desk/receipts" + books).fill("/desk/receipts" + books).sees("2026-11-25-501")
	b.get("/vi/desk/receipts").sees("còn bảng tổng hợp chưa gửi")

	b.get(summary+books).sees("Tạm giữ").fill(summary+books, "reference", "TB-1").sees("TB-1")
	b.get("/vi/desk/receipts").omits("còn bảng tổng hợp chưa gửi")
	b.get("/vi/desk/figures").sees("Hồ sơ do cơ quan cũ này giải quyết xong")
}
