package web

import (
	"strings"
	"testing"
	"time"

	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
	"motcua/node/web/pages/result"
)

// atDistrict brings dossiers to the district's last check, and returns their addresses.
func (p *province) atDistrict(t *testing.T, n int) (citizen, huyen *browser, paths []string) {
	p.staff("xa", commune)
	p.staff("huyen", district)
	p.signing(t)
	citizen = p.nodes[island].registered(t, "hai.nguyen")
	xa, huyen := p.nodes[commune].officer(t, "xa"), p.nodes[district].officer(t, "huyen")
	for range n {
		code := fileWhole(t, citizen, "Vĩnh Hòa")
		p.carry()
		xa.get("/vi/desk/submissions/" + code).fill("/accept").
			link("/step").fill("/step").link("/forward").fill("/forward")
		p.carry()
		huyen.get("/vi/desk/list?view=requests").link("/desk/dossiers/").link("/receive").fill("/receive")
		paths = append(paths, strings.Split(huyen.path, "?")[0])
	}
	return citizen, huyen, paths
}

// funeralFields are what a specialist types into the decision on funeral money.
var funeralFields = []string{
	"field-deceased", "Nguyễn Văn Tám", "field-deceased_born", "1941", "field-deceased_residence", "Thôn Đông",
	"field-died", "02/11/2026", "field-group", "Người cao tuổi", "field-residence", "Thôn Tây",
	"field-amount", "10800000", "field-payout", "cash", "field-proposer", "Trưởng phòng Văn hóa - Xã hội",
}

// proposes fills in what the draft lacks, and proposes it.
func (b *browser) proposes(name string, file []byte, typed ...string) *browser {
	f := b.form("/draft")
	f.action += "?propose"
	for i := 0; i < len(funeralFields); i += 2 {
		if name := funeralFields[i]; f.values.Has("field-deceased") && f.values.Get(name) == "" {
			f.values.Set(name, funeralFields[i+1])
		}
	}
	if !f.values.Has("field-can_cu") && f.values.Get("content") == "" {
		f.values.Set("content", "Chấp thuận đề nghị.")
	}
	return b.attach(f, name, file, typed...)
}

