//go:build e2e

package web

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/result/certification/formula"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/printtest"
)

// copiesAndSignature is a visit with three copies of one paper and a signature.
var copiesAndSignature = []string{
	"identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "3",
	"p2-paper", "Giấy ủy quyền", "p2-copies", "1", "p2-kind", "signature",
}

// pages fails unless the answer is a PDF of so many pages with these words. It returns its text.
func (b *browser) pages(n int, words ...string) string {
	b.t.Helper()
	pdf := b.printed(words...)
	printtest.Save(b.t, "certify-"+b.t.Name()+".pdf", pdf)
	all := printtest.Pages(b.t, pdf)
	if len(all) != n {
		b.t.Errorf("%s has %d pages, want %d: %q", b.path, len(all), n, all)
	}
	return strings.Join(all, " ")
}

func TestAVisitIsOnePrint(t *testing.T) {
	p, b := certifying(t)
	p.opensBooks()
	b.enter(copiesAndSignature...).enter().sees("Bản sao: số 01")
	given := b.path
	text := b.link("/print?").pages(5, "Số chứng thực 01 quyển số 01/2026-SCT/BS", "Ngày 25 tháng 11 năm 2026",
		"Cán bộ lan là người tiếp nhận hồ sơ", "Cán bộ vinh", "Phí: 22.000 đồng", firstCode)
	_, code, _ := strings.Cut(text, ", mã ")
	if _, err := p.nodes[commune].Receipts.LookUp(strings.Split(code, ",")[0]); err != nil {
		t.Errorf("the slip's code finds no receipt: %v in %s", err, text)
	}

	b.get(given).link("/print/choose").enter("top", "280").says("Không đủ chỗ cho lời chứng").holds("top", "280")
	b.enter("top", "", "used", "8").says("từ 0 đến 7").enter("used", "", "each", "400").says("tối đa 500")
	b.enter("each", "", "short", "none", "long", "none").says("Chọn một cách in")
	b.enter("short", "label", "long", "none").pages(4, "PHIẾU CHỨNG THỰC")

	b.get(certifyPath+"/settings").link("/layouts").enter("short", "labels", "long", "labels").sees("8 nhãn")
	b.get(given).link("/print?").pages(1, "SCT/BS", "SCT/CK,ĐC", "PHIẾU CHỨNG THỰC")
}

func TestAStruckEntryPrintsNothingButItsLine(t *testing.T) {
	p, b := certifying(t)
	p.opensBooks()
	given := b.enter(copiesAndSignature...).enter().path
	b.get(certifyPath+"/entries/2026-copies-1").link("/strike").enter("why", "Sai tên giấy tờ")
	if b.get(certifyPath + "/print?entry=2026-copies-1").says("Không có lời chứng"); b.status != http.StatusGone {
		t.Errorf("a struck entry answers %d", b.status)
	}
	if text := b.get(given).link("/print?").pages(2, "SCT/CK,ĐC"); strings.Contains(text, "SCT/BS") {
		t.Errorf("the struck entry is printed: %s", text)
	}
	b.get(certifyPath+"/books").link("/pdf?month=11").pages(1, "Sai tên giấy tờ", "0 việc chứng thực")
}

