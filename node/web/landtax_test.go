package web

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/node/integration/national"
	"motcua/node/testkit/mock/nationmock"
	"motcua/node/testkit/officetest"
)

// takesPushes connects the bridge as to a real adapter, and has the mock push to its portal.
func (j joined) takesPushes() {
	secret := filepath.Join(j.t.TempDir(), "secret")
	must(j.t, os.WriteFile(secret, []byte("s3cret"), 0o600))
	j.nodes[district].Bridge.Connect(national.NewClient(national.Settings{
		URL: j.address + nationmock.AdapterPath, Secret: secret, Unit: "H32", PushSecret: secret,
	}), time.Minute)
	j.nation.PushTo(j.nodes[district].url, nil)
}

// took checks the answer to a push, and carries the push to its offices.
func (j joined) took(reply nationmock.Reply, err error) {
	j.t.Helper()
	if j.pass(); err != nil || reply.Code != national.Taken {
		j.t.Fatal(reply, err)
	}
}

// taxes pushes a notice with two lines, and returns the payment of its sum.
func (j joined) taxes(code string) nationmock.Tax {
	j.pass()
	tax := nationmock.Tax{Dossier: code, Number: "LTB26/TB-THU", TaxCode: "8000000001", Amount: 1_250_000}
	use := tax
	use.What, use.Amount = "Tiền sử dụng đất", 48_000_000
	j.took(j.nation.PushTaxNotices(j.t.Context(), tax, use))
	tax.Amount += use.Amount
	return tax
}

func (b *browser) seesTheTaxNotice() *browser {
	b.t.Helper()
	return b.sees("Thông báo thuế số LTB26/TB-THU", "Tiền sử dụng đất: 48.000.000", "Tổng cộng: 49.250.000")
}

func TestLandTaxIsShownToTheApplicantAtAnyPortal(t *testing.T) {
	t.Parallel()
	j := joinNation(t)
	j.takesPushes()
	hai, code := j.nodes[island].registered(t, "hai.nguyen"), "H32.22327-261125-0001"
	alias := fileCopies(t, hai)
	j.carry()
	j.desk.get("/vi/desk/submissions/" + alias).fill("/accept")
	tax := j.taxes(code)
	hai.at(j.nodes[district]).get("/vi/dossiers/" + code).seesTheTaxNotice().sees("chưa báo khoản nộp")
	j.took(j.nation.PushTaxPayment(t.Context(), tax))
	j.setLine(island, false)
	hai.get("/vi/dossiers/" + code).seesTheTaxNotice().sees("báo đã nộp 49.250.000").lacks("Chứng từ trên Cổng")
}

func TestLandTaxWaitsUntilAnOfficerRecordsIt(t *testing.T) {
	t.Parallel()
	j := joinNation(t)
	j.takesPushes()
	b := receivedAt(t, j.province, district, "1.012817")
	at := b.path
	doesAct(b, "/ask_duty")
	tax := j.taxes(j.nodes[district].roots()[0].Code)
	b.get("/vi/desk").sees("Thuế đất chờ ghi nhận").link("/national/taxes").sees(tax.Dossier, "Có thông báo thuế")
	doesWithFile(b.link("/desk/dossiers/").seesTheTaxNotice(), "/answer", "verdict", "1", "amount", "49.250.000")
	b.get("/vi/desk").lacks("Thuế đất chờ ghi nhận")

	applicant := j.nodes[district].browser(t).get("/vi/track").fill("/track", "code", tax.Dossier, "last", "0123")
	applicant.sees("Nộp tiền theo thông báo").omits("Không cần làm gì")

	tax.Failed = true
	j.took(j.nation.PushTaxPayment(t.Context(), tax))
	b.get(at).sees("không xác nhận khoản nộp 49.250.000")
	b.get("/vi/desk").lacks("Thuế đất chờ ghi nhận")
	tax.Failed = false
	j.took(j.nation.PushTaxPayment(t.Context(), tax))
	b.get("/vi/desk/national/taxes").sees("Có chứng từ").link("/desk/dossiers/").sees("Chứng từ trên Cổng")
	b.lacks("không xác nhận")
	doesWithFile(b, "/settle_duty", "how", "1")
	b.get("/vi/desk/national/taxes").sees("Không có hồ sơ nào")
}

func TestTrackingMentionsATaxThatBeganAfterTheDueDate(t *testing.T) {
	t.Parallel()
	const late, tax = "Đã qua ngày giờ hẹn trả", "Nếu có thông báo thuế"
	p := newProvince(t)
	n := p.nodes[district]
	at := receivedAt(t, p, district, "1.012817").path
	track := func() *browser {
		return n.browser(t).get("/vi/track").fill("/track", "code", n.roots()[0].Code, "last", "0123")
	}

	p.later(33 * 24 * time.Hour)
	track().sees(late).omits(tax)

	doesAct(n.officer(t, "chu").get(at), "/ask_duty")
	track().sees(late, tax)
}

func TestAPushedFilingWaitsForAHeadToNameItsOffice(t *testing.T) {
	t.Parallel()
	j := joinNation(t)
	j.takesPushes()
	code, reply, err := j.nation.PushPromotion(t.Context(), nationmock.Promotion{
		Procedure: copies, Trader: "Doanh nghiệp thử", TaxCode: "4200000000", Notice: officetest.PDF,
	})
	if err != nil || reply.Code != national.Taken {
		t.Fatal(reply, err)
	}
	leader := j.nodes[district].officer(t, "huyen").get("/vi/desk/national").sees(code, "không nêu cơ quan")
	leader.link("/strays/").fill("/assign", "office", string(commune))
	j.pass()
	j.desk.get("/vi/desk/list").fill("/desk/find", "find", code).link("/desk/submissions/").sees("thong-bao.pdf")
}