func TestADraftIsProposedSentBackSignedAndTakenBack(t *testing.T) {
	t.Parallel()
	const queue = "/vi" + result.SigningPath
	p := newProvince(t)
	hai, b, paths := p.atDistrict(t, 1)
	at := paths[0]
	template := []byte(b.get("/vi" + result.TemplatesPath + "?procedure=" +
		funeral).sees("{{tờ khai.").link("/file").body)
	b.attach(b.get("/vi"+result.TemplatesPath).form("procedure="), "a.doc", pdf).says("Không đọc được tệp")
	b.attach(b.form("procedure="), "mau.docx", template).says("không điền được mục {{kết quả.")
	b.attach(b.get("/vi"+result.TemplatesPath+"?procedure="+funeral).form("="+funeral), "mau.docx",
		template).sees("mau.docx")

	word := []byte(b.get(at).link("/draft").sees("Nguyễn Văn Hải").link("/draft/source").body)
	printtest.Save(t, "draft.docx", word)
	b.get(at+"/draft").proposes("da sua.docx", word, "title", "").says("Nhập tên loại", "da sua.docx")
	b.proposes("", nil, "title", "Quyết định", "number", "7/QĐ-UBND", "note", "Ý kiến nội bộ").sees("Đã trình ký")
	stale := b.get("/vi/desk").sees("Chờ tôi ký").get(queue + "?all").sees("1 hồ sơ chờ ký").form(queue)
	b.link("/review").sees("Ý kiến nội bộ", "Số: 7/QĐ-UBND", "CHỦ TỊCH").fill("/back").says("Nhập lý do trả lại")
	b.fill("/back", "reason", "Sai nội bộ").sees("Đã trả lại hồ sơ vừa xem").get("/vi/desk").sees("Dự thảo bị trả lại")
	b.get(at+"/draft").sees("Sai nội bộ", "da sua.docx").proposes("", nil)
	b.send(stale, "", nil, "pin", trustmock.PIN).says("Chưa ký H32.", "đã thay đổi")

	seen := b.get(at + "/review").link("/draft/pdf").body
	secret, _ := p.nodes[district].enrol(b)
	form := b.get(at + "/review").fill("/tick").form(queue)
	p.later(2 * time.Hour)
	b.send(form, "", nil, "pin", trustmock.PIN).fill("/desk/confirm", "code", p.code(secret, 0)).sees("1 hồ sơ chờ ký")
	b.fill(queue).says("Nhập mã PIN").fill(queue, "pin", "sai").says("Mã PIN không đúng")
	b.fill(queue, "pin", trustmock.PIN).sees("Đã ký 1 quyết định")
	slim := b.get(at).sees("Chữ ký số hợp lệ").link("/proof").body
	signed := unzipped(t, slim)["ket-qua/01 Quyết định 7-QĐ-UBND.pdf"]
	if printtest.Save(t, "signed.pdf", []byte(signed)); !strings.HasPrefix(signed, seen) {
		t.Error("what was signed is not what was seen")
	}

	b.get(at).link("/undo_decision").fill("/undo_decision", "reason", "Ký nhầm").sees("đã bị thu hồi", "cần trình lại")
	check(t, p.nodes[island].browser(t), signed, "", nil).sees("đã bị thu hồi")
	b.get(queue).link("/review").form("/back") // an outdated proposal can go back to its specialist
	b.link("/draft").proposes("", nil, "number", "8/QĐ-UBND").link("/review").fill(queue, "pin", trustmock.PIN)
	b.get(at).link("/report").fill("/report")
	p.carry()
	const mine = "/vi/dossiers/H32.22327-261125-0001"
	if strings.Contains(hai.get(mine).sees("8-QĐ-UBND", "Ký nhầm").text(), "nội bộ") {
		t.Error("the applicant reads what stays in the office")
	}
	check(t, p.nodes[island].browser(t), hai.get(mine+"/evidence").body, "", nil).sees("Hợp lệ", "Hủy quyết định")
}

func TestAnOutdatedProposalIsNotCounted(t *testing.T) {
	t.Parallel()
	_, b, paths := newProvince(t).atDistrict(t, 1)
	b.get(paths[0]+"/draft").proposes("", nil, "number", "7/QĐ-UBND").get("/vi/desk").sees("Chờ tôi ký")
	exports(t, b.get("/vi"+result.SigningPath), "7/QĐ-UBND")
	b.get(paths[0]+"/decide").fill("/decide", "outcome", "rejected", "reason", "Nhầm").says("Nhập mã PIN ký số")
	b.fill("/decide", "pin", trustmock.PIN).sees()
	b.get(paths[0]).link("/undo_decision").fill("/undo_decision", "reason", "Ký nhầm").sees("cần trình lại")
	b.get("/vi/desk").omits("Chờ tôi ký")
}

func TestTheDraftPageHasThePaperOfEitherOutcome(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesWhole(1, "1.014027")
	papers := func(shown, chosen, other string) {
		t.Helper()
		first, second, _ := strings.Cut(b.body, `class="sheets other if-`+chosen)
		if !strings.Contains(first, shown) || strings.Contains(first, other) || !strings.Contains(second, other) {
			t.Errorf("want %s, and %s once %s is chosen: %s", shown, other, chosen, b.text())
		}
	}
	const decision, notice = ">QUYẾT ĐỊNH<", ">THÔNG BÁO<"

	b.get(at + "/draft")
	papers(decision, "rejected", notice)
	b.attach(b.form("/draft"), "", nil, "outcome", "rejected", "reason", "Chưa đủ tuổi")
	papers(notice, "approved", decision)
	b.get(at + "/step").fill("/step").get(at + "/decide")
	papers(decision, "rejected", notice)
}
