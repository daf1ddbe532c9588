package web

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/web/present"
	"motcua/node/web/site"
)

// wantPaper is the name of the first paper's field on the form that asks for more.
func wantPaper(t *testing.T, b *browser, act string) string {
	t.Helper()
	for name := range b.form(act).values {
		if strings.HasPrefix(name, "paper-") {
			return name
		}
	}
	t.Fatalf("%s asks for no paper: %s", b.path, b.text())
	return ""
}

// TestMoreIsAskedThroughThePages: the desk asks before it accepts, the applicant replies at another office's portal,
// the desk asks once more and is brought the rest, puts the date off, and the letters say so.
func TestMoreIsAskedThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	alias := file(t, hai, "Vĩnh Hòa")
	p.carry()
	xa := p.nodes[commune].officer(t, "xa")
	xa.get("/vi/desk/submissions/" + alias).sees("Yêu cầu bổ sung").link("/ask")
	xa.fill("/ask").says("Chọn ít nhất một nội dung cần bổ sung")
	xa.fill("/ask", "title-0", "Bản vẽ").says("Nhập lý do")
	xa.fill("/ask", wantPaper(t, xa, "/ask"), "Thiếu chữ ký của người khai", "title-0", "Giấy chứng tử", "other-0",
		"Chưa nộp").sees("Đã gửi yêu cầu bổ sung", "Thiếu chữ ký", "Đang chờ người nộp bổ sung")
	xa.link("/letters/").sees("Phiếu yêu cầu bổ sung, hoàn thiện hồ sơ", "Thiếu chữ ký của người khai", "Giấy chứng tử")
	xa.get("/vi/desk").sees("Chờ người nộp bổ sung")
	p.carry()

	hai.get("/vi/dossiers").sees("Cần bổ sung hồ sơ",
		"Bổ sung trước").link("/dossiers/"+alias).sees("Thiếu chữ ký của người khai", "Giấy chứng tử")
	hai.fill("/reply").sees("Bổ sung hồ sơ", "Cho hồ sơ "+alias).link("/papers").sees("Thiếu chữ ký")
	hai.attach(hai.forms[uploadForm(hai)], "to khai moi.pdf", pdf).sees("to khai moi.pdf")
	hai.fill("/papers", "continue", "true").sees("Chưa bổ sung: Giấy chứng tử")
	hai.fill("/submit").sees("Đã gửi nội dung bổ sung", "đang gửi đến")
	for _, page := range []string{"/vi/dossiers/" + alias, "/vi/dossiers"} { // the office does not have the reply yet
		hai.get(page).sees("Đã gửi bổ sung")
		hai.omits("Cần bổ sung hồ sơ").omits("Bổ sung trước").omits("Đang chờ bổ sung")
	}
	p.carry()
	hai.get("/vi/dossiers/"+alias).sees("Cần bổ sung hồ sơ", "Giấy chứng tử").fill("/reply").link("/check")
	if strings.Count(hai.body, "Chưa bổ sung") != 1 {
		t.Errorf("more than the rest is open: %s", hai.text())
	}
	hai.fill("/submit").says("Chưa có nội dung nào được bổ sung").fill("/submit", "why", "Xã chưa cấp").sees("Đã gửi")
	p.carry()
	xa.get("/vi/desk").sees("Đã bổ sung, chờ tiếp nhận")
	xa.get("/vi/desk/submissions/"+alias).sees("to khai moi.pdf",
		"bổ sung lúc").fill("/accept").sees("H32.22327-261125-0001")
	dossier := xa.path

	xa.link("/ask").fill("/ask", "title-0", "Giấy chứng tử", "other-0", "Vẫn thiếu").sees("Thời hạn giải quyết tạm dừng")
	xa.link("/complete").sees("Giấy chứng tử", "Vẫn thiếu")
	xa.attach(xa.form("/complete"), "", nil).says("Chưa có nội dung nào được bổ sung")
	xa.attach(xa.form("/complete"), "scan.pdf", pdf).sees("Đã ghi nhận bổ sung", "Giấy chứng tử.pdf")
	xa.link("/extend").fill("/extend", "until", "25/12/2026").says("Nhập lý do")
	xa.fill("/extend", "until", "25/12/2026", "reason", "Chờ xác minh").sees("Đã hẹn lại ngày trả kết quả",
		"25/12/2026 17:00")
	xa.link("/letters/"+strings.TrimPrefix(dossier, "/vi/desk/dossiers/")+"/extend").sees("Phiếu xin lỗi",
		"Chờ xác minh", "17 giờ 00 phút, ngày 25/12/2026")
	p.carry()
	hai.get("/vi/dossiers").link("/dossiers/H32").sees("Ngày 25/11/2026, cơ quan hẹn lại hạn trả", "Chờ xác minh",
		"Giấy chứng tử.pdf")
}

// TestAnApplicantWithdrawsThroughThePages: nobody needs to go there for it.
func TestAnApplicantWithdrawsThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	alias := file(t, hai, "Vĩnh Hòa")
	p.carry()
	hai.get("/vi/dossiers/" + alias).link("/withdraw").sees("không thu hồi được")
	hai.fill("/withdraw", "reason", "Nộp nhầm nơi").sees("Đã gửi yêu cầu rút hồ sơ")
	p.carry()
	hai.get("/vi/dossiers/"+alias).sees("Đã rút hồ sơ", "Nộp nhầm nơi")
	if strings.Contains(hai.body, alias+"/withdraw") {
		t.Error("it can be withdrawn again")
	}
	hai.get("/vi/dossiers/" + alias + "/withdraw").sees("Đã rút hồ sơ") // by Back
	p.nodes[commune].officer(t, "xa").get("/vi/desk/list?view=all").link("/desk/dossiers/").sees("người nộp rút hồ sơ",
		"Nộp nhầm nơi")
}

