package web

import (
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/node/dossier/form"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/result"
)

func TestNoPaperIsRecordedThatNobodyConfirmed(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral, "confirm", "store").holds("has-death_record", "") // not yet shown
	b.enter().sees("Chưa xác nhận giấy tờ").enter().omits(firstCode)
	b.enter("lacks-has-death_record", "true", "lacks-has-request", "true").stores()
	if in := p.nodes[commune].roots()[0].Submission.Intake; len(in.Papers) != 0 {
		t.Errorf("recorded %+v", in.Papers)
	}
	b.link("/desk/dossiers/").sees("chưa ghi nhận giấy tờ nào", "Còn thiếu").omits("đầy đủ")
	b.get("/vi/desk/slips/" + firstCode).sees("Không nhận giấy tờ nào")
	p.nodes[commune].browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "0123").omits("đầy đủ")

	b.get(counterPath).enter("identity", sauCard, "q", funeral).confirms().holds("has-death_record", "true").enter()
	at := b.link("/desk/dossiers/").sees("Đã nhận tại quầy").omits("Còn thiếu").path
	b.get(at + "/scan").omits("Còn thiếu").get(at + "/ask").sees("Đã nộp: Bản chụp: 1")
}

func TestWhatIsDoneAtTheCounterMissesNothing(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	p.nodes[commune].makeReceipts()
	b.link("/counter/copies").enter("p1-name", "Lê Ba", "p1-pages", "1", "p1-copies", "1").enter()
	b.link("/desk/dossiers/").sees("giải quyết ngay tại quầy").omits("Còn thiếu")
}

func TestAPaperBroughtLaterIsNotMissing(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral).confirms().enter("has-death_record", "", "outcome", "ask").enter()
	b.link("/desk/dossiers/").sees("Thiếu giấy tờ bắt buộc").link("/rectify")
	b.enter("name", "Nguyễn Văn Hai", "reason", "Theo thẻ").sees("Nguyễn Văn Hai").prints()
	b.link("/complete").holds("on-paper-death_record", "").enter("on-paper-death_record", "certified")
	b.sees("Sao y: 1").omits("Thiếu giấy tờ bắt buộc").fill("/accept")
	b.get("/vi/desk/slips/"+firstCode).sees("Nguyễn Văn Hai", "chứng tử")
	if s := p.nodes[commune].roots()[0]; s.Paused() || len(s.Corrections) != 2 {
		t.Errorf("paused: %v, %+v", s.Paused(), s.Corrections)
	}
}

func TestADossierOnPaperIsCorrectedAndCompleted(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiNumber, "name", "Nguyễn Văn Hãi", "q", funeral).enter("lacks-has-death_record",
		"true").stores()
	at := b.link("/desk/dossiers/").path
	slip := b.get("/vi/desk/slips/" + firstCode + "/pdf").body
	b.get(at).link("/rectify").enter("reason", "Không đổi gì").says("Không có gì khác")
	b.enter("name", "Nguyễn Văn Hải", "identity", "0561", "phone", "12", "form-deceased_on", "31/02", "reason", "")
	b.says("12 chữ số", "điện thoại", "lý do").holds("name", "Nguyễn Văn Hải")
	b.enter("identity", haiNumber, "phone", "0905 123 456", "form-deceased_on", "02112026", "has-death_record", "true",
		"form-deceased_name", "Lê <b> Năm", "extra-0", "Sổ hộ nghèo", "extra-0-plain", "2", "filer-name", "Trần Thị Sáu",
		"right", "related", "relation", "mẹ", "reason", "Nhập theo tờ khai")
	b.sees("Đã đính chính", "“Nguyễn Văn Hãi” sửa thành “Nguyễn Văn Hải”", "Nhập theo tờ khai", "02/11/2026",
		"Lê <b> Năm", "Sổ hộ nghèo Bản chụp: 2", "Người nộp thay Họ và tên Trần Thị Sáu").omits("chưa ghi nhận").prints()
	b.link("/letters/").sees("Nguyễn Văn Hải", "bản đính chính lần 1", "Nhập hoặc sửa 2 mục")
	if !strings.HasPrefix(slip, "%PDF") || b.get("/vi/desk/slips/"+firstCode+"/pdf").body != slip {
		t.Error("the first slip has changed")
	}
	b.get(at).link("/rectify").enter("reason", "Không đổi gì").says("Không có gì khác")
	p.nodes[commune].browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "3456").sees("đã đính chính")
	b.get(counterPath).enter("identity", haiNumber).holds("name", "Nguyễn Văn Hải", "phone", "0905123456")
}