func TestPrintingIsALookAndNeedsTheRight(t *testing.T) {
	p, b := certifying(t)
	p.opensBooks()
	b.enter(copiesAndSignature...).enter()
	p.setLine(commune, true)
	p.staff("tam", commune)
	p.limit("tam", "construction")
	n := p.nodes[commune]
	chain, tam, vinh := n.roots()[0].Chain, n.officer(t, "tam"), n.officer(t, "vinh")
	looks := func() (count int) {
		must(t, n.Store.View(func(tx *store.Tx) error {
			all, err := ledger.LooksAt(tx, chain)
			count = len(all)
			return err
		}))
		return count
	}
	before := looks()
	for _, path := range []string{
		"/print?entry=2026-copies-1", "/print?dossier=" + chain.String(), "/print/choose?entry=2026-copies-1",
		"/books/2026-copies/pdf?month=11", "/books/2026-copies/cover", "/books/2026-copies/closing",
		"/posting/" + chain.String(),
	} {
		if tam.get(certifyPath + path); tam.status != http.StatusForbidden {
			t.Errorf("%s answers %d to somebody of another field", path, tam.status)
		}
	}
	for _, path := range []string{
		"/print", "/print?dossier=x", "/print?entry=2026-copies-2", "/books/2026-copies/pdf?month=13",
		"/books/2026-copies/pdf?month=11&part=2", "/books/2026-copies/closing", "/posting/x",
	} {
		if b.get(certifyPath + path); b.status != http.StatusNotFound {
			t.Errorf("%s answers %d", path, b.status)
		}
	}
	if vinh.get(certifyPath + "/print?dossier=" + chain.String()).printed(); looks() <= before {
		t.Errorf("%d looks after a print, and %d before", looks(), before)
	}
}

func TestAYearIsPrintedForBinding(t *testing.T) {
	p, b := certifying(t)
	books := p.nodes[commune].Certification
	for _, book := range []certentry.Book{certentry.Copies, certentry.Signatures} {
		must(t, books.GoOn(t.Context(), p.Accounts["lan"],
			certification.GoOn{Series: books.Current(book), Last: 70, Volume: 2}))
	}
	b.enter(copiesAndSignature...).enter()
	const at = certifyPath + "/books/2026-copies"
	b.get(at).link("/pdf?month=11").pages(1, "Quyển số 02/2026-SCT/BS, tháng 11", "01 – 70 Đã ghi trong sổ giấy",
		"71 25/11/2026 Nguyễn Văn Hải Học bạ", "1 việc chứng thực; 3 bản; phí 12.000 đồng")
	b.get(at).link("/cover").pages(1, "02/2026-SCT/BS", "Mở ngày …", "Khóa ngày …")
	p.later(40 * 24 * time.Hour)
	b = p.nodes[commune].officer(t, "vinh").get(at).link("/close").enter()
	b.link("/closing").pages(1, "Ngày 04 tháng 01 năm 2027", "1 việc (số 71)", "01 – 70: Đã ghi trong sổ giấy", "vinh")
}

func TestAnEstateHasItsPostingNotice(t *testing.T) {
	p, b := certifying(t)
	p.opensBooks()
	b.link("/certify/deed").enter("kind", "division", "paper", "Văn bản phân chia di sản", "sheets", "2", "pages", "3",
		"copies", "4", "a1-identity", haiCard, "property", "Sổ tiết kiệm")
	b.enter("deceased", "Nguyễn Văn Một", "outcome", "later", "posted", "true").enter().sees("In thông báo niêm yết")
	text := b.link("/certify/posting/").pages(1, "Nguyễn Văn Một", "Sổ tiết kiệm", "Nguyễn Văn Hải", firstCode,
		"từ ngày 25/11/2026 đến hết ngày 10/12/2026")
	if strings.Contains(text, haiNumber) {
		t.Errorf("the public notice shows an identity number: %s", text)
	}
	b.get("/vi/desk/dossiers/" + p.nodes[commune].roots()[0].Chain.String()).link("/certify/posting/").printed()
}

func TestAnEntryIsPrintedInTheWordingOfItsDay(t *testing.T) {
	p, b := certifying(t)
	p.opensBooks()
	b.enter(copiesAndSignature...).enter()
	p.Annexes = append(p.Annexes, directory.Annex{
		Name: formula.Annex, From: "2026-11-26", Body: []byte(`{"phrases": {"desk": "Bộ phận Một cửa"}}`),
	})
	p.later(24 * time.Hour)
	b = p.nodes[commune].officer(t, "lan").get(certifyPath)
	b.enter(copiesAndSignature...).enter().link("/print?").printed("Tại Bộ phận Một cửa")
	b.get(certifyPath + "/print?entry=2026-signatures-1").printed("Tại Trung tâm Phục vụ hành chính công")
}
