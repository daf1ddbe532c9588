package web

import (
	"path"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
)

// receivedAt has a counter receive a dossier of its own office, and opens its page.
func receivedAt(t *testing.T, p *province, at directory.OfficeCode, procedure string) *browser {
	p.staff("chu", at)
	who := dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"}
	visit := counter.Visit{Procedure: procedure, Applicant: who, Intake: dossier.Intake{CardSeen: true}}
	s, err := p.nodes[at].Reception.Receive(t.Context(), p.Accounts["chu"], visit, "")
	must(t, err)
	return p.nodes[at].officer(t, "chu").get("/vi/desk/dossiers/" + s.Chain.String())
}

// doesAct follows the link to an act and sends its form.
func doesAct(b *browser, name string, typed ...string) *browser {
	b.t.Helper()
	return b.link(name).fill(name, typed...)
}

func doesWithFile(b *browser, name string, typed ...string) *browser {
	b.t.Helper()
	return b.attach(b.link(name).form(name), "van-ban.pdf", pdf, typed...)
}

func TestLiaisonPagesOfAConsultation(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	b := receivedAt(t, p, district, "1.009994")
	at := b.path
	doesAct(b, "/consult", "note", "Có lấn hẻm?", "office-1", string(commune), "office-2", string(island),
		"until-2", "29/11/2026").says("Chọn một ngày làm việc")
	b.fill("/consult", "until-2", "8/12/2026").sees("nơi nhận chưa nhận được", "07/12/2026", "08/12/2026")
	p.carry()
	chain, err := digest.Parse(path.Base(at))
	must(t, err)
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/dossiers/" + dossier.ChildID(chain, 0).String())
	xa.omits("Trang tra cứu ghi").omits("Hạn trả 07/12/2026").sees("Hạn xử lý 07/12/2026")
	doesAct(xa.sees("đề nghị cho ý kiến", "Có lấn hẻm?"), "/receive")
	doesWithFile(xa, "/opine", "verdict", "2", "reason", "Lấn 0,5 m").sees("Không đồng ý")
	p.carry()
	p.later(14 * 24 * time.Hour)
	b = p.nodes[district].officer(t, "chu").get(at).sees("Lấn 0,5 m", "van-ban.pdf", "Quá hạn trả lời")
	doesAct(b, "/lapse").sees("coi như đồng ý")
}

func TestLiaisonPagesOfAFinancialDuty(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b := receivedAt(t, p, district, "1.012817") // its route has no step for it
	at := b.path
	doesAct(b, "/ask_duty").sees("Thời hạn tạm dừng từ", "Cơ quan thuế đang xác định")
	doesWithFile(b, "/answer", "verdict", "1", "amount", "5.000.000").sees("5.000.000").lacks("Hẹn lại ngày")
	p.later(48 * time.Hour)
	b = p.nodes[district].officer(t, "chu").get(at)
	doesWithFile(b, "/settle_duty", "how", "1").sees("Đã nộp đủ", "hạn trả lùi từ", "25/12/2026")
}
