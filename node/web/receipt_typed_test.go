package web

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/integration/dataset"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/testkit/officetest"
)

// typingNumbers is a commune that certifies, and whose clerk makes the receipts at a provider.
func typingNumbers(t *testing.T) (*province, *browser) {
	p, clerk := certifying(t)
	p.opensBooks()
	setup := payment.Change{Issuer: officetest.Issuer(), Provider: new(receipt.Typed)}
	must(t, p.nodes[commune].Till.SetUpAs(t.Context(), "test", setup))
	return p, clerk
}

// copyAndSignature fills in a visit that makes two dossiers.
func (b *browser) copyAndSignature(card string) *browser {
	b.t.Helper()
	return b.get(certifyPath).enter("identity", card, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "1",
		"p2-paper", "Giấy cam đoan", "p2-copies", "1", "p2-kind", "signature").stays()
}

func TestOneTypedReceiptCoversAVisit(t *testing.T) {
	t.Parallel()
	p, b := typingNumbers(t)
	b.copyAndSignature(haiCard).omits("Biên lai giấy").enter("series", "26TBB", "number", "7").sees("In lời chứng")
	b.get(certifyPath + "/entries/2026-copies-1").sees("26TBB 00000007").omits("MA-THU")
	exports(t, b.link("/books/"), "26TBB 00000007")
	b.get("/vi/desk").omits("chưa nhập số")
	visit := p.nodes[commune].roots()
	b.get("/vi/desk/list?q=00000007").sees(visit[0].Code, visit[1].Code)
	b.get("/vi/desk/cash").omits("sai lệch")

	b.copyAndSignature(haiCard).holds("series", "26TBB", "number", "").sees("Dùng số kế tiếp: 00000008")
	b.enter("number", "7").says("đã ghi cho hồ sơ")

	// The number is free only when both dossiers have given it up.
	for _, s := range visit {
		b.copyAndSignature(baCard).enter("number", "7").says("đã ghi cho hồ sơ")
		b.get("/vi/desk/receipts/"+s.Bill.Payments[0].ID.String()).link("/number/").enter("number", "8").sees("00000008")
	}
	b.copyAndSignature(baCard).enter("number", "7").sees("In lời chứng")
}

func TestAGuessedNumberIsStoredOnlyIfItIsTaken(t *testing.T) {
	t.Parallel()
	p, b := typingNumbers(t)
	b.copyAndSignature(haiCard).enter("series", "26TBB", "number", "7").sees("In lời chứng")

	const guess = "00000008"
	b.beginsVisit(sauCard, "2.000635").confirms("form-copies", "1").sees("Dùng số kế tiếp: " + guess).stores()
	b.copyAndSignature(baCard).sees("Dùng số kế tiếp: " + guess).enter().sees("In lời chứng")
	for _, s := range p.nodes[commune].roots()[2:] {
		b.get("/vi/desk/dossiers/" + s.Chain.String()).omits(guess)
		if got := len(s.Bill.Payments); got != 1 {
			t.Errorf("payments of %s = %d, want 1", s.Code, got)
		}
	}
}

func TestANumberLeftForLaterIsTypedFromTheList(t *testing.T) {
	t.Parallel()
	p, b := typingNumbers(t)
	b.copyAndSignature(haiCard).enter().sees("In lời chứng")
	b.get(certifyPath + "/entries/2026-copies-1").sees("mã thu").omits("MA-THU")
	p.setLine(commune, true)
	p.only(t, directory.Specialist).get("/vi/desk").omits("chưa nhập số")

	b.get("/vi/desk").sees("chưa nhập số: 2").link("/desk/receipts").link("/number/")
	b.enter("series", "26TBB", "number", "9", b.first(`name="(also-\w+)"`), "true")
	if b.path != "/vi/desk/receipts" {
		t.Errorf("the form leads to %s, want the list", b.path)
	}
	b.get("/vi/desk").omits("chưa nhập số")
}