func TestTwoWindowsCorrectOneDossier(t *testing.T) {
	t.Parallel()
	const hoi, hao = "Nguyễn Văn Hợi", "Nguyễn Văn Hảo"
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral).confirms().enter().link("/desk/dossiers/").link("/rectify")
	window := func() formSeen {
		f := *b.last()
		f.values = maps.Clone(f.values)
		f.values.Set("once", b.get(b.path).last().values.Get("once"))
		return f
	}
	one, two, three := window(), window(), window()
	for range 2 {
		b.send(one, "", nil, "name", hoi, "form-deceased_name", "Năm", "has-death_record-plain", "3", "reason", "a").sees()
	}
	b.send(two, "", nil, "phone", "0905123456", "form-deceased_on", "02112026", "reason", "b").sees("Đã đính chính")
	b.send(three, "", nil, "name", hao, "reason", "c").says("vừa được đính chính thành “" + hoi)
	b.holds("name", hao, "phone", "0905123456", "form-deceased_name", "Năm").enter().sees(hoi + "” sửa thành “" + hao)
	s := p.nodes[commune].roots()[0]
	d := s.Details()
	if len(s.Corrections) != 3 || d.Applicant.Phone == "" || d.Papers[1].Copies != 3 ||
		!strings.Contains(string(d.Answers), "Năm") || !strings.Contains(string(d.Answers), "2026-11-02") {
		t.Errorf("after %d corrections: %+v %s", len(s.Corrections), d, d.Answers)
	}
}

func TestTheApplicantReadsTheCorrectionAtAnotherPortal(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	alias := file(t, hai, "")
	p.carry()
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	at := "/vi/desk/dossiers/" + p.nodes[commune].roots()[0].Chain.String() + "/rectify"
	xa.get(at).enter("address", "12 Trần Phú", "reason", "Theo sổ").sees("Đã đính chính")
	p.carry()
	hai.get("/vi/dossiers/"+firstCode).sees("đã đính chính", "12 Trần Phú", "Theo sổ", "Giấy đã đính chính").prints()
	p.setLine(commune, false)
	hai.get("/vi/dossiers/"+firstCode).sees("12 Trần Phú", "Theo sổ")
	if hai.get(at); hai.status == http.StatusOK && strings.Contains(hai.body, "was-name") {
		t.Error("an applicant opens the desk's form")
	}
}

func TestAFeeThatRestedOnACorrectedAnswerFollowsIt(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	p.nodes[commune].makeReceipts()
	b.enter("name", "Lê Ba", "q", "2.000635").confirms("form-copies", "2").enter().link("/desk/dossiers/")
	b.link("/rectify").enter("form-copies", "3", "reason", "Cần ba bản").sees("24.000", "Còn phải nộp 8.000")
	billsAre(t, p.nodes[commune], [2]uint64{24_000, 16_000})
}

func TestADraftThatUsedTheOldValueSaysSoAndIsNotSigned(t *testing.T) {
	t.Parallel()
	const queue, changed = "/vi" + result.SigningPath, "“Nguyễn Văn Hải” sửa thành “Nguyễn Văn Hài”"
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 1)
	at := paths[0]
	word := []byte(b.get(at+"/draft").proposes("", nil, "number", "7/QĐ-UBND").get(at + "/draft/source").body)
	b.get(at + "/review").fill("/tick").get(at).link("/rectify").sees("được gửi đến")
	b.enter("name", "Nguyễn Văn Hài", "reason", "Theo thẻ").sees("Đã gửi đính chính", "đang chờ", changed)
	stale := b.get(at + "/review").sees("đính chính đang chờ").form(queue)
	p.carry()
	p.carry()
	b.get(at).sees(changed).omits("đang chờ Ủy ban")
	for _, page := range []string{"/draft", "/review"} {
		b.get(at+page).sees("chưa ký được", "Hồ sơ đã đính chính Họ và tên: "+changed)
	}
	b.send(stale, "", nil, "pin", trustmock.PIN).get(at).omits("Phê duyệt")

	b.get(at+"/draft").proposes("cu.docx", word).get(at+"/review").sees("vẫn còn nội dung cũ", changed)
	b.get(at+"/draft").proposes("", nil, "source", "template").get(at + "/review").sees("Nguyễn Văn Hài")
	b.omits("vẫn còn nội dung cũ").omits("chưa ký được").fill(queue, "pin", trustmock.PIN)
	b.get(at).link("/rectify").sees("không sửa kết quả").enter("name", "Nguyễn Văn Hai", "reason", "Theo sổ")
	p.carry()
	p.carry()
	b.get(at).sees("sau khi kết quả đã ký")
}

