package web

import (
	"bytes"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier/indicator"
	"motcua/node/testkit/officetest"
)

// sweepAfter lets time pass, and has all nodes raise what stands still.
func (p *province) sweepAfter(t *testing.T, d time.Duration) {
	p.later(d)
	for _, n := range p.nodes {
		officetest.Must(t, n.Watch.Sweep(t.Context()))
	}
	p.carry()
}

func TestAllReadTheSameWordsOfWhatStandsStill(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	alias := file(t, hai, "Vĩnh Hòa")
	p.sweepAfter(t, 6*24*time.Hour)
	words := []string{
		"phường Vĩnh Hòa chưa trả lời về việc tiếp nhận hồ sơ; hạn là 26/11/2026",
		"Đã báo lên Ủy ban nhân dân thành phố Nha Trang lúc 01/12/2026",
	}
	p.nodes[district].officer(t, "huyen").get("/vi/desk").link("/desk/raised").sees(words...).lacks("Nguyễn Văn Hải")
	hai.get("/vi/sign-in").signInAs("hai.nguyen").get("/vi/dossiers/" + alias).sees(words...)
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk").link("/desk/raised").sees(words...).link("/desk/submissions/").fill("/accept")
	xa.get("/vi/desk/raised").sees("Chưa có việc nào cần nhắc")
	hai.get("/vi/dossiers/" + alias).lacks("Đã báo lên")
}

func TestAHeadLearnsWhyInTwoClicks(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	alias := file(t, p.nodes[commune].registered(t, "hai.nguyen"), "Vĩnh Hòa")
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	xa.link("/step").fill("/step").link("/forward").fill("/forward")
	p.sweepAfter(t, 48*time.Hour)

	xa = p.nodes[commune].officer(t, "xa").get("/vi/desk/outages")
	xa.attach(xa.form("/outages"), "tb.pdf", officetest.PDF, "from", "hôm qua").says("phải có ngày và giờ")
	xa.attach(xa.form("/outages"), "tb.pdf", officetest.PDF, "other", "Điện lưới", "from", "8h 26/11/2026").
		sees("Từ 26/11/2026 08:00, chưa khôi phục").fill("/order", "number", "12/TB", "field", "*").sees("sẽ được lùi").
		fill("/end", "to", "26/11/2026 10:00").sees("Đã lùi hạn trả của 1 hồ sơ")
	if xa.link("/notice"); xa.body != string(officetest.PDF) {
		t.Errorf("the announcement is %.40q", xa.body)
	}

	p.sweepAfter(t, 17*24*time.Hour)
	p.setLine(commune, false)
	const cause = "thành phố Nha Trang: mất 12 ngày 6 giờ, trong khi quy định là"
	xa = p.nodes[commune].officer(t, "xa").get("/vi/desk/menu") // with all roles, the sidebar has no room for it
	xa.link("/desk/lead").link("/lead/index").sees("Tiến độ giải quyết 0 / 20", "Tổng cộng 0 / 40 100")
	xa.get("/vi/desk/lead").sees("thành phố Nha Trang đã 12 ngày 6 giờ (quy định", "Xin lỗi, hẹn lại")
	xa.link("/desk/time/").sees(cause, "Gián đoạn: Điện lưới 2 giờ", "Tổng cộng 13 ngày", "hạn trả được lùi từ")
	exports(t, xa.get("/vi/desk/lead"), cause)
	exports(t, xa.get("/vi/desk/lead/late"), cause)
}

func TestAPublishedFormTakesThePlaceOfTheBuiltInOne(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	alias := file(t, p.nodes[commune].registered(t, "hai.nguyen"), "Vĩnh Hòa")
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	body := bytes.ReplaceAll(indicator.Builtin(), []byte("Từ kỳ trước"), []byte("Cột khác"))
	body = bytes.ReplaceAll(body, []byte(`"carried"`), []byte(`"begun"`))
	p.Annexes = []directory.Annex{{Name: indicator.Annex, From: "2026-12-01", Body: body}}
	xa.get("/vi/desk/figures?to=30/11/2026").sees("09/2026/TT-BTP", "Chưa đối chiếu", "Tổng cộng 1 1 0 0")
	xa.get("/vi/desk/figures").sees("Cột khác", "Tổng cộng 1 1 0 1").link("as=csv").says("Cột khác")
}
