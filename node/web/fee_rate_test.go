package web

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/node/dossier"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/payment"
)

const marriageAgain = "1.004746" // its fee is left to the province's council

func (b *browser) setsRate(amount, from string) *browser {
	b.t.Helper()
	return b.get("/vi"+payment.RatesPath+"?fee="+marriageAgain).
		fill(payment.RatesPath, "fee", marriageAgain, "amount", amount, "from", from, "basis", "Nghị quyết thử nghiệm")
}

func billsAre(t *testing.T, n *node, want ...[2]uint64) {
	t.Helper()
	for i, s := range n.roots() {
		if b := s.Bill; !b.Said || [2]uint64{b.Total(), b.Received()} != want[i] {
			t.Errorf("%s: said %t, %d owed, %d paid, want %v", s.Code, b.Said, b.Total(), b.Received(), want[i])
		}
	}
}

func TestAnUnknownFeeIsEnteredOnceForTheOffice(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	n := p.nodes[commune]
	n.makeReceipts()
	b.takesIn(1, marriageAgain, payment.FeePrefix+"fee-0", "30.000") // typed, and so taken
	b.setsRate("", "25/11/2026").says("Có nội dung cần sửa").setsRate("20.000", "31/02/2026").says("Có nội dung cần sửa")
	b.fill(payment.RatesPath, "from", "25/11/2026", "basis", " ").says("Nhập văn bản quy định")
	b.fill(payment.RatesPath, "basis", "A", "fee", "2.000635").says("danh mục chưa có mức thu")
	b.setsRate("20.000", "01/11/2026").sees("Đã lưu mức thu", "Nghị quyết thử nghiệm", p.Accounts["xa"].Name)
	b.setsRate("90.000", "26/11/2026").takesIn(2, marriageAgain)
	n.browser(t).get("/vi/procedures/"+marriageAgain).sees("20.000", "Mức thu tại", "Nghị quyết thử nghiệm")
	p.nodes[island].browser(t).get("/vi/procedures/" + marriageAgain).omits("20.000")
	b.setsRate("0", "01/11/2026").sees("Đã thay bằng mức nhập sau").takesIn(3, marriageAgain)
	billsAre(t, n, [2]uint64{30_000, 30_000}, [2]uint64{20_000, 20_000}, [2]uint64{0, 0})
}

func TestFeesAreEnteredInOneTable(t *testing.T) {
	t.Parallel()
	const amount, other = "amount-" + marriageAgain, "amount-1.004873"
	p, b := atCounter(t)
	n := p.nodes[commune]
	n.makeReceipts()
	stale := b.get("/vi" + payment.RatesPath).form(payment.RatesPath)

	b.get("/vi" + payment.RatesPath)
	for _, wrong := range []string{"20", "20k", "20.00", "20,5", "-20.000"} {
		b.enter("basis", "Nghị quyết A", amount, wrong, other, "5000")
		b.says("Có nội dung cần sửa", "chưa nhập mức thu nào").holds(amount, wrong, other, "5000", "basis", "Nghị quyết A")
	}
	b.enter(amount, "", "per-"+marriageAgain, "copy").says("Nhập số tiền")
	b.enter(amount, "20.000 đ", "online-"+marriageAgain, "0", "per-"+marriageAgain, "", "per-1.004873", "copy")
	b.sees("Đã lưu mức thu").send(stale, "", nil, "basis", "Nghị quyết B", other, "7.000").sees("Đã lưu mức thu")

	var got []string
	for _, r := range officetest.MustOf(n.Till.OwnRates()) {
		got = append(got, fmt.Sprintf("%s %d/%s/%s %s", r.Procedure, r.Amount, r.Per, r.Channel, r.Basis))
	}
	slices.Sort(got)
	want := []string{
		"1.004746 0//online Nghị quyết A", "1.004746 20000// Nghị quyết A",
		"1.004873 5000/copy/ Nghị quyết A", "1.004873 7000/copy/ Nghị quyết B",
	}
	if !slices.Equal(got, want) {
		t.Errorf("rates = %q, want %q", got, want)
	}

	b.takesIn(1, marriageAgain)
	billsAre(t, n, [2]uint64{20_000, 20_000})
}

func TestAWardsTableHasTheFeeOfAMortgage(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)

	b.get("/vi" + payment.RatesPath)
	b.enter("basis", "Nghị quyết A", "amount-"+mortgageOfLand, "80.000").sees("Đã lưu mức thu", "80.000")
}

func TestWhatIsOwedIsPaidWhereTheResultIsReturned(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	entries := 0
	ready := func(at string) *browser {
		entries++
		b.issues(at, pdf, fmt.Sprint(entries)).sees("Chờ trả")
		return b.get(at + "/return")
	}
	later, unsaid := b.takesIn(1, marriageAgain, payment.FeePrefix+"fee-0", "30.000", payment.FeePrefix+"means", "0"),
		b.takesIn(2, marriageAgain)
	ready(later).sees("30.000").holds(payment.FeePrefix+"means", "").fill("/return", "method",
		"desk").says("Có nội dung cần sửa")
	b.fill("/return", payment.FeePrefix+"means", "1").says("biên lai")
	b.fill("/return", payment.SettleAmount, "40.000", payment.FeePrefix+"series", "AA/26", payment.FeePrefix+"number",
		"0000016").
		says("Có nội dung cần sửa").fill("/return", payment.SettleAmount, "10.000").says("20.000").holds(payment.FeePrefix+
		"means", "")
	const number = payment.FeePrefix + "number"
	form := b.holds(number, "").says("Dùng số kế tiếp: 0000017").form("/return")
	for range 2 { // sent twice, taken once
		b.send(form, "", nil, payment.FeePrefix+"means", "1", number, "0000017").sees("Đã trả kết quả")
	}
	ready(unsaid).fill("/return", "method", "desk", payment.FeePrefix+"means", "2").says("Nhập số tiền")
	b.fill("/return", payment.FeePrefix+"fee-0", "15.000", number, "0000018").sees("Đã trả kết quả", "0000018")
	billsAre(t, p.nodes[commune], [2]uint64{30_000, 30_000}, [2]uint64{15_000, 15_000})
	for _, s := range p.nodes[commune].roots() {
		if s.Status != dossier.StatusReturned || !strings.HasPrefix(s.Bill.Payments[0].Series, "AA") {
			t.Errorf("%s is %s", s.Code, s.Status)
		}
	}
}