func TestBothOfficesAreWarnedOfAResultThatCrossedACorrection(t *testing.T) {
	t.Parallel()
	const warning = "có thể đến đó sau khi đã ký"
	p := newProvince(t)
	_, huyen, paths := p.atDistrict(t, 1)
	xa := p.nodes[commune].officer(t, "xa")
	at := "/vi/desk/dossiers/" + p.nodes[commune].roots()[0].Chain.String()
	xa.get(at+"/rectify").enter("name", "Nguyễn Văn Hài", "reason", "Theo thẻ").omits(warning)
	p.later(time.Minute)
	huyen.get(paths[0]+"/draft").proposes("", nil).get(paths[0]+"/review").fill("/vi"+result.SigningPath, "pin",
		trustmock.PIN)
	p.carry()
	huyen.get(paths[0]).sees(warning).link("/report").fill("/report")
	p.carry()
	xa.get(at).sees(warning)
}

func TestAWholeOfficialFormIsEnteredLaterAndFollowsTheName(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	b := n.officer(t, "xa")
	for i, code := range []string{birthCode, marriageCode, statusCode, businessCode, allowanceCode, firstLand} {
		b.get(counterPath).enter("identity", numberOf(i), "name", "Lê Thị Hoà", "q", code).stores()
		b.link("/desk/dossiers/").link("/rectify").enter("name", "Lê Thị Hòe", "reason", "Theo thẻ").sees("Đã đính chính")
		if got := n.answersOf(i); got != "{}" {
			t.Fatalf("%s: nobody typed %s", code, got)
		}
		b.link("/rectify").enter(append(p.sampleOf(code, payment.FormPrefix), "reason",
			"Nhập tờ khai")...).sees("Đã đính chính")
		procedure, _ := p.full.Procedure(code)
		f, err := form.Compile(procedure.Form)
		must(t, err)
		if problems, err := f.Validate([]byte(n.answersOf(i))); err != nil || len(problems) > 0 {
			t.Errorf("%s: %v %v", code, problems, err)
		}
		b.link("/rectify").enter("reason", "Không đổi gì").says("Không có gì khác")
	}
	b.get(counterPath).enter("identity", numberOf(9), "name", "Lê Thị Hoà", "q", businessCode).stores()
	b.link("/desk/dossiers/").link("/rectify").holds("form-owner.name", "Lê Thị Hoà")
	b.enter("form-lines.1.name", "Bán phở", "_add", "form-lines").sees("Dòng 2").omits("Có nội dung cần sửa")
	b.enter("form-lines.2.name", "Giữ xe", "form-lines.2.main", "true", "reason", "Nhập một phần")
	b.sees("Đã đính chính", "Giữ xe")
	b.link("/rectify").enter("name", "Lê Thị Hòe", "form-lines.1._drop", "true", "reason", "Theo thẻ")
	b.sees("Đã đính chính")
	got := n.answersOf(6)
	if !strings.Contains(got, "Hòe") || strings.Contains(got, "Hoà") || strings.Contains(got, "phở") {
		t.Errorf("the answers are %s", got)
	}
}

func TestAFormThatIsEnteredLaterIsNotShownTwice(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	b := n.officer(t, "xa")
	b.get(counterPath).enter("identity", numberOf(1), "name", "Lê Thị Hoà", "q", birthCode).stores()
	b.link("/desk/dossiers/").link("/rectify")
	b.enter(append(p.sampleOf(birthCode, payment.FormPrefix), "reason", "Nhập tờ khai")...)
	b.sees("Nội dung tờ khai Nhập thêm").omits("ghi thêm “")

	b.get(counterPath).enter("identity", numberOf(2), "name", "Lê Thị Hoa", "q", birthCode).stores()
	b.link("/desk/dossiers/").link("/rectify")
	b.enter("form-parents", "both", "form-father.name", "Lê Ba", "reason", "Cha")
	b.sees("ghi thêm “Lê Ba”").omits("ghi thêm “Không”")
}

func TestTheResultFollowsACorrectedAddress(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	b := n.officer(t, "xa").get(counterPath).enter("identity", hoaCard).enter("q", statusCode)
	at := b.enter("form-requester.residence.street", "3 Lê Lợi").stores().link("/desk/dossiers/").path
	b.link("/rectify").enter("address", "Tổ 9, Diên An, Diên Khánh, Khánh Hòa", "reason", "Theo dữ liệu dân cư")
	b.sees("Đã đính chính", "Nơi cư trú 3 Lê Lợi, Phường Nha Trang") // the officer has typed that one
	b.get(at+"/draft").holds("field-residence", "Tổ 9, Xã Diên Khánh, tỉnh Khánh Hòa")
	b.get(at).sees("Tổ 9, xã Diên Khánh, tỉnh Khánh Hòa")
}
