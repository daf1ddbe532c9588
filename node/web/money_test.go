package web

import (
	"context"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/store/countersign"
)

// Up to 0.7 a clerk could refund alone, and nothing recorded that.
func TestARefundThatNobodyHasConfirmedWaitsForASecondOfficer(t *testing.T) {
	t.Parallel()
	const matters, agrees = "/vi/desk/money", "Sổ sách khớp nhau"
	p, lan := certifying(t)
	p.opensBooks()
	n := p.nodes[commune]
	n.SecondOfficer.Set(func(context.Context, directory.Account, countersign.Step) (countersign.Write, error) {
		return countersign.Unrecorded, nil
	})
	lan.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "5").enter()

	page := "/vi/desk/dossiers/" + n.roots()[0].Chain.String()
	payment := func() string {
		p.Now = p.Now.Add(time.Minute)
		all := n.roots()[0].Bill.Payments
		return all[len(all)-1].ID.String()
	}
	refund := func(amount string) {
		lan.get(page+"/refund").fill("/refund", "payment", payment(), "amount", amount, "reason", "Thu thừa").sees()
	}
	replace := func(means string) {
		lan.get("/vi/desk/receipts/"+payment()+"/replace").fill("/replace", "means", means, "reason", "Ghi nhầm").sees()
	}

	refund("1000")
	p.Now = p.Now.Add(time.Minute)
	vinh := n.officer(t, "vinh").get(matters).sees("Hoàn hoặc hủy 1.000") // before the pile is confirmed
	vinh.get(certifyPath+"/pile").enter("all", "shown")
	early := vinh.get(matters).first(`value="([^"]+/fee_refunded)"`)
	vinh.fill(matters, "matter", early, "reason", "Đã đếm lại").sees()
	replace("1")
	vinh.get("/vi/desk/audit").fill("/desk/audit").sees(agrees)

	refund("3000")
	replace("2")
	payment()
	lan.get(page+"/charge").fill("/charge", "fee-0", "14.000", "reason", "Giảm").sees()
	vinh.get("/vi/desk").sees("3 khoản tiền hoặc hồ sơ cần kiểm tra").omits(agrees)
	vinh.link("/desk/audit").sees("Hoàn hoặc hủy 3.000", "hình thức nộp của 16.000", "Giảm mức thu 2.000").omits(agrees)
	vinh.get(certifyPath+"/books").sees("được hoàn 3.000", "Thu thừa")
	lan.get(matters).sees("Thu thừa").omits("Xác nhận đã kiểm tra")

	id := vinh.get(matters).first(`value="([^"]+/fee_refunded)"`)
	vinh.fill(matters, "matter", id).says("Nhập căn cứ")
	vinh.fill(matters, "reason", "Đã hỏi người nộp").sees("Giảm mức thu").omits("Hoàn hoặc hủy")
	vinh.fill(matters, "reason", "Biên bản 1", "day", "25/11/2026").says("trước hôm nay")
	vinh.get("/vi/desk/cash").sees("Đã hỏi người nộp")

	p.Now = p.Now.Add(24 * time.Hour)
	lan = n.officer(t, "lan").get("/vi/desk").sees("Ngày chưa chốt quỹ: 1")
	lan.link("/desk/cash?day").fill("/desk/cash", "counted", "0", "to", "Hoa").sees()
	vinh = n.officer(t, "vinh").get(matters).fill(matters, "reason", "Biên bản 1", "day", "25/11/2026")
	vinh.get("/vi/desk").sees(agrees).omits("chưa chốt quỹ")
}

func TestAFormStaysUntilItIsConfirmed(t *testing.T) {
	t.Parallel()
	p, lan := certifyingIn(newProvince(t).byDefault())
	p.opensBooks()
	n := p.nodes[commune]
	n.Accounts.RefreshStaff(t.Context())
	lan.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "5").enter()

	paid := n.roots()[0].Bill.Payments[0].ID.String()
	lan.get("/vi/desk/receipts/"+paid+"/replace").fill("/replace", "means", "2", "reason", "Ghi nhầm")
	lan.says("cần cán bộ thứ hai")

	vinh := n.officer(t, "vinh").get(confirmationsPage).sees("Refund or reversal of", "Ghi nhầm")
	vinh.fill(confirmationsPage).sees("Your colleague can continue")
	lan.fill("/replace").sees().omits("cần cán bộ thứ hai")
	vinh.get("/vi/desk/cash").sees("tiền mặt 20.000", "theo đề nghị của")
	vinh.get("/en/desk/cash").sees("at the request of")
}

func TestARefundTakesNoMoreThanWasAskedAndItsRestHasAnotherReceipt(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, birthAlone, "form-copies_wanted", "true", "form-copies", "3")
	b.takesCash(at)
	refund := func(typed ...string) *browser {
		payment := b.get(at + "/refund").first(`name="payment" value="(\w{64})"`)
		return b.fill("/refund", append(typed, "payment", payment, "reason", "Thu thừa")...)
	}

	refund("amount", "8.000", "series", "", "number", "").says("Có nội dung cần sửa")
	refund("amount", "8.000", "series", "AA/26P", "number", "7").says("Biên lai 7 bị hủy")
	refund("amount", "8.000", "series", "AA/26P", "number", "8").sees("16.000")

	refund().says("đã có lần hoàn tiền") // as the browser shows the form after Back
	refund("whole", "true").sees("Còn phải nộp 16.000")
}