func TestInheritedEntriesAndTheirExportNameTheReceipt(t *testing.T) {
	t.Parallel()
	p, b := typingNumbers(t)
	b.copyAndSignature(haiCard).enter("series", "26TBB", "number", "7").sees("In lời chứng")
	p.staff("dao", island)
	p.setLine(commune, true)
	giveBooksToIsland(t, p)

	n := p.nodes[island]
	n.officer(t, "dao").get(certifyPath + "/entries/2026-copies-1?office=" + string(commune)).sees("26TBB 00000007")

	source := dataset.Source{Env: n.Office.Env, Ledger: &n.Office.Ledger, Looks: &n.Office.Looks}
	batch, err := source.Next(t.Context(), dataset.Request{Purpose: dataset.Statistics})
	must(t, err)
	for _, table := range batch.Tables {
		hasReceipts := table.Name == "thu_phi" || table.Name == "so_chung_thuc"
		if hasReceipts && !strings.Contains(fmt.Sprint(table.Rows), "26TBB 00000007") {
			t.Errorf("%s lacks the receipt: %v", table.Name, table.Rows)
		}
	}
}

func TestIntakeTakesATypedNumber(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)
	setup := payment.Change{Issuer: officetest.Issuer(), Provider: new(receipt.Typed)}
	must(t, p.nodes[firstWard].Till.SetUpAs(t.Context(), "test", setup))

	b.beginsVisit(hoaCard, statusCode).hasControls("pay-number", 1)
	b.confirms("pay-fee-0", "15000", "pay-series", "26TBB", "pay-number", "12").stores()
	b.get("/vi/desk/receipts").sees("ký hiệu 26TBB, số 00000012").omits("Sổ này chỉ ghi số")
}

func TestIntakeQueriesANumberWithoutAPayment(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)

	b.beginsVisit(hoaCard, statusCode).confirms("pay-fee-0", "15000", "pay-means", "0", "pay-number", "12")
	b.enter().says("Có số biên lai nhưng chưa ghi thu")
	b.enter("pay-number", "").stores()
}

func TestNoPaperReceiptIsDemandedOnceTheyHaveEnded(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, firstWard)
	p.setClock(receipt.Mandatory.AddDays(3).Time().Add(9 * time.Hour))
	b := p.nodes[firstWard].officer(t, "xa")

	b.beginsVisit(hoaCard, statusCode).sees("nhập sau").confirms("pay-fee-0", "15000").stores().prints()
	b.get("/vi/desk").sees("Biên lai giấy không còn", "chưa nhập số: 1").link("/desk/receipts").link("/number/")
	b.enter("series", "27TBB", "number", "1").sees("ký hiệu 27TBB, số 00000001")
}

func TestTheDaysReceiptsHaveOneTypedBeforeTheSetup(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, firstWard)
	p.setClock(receipt.Mandatory.AddDays(3).Time().Add(9 * time.Hour))
	b := p.nodes[firstWard].officer(t, "xa")

	b.beginsVisit(hoaCard, statusCode).confirms("pay-fee-0", "15000", "pay-series", "27TBB", "pay-number", "12").stores()
	b.get("/vi/desk/receipts").sees("ký hiệu 27TBB, số 00000012").omits("Sổ này chỉ ghi số")

	b.link("/desk/receipts/").sees("Sửa số đã nhập").link("/replace")
	b.fill("/replace", "series", "27TBB", "number", "20", "reason", "Ghi nhầm").sees("số 00000020")
	b.get("/vi/desk/receipts").sees("số 00000012 Ghi cách xử lý") // only the clerk knows what the provider did
}

func TestTheDaysReceiptsHaveOneMadeElsewhere(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)

	b.beginsVisit(hoaCard, statusCode).confirms("pay-fee-0", "15000", "pay-series", "26TBB", "pay-number", "12").stores()
	b.get("/vi/desk/receipts").sees("26TBB 00000012", "Sổ này chỉ ghi số").omits("Không có biên lai điện tử")
}
