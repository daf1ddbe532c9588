package web

import (
	"testing"
	"time"

	"motcua/node/dossier/certentry"
)

const (
	copyEntry = certifyPath + "/entries/2026-copies-"
	disagrees = "Các mục chưa khớp"
)

func TestSettlingAnEntryThatIsMadeAgain(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "20").enter().sees("Đã thu 80.000")
	b.get(copyEntry+"1/strike").enter("why", "Gõ nhầm").link("/certify?dossier=")
	b.enter("p1-copies", "2").stays().sees("Phí tính lại 8.000", "Hoàn tiền mặt 72.000")
	sent := *b.last()
	b.send(sent, "", nil).send(sent, "", nil).sees("Bản sao: số 02", "Đã thu 8.000")
	b.get(copyEntry+"2").sees(" 8.000", "26TAA 00000002").omits("26TAA 00000001")
	b.link("/strike").enter("why", "Thêm bản").link("/certify?dossier=").enter("p1-copies", "3").sees("Thu thêm 4.000")
	b.enter("means", "2").sees("Đã thu 12.000")
	b.get(certifyPath + "/books").sees("phí 12.000")
	for _, path := range []string{"cash", "takings", "receipts"} {
		b.get("/vi/desk/"+path).sees("Tiền mặt 8.000", "Chuyển khoản 4.000", "thay thế bằng biên lai 26TAA 00000002",
			"Chốt quỹ và bàn giao")
	}
}

func TestSettlingOneOfTwoPapers(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "1", "p1-copies", "9",
		"p2-paper", "Hộ chiếu", "p2-pages", "1", "p2-copies", "5").enter().sees("Đã thu 28.000")
	b.get(copyEntry+"1/strike").sees("Hoàn tiền mặt 18.000").enter("why", "Không lấy", "then", "refund")
	b.omits("Xử lý chênh lệch").link("/receipts/").sent("%PDF")
	b.get(copyEntry+"2").sees("10.000", "26TAA 00000002").link("/desk/dossiers/").sees("Đã nộp đủ")
	b.omits("Giấy xác nhận thu phí").link("/refund")
	b.fill("/refund", "payment", paymentNamed(t, b, "00000002"), "amount", "11.000", "reason", "Giảm").says("vượt quá")
	b.fill("/refund", "amount", "3.000").sees("Đã nộp đủ")
	b.get(copyEntry+"2").sees("7.000", "26TAA 00000003")
	b.get("/vi/desk/cash").sees("Tất cả 7.000")
}

func TestSettlingWhatTheClosingsList(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.get("/vi/desk/cash").omits(disagrees).get(certifyPath)
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "1", "p1-copies", "9",
		"p2-paper", "Hộ chiếu", "p2-pages", "1", "p2-copies", "5").enter()
	b.get(copyEntry+"1/strike").enter("why", "Sai")
	b.get("/vi/desk/cash").sees(disagrees, "Sổ chứng thực ghi 10.000", "đã thu 28.000", "số 02 chưa ký")
	b.fill("/cash", "counted", "28.000", "to", "Thủ quỹ").isAt("/vi/desk/cash/")

	p.later(40 * 24 * time.Hour)
	p.setLine(commune, true)
	b = p.nodes[commune].officer(t, "vinh")
	closing := certifyPath + "/books/2026-copies/close"
	b.get(closing).sees("Sổ chứng thực ghi 10.000", "số 02 chưa ký")
	b.link("/settle/").sees("Hoàn tiền mặt 18.000").enter().sees("Đã nộp đủ")
	b.get(closing).sees("số 02 chưa ký").omits("Sổ chứng thực ghi")
	b.get("/vi/desk/cash").omits(disagrees).fill("/cash", "counted", "0", "to", "Thủ quỹ")
	b.isAt("/vi/desk/cash/").sees("chi từ quỹ 18.000")
}