// TestADistrictSendsBackThroughThePages: what it misses stands first at the commune's desk, with the act that asks for
// it.
func TestADistrictSendsBackThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	alias := file(t, p.nodes[island].registered(t, "hai.nguyen"), "Vĩnh Hòa")
	p.carry()
	xa, huyen := p.nodes[commune].officer(t, "xa"), p.nodes[district].officer(t, "huyen")
	xa.get("/vi/desk/submissions/" + alias).fill("/accept")
	dossier := xa.path
	xa.link("/step").fill("/step").link("/forward").fill("/forward")
	p.carry()
	huyen.get("/vi/desk").link("/desk/dossiers/").link("/receive").fill("/receive").link("/send_back")
	huyen.fill("/send_back", "title-0", "Sổ hộ khẩu", "other-0",
		"Để đối chiếu").sees("Đã trả lại cơ quan tiếp nhận hồ sơ", "Trả lại để yêu cầu bổ sung")
	p.carry()
	xa.get(dossier).sees("đề nghị yêu cầu người nộp bổ sung", "Để đối chiếu", "Nhận lại hồ sơ để yêu cầu bổ sung")
	if next := xa.first(`case-main" href="([^"]+)"`); !strings.HasSuffix(next, "/ask") {
		t.Errorf("the main button leads to %s, not to the act that the district waits for", next)
	}
	if f := xa.link("/ask").form("/ask"); f.values.Get("title-0") != "Sổ hộ khẩu" ||
		f.values.Get("other-0") != "Để đối chiếu" {
		t.Errorf("what the district misses is to be typed again: %v", f.values)
	}
}

func TestTheDeskKeepsOpenWhatWasNotBrought(t *testing.T) {
	t.Parallel()
	const stands = "Thời hạn giải quyết tạm dừng"
	b := receivedAt(t, newProvince(t), commune, funeral)
	asks := func() formSeen {
		b.link("/ask").fill("/ask", "title-0", "Bản vẽ", "other-0", "Mờ", "title-1", "Ảnh", "other-1", "Thiếu")
		return b.sees(stands).link("/complete").form("/complete")
	}
	b.attach(asks(), "a.pdf", pdf, "note", "Mai nộp nốt").sees(stands).link("/complete")
	b.attach(b.form("/complete"), "b.pdf", pdf).sees("Bản vẽ.pdf", "Ảnh.pdf").omits(stands)

	released := asks() // the form of release 0.1 has no such tick
	released.values.Del("keep-rest")
	b.attach(released, "c.pdf", pdf).sees().omits(stands)
	b.attach(asks(), "", nil, "note", "Không cần nữa").sees().omits(stands)
}

func TestStandardReasonsReachAnEnglishReaderInEnglish(t *testing.T) {
	t.Parallel()
	const (
		lacking = "Hồ sơ chưa đầy đủ thành phần theo quy định."
		storm   = "Thiên tai hoặc sự kiện bất khả kháng."
		twice   = "Yêu cầu trùng với một hồ sơ đang được giải quyết."
	)
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[commune].registered(t, "hai.nguyen")
	xa := p.nodes[commune].officer(t, "xa")

	asked := file(t, hai, "")
	xa.get("/vi/desk/submissions/" + asked).link("/ask")
	xa.fill("/ask", "title-0", "Bản vẽ", "other-0", "Bị mờ", "standard", lacking, "note", "Xin gửi sớm")
	hai.get("/en/dossiers/"+asked).sees("The dossier lacks required documents.", "Xin gửi sớm").omits(lacking)
	hai.get("/vi/dossiers/"+asked).sees(lacking, "Xin gửi sớm")

	refused := file(t, hai, "")
	xa.get("/vi/desk/submissions/"+refused).link("/refuse").fill("/refuse", "standard", twice)
	hai.get("/en/dossiers/" + refused).sees("The request repeats a dossier that is in progress.").omits(twice)

	extended := file(t, hai, "")
	xa.get("/vi/desk/submissions/" + extended).fill("/accept").link("/extend")
	xa.fill("/extend", "until", "25/12/2026", "standard", storm)
	hai.get("/en/dossiers/" + extended).sees("Natural disaster or force majeure.").omits(storm)
}

func TestTheCountersProposedReasonIsTranslated(t *testing.T) {
	required := directory.Requirement{ID: "plan", Originals: 2}
	procedure := directory.Procedure{Requirements: []directory.Requirement{required}}
	proposed := present.NotBrought(i18n.VI, required)

	for given, want := range map[string]string{
		proposed:              "Not handed in; needed: 2 originals",
		proposed + ", có dấu": proposed + ", có dấu",
	} {
		wants := []dossier.Want{{Requirement: required.ID, Reason: given}}
		if got := present.WantedItems(&site.Request{Lang: i18n.EN}, procedure, wants)[0].Reason; got != want {
			t.Errorf("%q reads %q, want %q", given, got, want)
		}
	}
}