func TestAnExemptCertificationNamesItsGround(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "3").sees("12.000")
	b.enter("exemption", "theo Quyết định 12").stays().omits("12.000").enter().sees("Bản sao: số 01")
	b.get(copyEntry+"1/strike").enter("why", "Sai").link("/certify?dossier=").enter("p1-copies", "4").enter()
	b.get(copyEntry + "2").sees("theo Quyết định 12")
	b.get("/vi/desk/cash").sees("Không có khoản thu nào").omits("Sổ chứng thực ghi")
}

func TestPayingLaterKeepsTheButtonThatConfirmsDocuments(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	const confirms = "Đủ giấy tờ, tiếp nhận"
	b.enter("identity", haiCard, "q", "1.000894").sees(confirms)
	b.enter("pay-means", "0", "look", "stay").sees(confirms)
	b.enter("look", "next").sees(confirms)
}

func TestTheSlipOfAPartRefundSaysWhatGoesBack(t *testing.T) {
	t.Parallel()
	p, b, _ := withOpenBooks(t)
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "20").enter()
	b.get(copyEntry+"1/strike").enter("why", "Gõ nhầm").link("/certify?dossier=").enter("p1-copies", "2").enter()
	slip := "/vi/desk/letters/" + p.nodes[commune].roots()[0].Chain.String() + "/refunded"
	b.get(slip).sees("Số tiền: 72.000", "đã nộp: 80.000", "26TAA 00000001", "Biên lai thay thế: 26TAA 00000002")
	b.get(copyEntry+"2/strike").enter("why", "Không lấy", "then", "refund")
	b.get(slip).sees("Số tiền: 8.000").omits("Biên lai thay thế")
}

func TestARefundIsFoundByTheNumberOfItsPaper(t *testing.T) {
	t.Parallel()
	const number = "01/XNH-TTPVHCC"
	p, b, _ := withOpenBooks(t)
	b.enter(oneCopy...).enter()
	code := p.nodes[commune].roots()[0].Code
	b.seeksInBox(number).omits(code)
	b.get(copyEntry+"1/strike").enter("why", "Không lấy", "then", "refund")
	b.seeksInBox("02/XNH-TTPVHCC").omits(code)
	b.seeksInBox(number).sees(code).link("/refunded").sent("%PDF")
}

func TestARefundedDocumentIsNotOfferedAgain(t *testing.T) {
	t.Parallel()
	const again = "Sửa và vào sổ lại"
	p, b, _ := withOpenBooks(t)
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "1", "p1-copies", "2",
		"p2-paper", "Hộ chiếu", "p2-pages", "1", "p2-copies", "5").enter()
	b.get(copyEntry+"1/strike").enter("why", "Không lấy").sees(again).link("/desk/dossiers/").sees(again)
	b.link("/settle/").enter().sees("Đã nộp đủ").omits("vào sổ lại")
	p.later(time.Minute)
	b.get(copyEntry+"2/strike").enter("why", "Sai tên").sees(again)
	b.get(copyEntry + "1").omits(again)
	b.get(copyEntry+"2").link("/certify?dossier=").holds("p1-paper", "Hộ chiếu").enter("p1-paper", "Bằng lái").enter()
	b.get(copyEntry + "3").sees("Bằng lái").link("/desk/dossiers/").omits("vào sổ lại")
}

func TestTheBookOfAClosedYearShowsARefund(t *testing.T) {
	t.Parallel()
	p, b, _ := withOpenBooks(t)
	b.enter(oneCopy...).enter()
	p.later(40 * 24 * time.Hour)
	p.setLine(commune, true)
	n := p.nodes[commune]
	must(t, n.Certification.Close(t.Context(), p.Accounts["vinh"], certentry.Series{Year: 2026, Book: certentry.Copies}))
	b = n.officer(t, "vinh").get(copyEntry + "1").omits("sau khi khóa sổ").link("/desk/dossiers/").link("/refund")
	b.fill("/refund", "payment", paymentNamed(t, b, "00000001"), "amount", "500", "reason", "Giảm")
	b.get(certifyPath+"/books/2026-copies").sees("phí 2.000", "sau khi khóa sổ: phí 1.500", "27TAA 00000001")
}
