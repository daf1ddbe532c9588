package web

import (
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier/indicator"
)

// explains answers what a word in a column means, or a heading for the column "".
func (b *browser) explains(column, text, answer string) *browser {
	b.t.Helper()
	return b.says("“"+text+"”").fill("answers", catalogue.Question{Column: column, Text: text}.Key(), answer)
}

func (b *browser) previewsList(rows ...string) *browser {
	b.t.Helper()
	const head = "Số hồ sơ;Tên thủ tục;Chủ hồ sơ;Ngày nhận;Hẹn trả;Ngày kết thúc xử lý;Trạng thái;Cơ quan/đơn vị\n"
	form := b.get("/en/desk/ministries").link("/ministries/lists").form("/lists")
	return b.attach(form, "a.csv", []byte(head+strings.Join(rows, "\n")), "other", "Bộ Thử")
}

func (b *browser) takesList() *browser {
	b.t.Helper()
	return b.fill(b.path).sees("The list is imported")
}

func TestTheMonthlyReportCountsOwnAndListedDossiersOnce(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.takesIn(1, birthAlone)
	inOutage := b.takesIn(2, birthAlone)
	b.get(inOutage).link("/entered/")
	b.fill(b.path, "other", "Bộ Thử", "code", "BT-0003").link("/entered/") // mistyped
	b.fill(b.path, "other", "Bộ Thử", "code", "bt-0002", "end", "true").sees("Đã nhập vào Bộ Thử với mã BT-0002")
	b.get("/vi/desk/list").fill("/desk/find", "find", "BT-0002").link("/ministries/BT").sees("Được tính theo hồ sơ")

	own := b.first(`/desk/find\?q=(H[\w.-]+)`)
	applicant := p.nodes[commune].browser(t).get("/vi/track").fill("/track", "code", own, "last", numberOf(2)[8:])
	applicant.sees("Đã nhập vào Bộ Thử với mã BT-0002", "không cần nộp lại").omits("hãy nộp hồ sơ mới")

	const month = "?from=2026-11-15&to=2026-12-14"
	b.get("/vi/desk/report"+month).sees("Tổng số 2 hồ sơ", "còn 2 hồ sơ", "trên hệ thống này: 1; Bộ Thử: 1")
	b.get("/vi/desk/figures" + month).sees("Nguồn: Bộ Thử").omits("/1970")

	const open = "1/2026/BT;Hộ kinh doanh;Anna König;18/11/2026;23/11/2026;;Đang xử lý;"
	newer := []string{
		"1/2026/BT;Hộ kinh doanh;Anna König;18/11/2026;23/11/2026;20/11/2026;Đã trả kết quả;",
		"BT-0002;Khai sinh;Nguyễn Văn Hải;25/11/2026;26/11/2026;;Đang xử lý;",
		"BT-0003;Khai sinh;Lê Ba;24/11/2026;27/11/2026;;Tạm dừng;",
		"BT-0004;Khai sinh;Lê Tư;24/11/2026;27/11/2026;;Đang xử lý;" + string(island),
	}
	b.previewsList("BT-0005;Khai sinh;Lê Năm;18/11/2026;23/11/2026;;Đã trả kết quả;").sees("found, but not counted")
	b.previewsList(open).takesList()
	b.previewsList(newer...).sees("To add or update: 2", "Of other offices, left out: 1", "the row is left out")
	b.explains("status", "Tạm dừng", "supplement").sees("To add or update: 3").takesList()
	b.previewsList(newer...).sees("Unchanged: 3").takesList()
	b.previewsList(open).sees("To add or update: 0", "status of an imported list stays")
	b.get("/vi/desk/list").fill("/desk/find", "find", "konig").link("/ministries/1").sees("König", "Đã trả kết quả")

	b.get("/vi/desk/report"+month).sees("Tổng số 4 hồ sơ", "còn 3 hồ sơ", "trên hệ thống này: 1; Bộ Thử: 3")
	b.get("/vi/desk/lead" + month).sees("Báo cáo còn tính 3 hồ sơ")
	b.get("/vi/desk/figures/table" + month + "&as=csv").sees("Nguồn: Bộ Thử")
	b.get("/vi/desk/figures"+month).link("/desk/ministries?").sees("3 hồ sơ", "BT-0002", "BT-0003")

	p.setLine(commune, true)
	p.staff("huyen", district)
	above := p.nodes[district].officer(t, "huyen").get("/en/desk/lead/below" + month + "&cell=received")
	above.sees(firstCode, "BT-0002", "BT-0003", "Bộ Thử").omits(own).omits("Lê Ba")
	must(t, p.nodes[commune].Figures.Jobs()[0].Do(t.Context()))
	if told := indicator.Sum(p.Months[commune][0]); told[indicator.Begun] != 4 || told[indicator.Settled] != 1 {
		t.Errorf("dossiers told to the directory = %v, want 4 begun and 1 settled", told)
	}

	b.previewsList("BT-0002;Khai sinh;Nguyễn Văn Hải;25/11/2026;26/11/2026;25/11/2026;Đã trả kết quả;").takesList()
	b.get("/vi/desk/report"+month).sees("Tổng số 4 hồ sơ", "còn 2 hồ sơ")

	b.get("/en/desk/ministries/lists").fill("/remove", "wrong", "Bộ Thử").sees("BT-0002").omits("König")
	b.get("/vi/desk/report"+month).sees("Tổng số 2 hồ sơ", "còn 2 hồ sơ")
}

func TestWhatALaterListOmitsIsUnknown(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	const (
		month = "?from=2026-11-15&to=2026-12-14"
		first = "BT-0001;Khai sinh;Lê Một;16/11/2026;18/11/2026;;Đang xử lý;"
		later = "BT-0002;Khai sinh;Lê Hai;23/11/2026;27/11/2026;;Đang xử lý;"
		note  = "chưa tính 1 hồ sơ"
	)
	b.previewsList(first).takesList()
	b.previewsList(later).sees("lacks the open dossier BT-0001").takesList()
	b.previewsList(first).sees("Unchanged: 1").omits("BT-0002").takesList()

	b.get("/vi/desk/report"+month).sees("trong hạn 1, quá hạn 0", note)
	b.get("/vi/desk/report?from=2026-11-15&to=2026-11-17").sees("trong hạn 1, quá hạn 0").omits(note)
	b.get("/vi/desk/figures/table" + month + "&as=csv").sees(note)
	b.get("/vi/desk/figures" + month).sees(note).link("cell=unknown")
	b.sees("BT-0001", "Chưa rõ (ngày 16/11").omits("BT-0002")

	p.setLine(commune, true)
	p.staff("huyen", district)
	above := p.nodes[district].officer(t, "huyen")
	above.get("/vi/desk/lead/below" + month + "&cell=overdue").omits("BT-0001")
	above.get("/vi/desk/lead/below?from=2026-11-15&to=2026-11-17&cell=open").sees("BT-0001", "Chưa rõ tình trạng")
	if strings.Contains(above.body, "late-text") {
		t.Error("the due date of an unknown dossier is marked as late")
	}
	above.get("/vi/desk/figures/offices").sees(note)
	must(t, p.nodes[commune].Figures.Jobs()[0].Do(t.Context()))
	if told := indicator.Sum(p.Months[commune][0]); told[indicator.Overdue] != 0 {
		t.Errorf("overdue dossiers told to the directory = %d, want 0", told[indicator.Overdue])
	}

	b.previewsList(first, later).sees("To add or update: 1").takesList()
	b.get("/vi/desk/report" + month).sees("trong hạn 1, quá hạn 1").omits(note)
}

func TestUploadsAskWhoseAGroupIs(t *testing.T) {
	t.Parallel()
	_, b := atCounter(t)
	const group = "II. UBND phường Hoa Lư"
	b.previewsList(group, "BT-0001;Khai sinh;Lê Một;16/11/2026;18/11/2026").sees("To add or update: 0")
	b.explains("office", group, "theirs").sees("Of other offices, left out: 1")
	b.explains("office", group, "ours").sees("To add or update: 1")

	p := newProvince(t)
	p.admin("quan.tri", commune)
	b = p.nodes[commune].officer(t, "quan.tri")
	const staff = "Họ tên;Vai trò\nI. P. Vĩnh Hòa\nLê An;desk\n" + group + "\nLê Ba;desk"
	b.attach(b.get("/en/desk/colleagues/workbook").form("/preview"), "a.csv", []byte(staff)).stuck(422)
	b.explains("office", group, "theirs").sees("Lê An", "of another office").omits("Lê Ba")
}

func TestEverybodyIsToldWhereAnEnteredDossierGoesOn(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	filed := fileWhole(t, hai, "Vĩnh Hòa")
	p.carry()

	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/" + filed).fill("/accept")
	atDesk, _, _ := strings.Cut(xa.path, "?")
	enter := func(code string, more ...string) *browser {
		xa.get(atDesk).link("/entered/")
		return xa.fill(xa.path, append(more, "other", "Bộ Thử", "code", code)...)
	}
	allRead := func(code string) {
		p.carry()
		tells := func(b *browser) {
			t.Helper()
			b.sees("Đã nhập vào Bộ Thử với mã " + code).omits("Đã dừng").omits("hãy nộp hồ sơ mới")
		}
		for _, n := range []*node{p.nodes[commune], p.nodes[island], p.nodes[district]} {
			tells(n.browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "3456"))
			tells(hai.at(n).get("/vi/dossiers"))
			tells(hai.at(n).get("/vi/dossiers/" + firstCode))
		}
		tells(xa.get(atDesk))
	}

	enter("BT-0001", "end", "true")
	allRead("BT-0001")
	inEnglish := func(b *browser) {
		t.Helper()
		b.sees("Entered in Bộ Thử under code BT-0001").omits("Đã nhập vào")
	}
	for _, path := range []string{"/en/dossiers", "/en/dossiers/" + firstCode, "/en/account/data"} {
		inEnglish(hai.get(path))
	}
	inEnglish(xa.get(strings.Replace(atDesk, "/vi/", "/en/", 1)))
	xa.get("/vi/desk/list").fill("/desk/find", "find", "hai").sees("Đã nhập vào hệ thống khác")

	enter("BT-0002").says("mở lại hồ sơ, rồi ghi lại")
	xa.get(atDesk).link("/reopen").fill("/reopen", "reason", "Ghi nhầm mã")
	hai.get("/vi/dossiers").omits("BT-0001")
	enter("BT-0002", "end", "true")
	allRead("BT-0002")

	p.setLine(commune, false)
	saysLess := func(b *browser) {
		t.Helper()
		b.sees("Nếu chưa nhận được kết quả").omits("hãy nộp hồ sơ mới")
	}
	other := p.nodes[district]
	saysLess(other.browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "3456"))
	saysLess(hai.at(other).get("/vi/dossiers/" + firstCode))
	hai.at(p.nodes[island]).get("/vi/dossiers/" + firstCode).sees(firstCode).omits("hãy nộp hồ sơ mới")
}

func TestEveryPreviewAsksAndRemembers(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.admin("quan.tri", commune)
	b := p.nodes[commune].officer(t, "xa")
	give := func(page, action, file string) *browser {
		return b.attach(b.get(page).form(action), "a.csv", []byte(file))
	}

	const people = "Họ tên;Ngày sinh;CCCD;Biến động\nLê Một;1945;056045000001;\nLê Hai;1944;056044000002;Vắng"
	give("/en/desk/offers/residents", "/preview", people).sees("Biến động: Vắng").omits("Lê Hai")
	b.explains("", "Biến động", "status").sees("Lê Một").omits("Lê Hai")
	b.explains("status", "Vắng", "resident").sees("Lê Hai")
	give("/en/desk/offers/residents", "/preview", people).sees("Lê Hai")
	b.explains("status", "Vắng", "").sees("Lê Một").omits("Lê Hai")
	give("/en/desk/offers/residents", "/preview", "Họ tên;Ngày sinh;CCCD;Ghi chú\nLê Ba;1945;056045000003;Khuất núi")
	b.stuck(422).explains("status", "Khuất núi", "dead").sees("Lê Ba Has died")

	give("/en/desk/statement", "/statement", "Ngày;Thu;Nội dung\n24/11/2026;8000;le phi").stuck(422)
	b.explains("", "Thu", "credit").sees("le phi")

	b = p.nodes[commune].officer(t, "quan.tri")
	give("/en/desk/colleagues/workbook", "/preview", "Họ tên;Chức vụ\nLê An;Văn thư").stuck(422)
	b.explains("", "Chức vụ", "role").explains("role", "Văn thư", "desk").sees("Lê An", "Gets an account")

	p, _, _ = onlyOffice(t, firstWard)
	b = editorOf(t, p, "bientap")
	a := p.Accounts["bientap"]
	a.Grants = append(a.Grants, directory.Grant{Office: firstWard, Role: directory.Registrar})
	a.Version++
	p.putAccount(a)
	draft := func(role, page, file string) *browser {
		b.get("/en/desk/province").fill("/begin/" + role)
		return give(b.path+page, "?seen=1", file)
	}

	head := catalogue.TariffRows(tariff.Book{})[0]
	head[6] = "Số tiền"
	fees := strings.Join(head, "\t") + "\n1.004873\t\tqua mạng\t15/01/2027\t\tMẫu\t1.357\tlượt"
	draft("editor", "/file", fees).stuck(422)
	b.explains("", "Số tiền", "Mức thu (đồng)").explains("unit", "lượt", "hồ sơ").stuck(422)
	b.explains("channel", "qua mạng", "trực tuyến").sees("357")
	draft("editor", "/file", fees).sees("357").explains("unit", "lượt", "").stuck(422)

	draft("editor", "/file", "Ký hiệu;Tên thủ tục\n1.099001;Nuôi chim yến").omits("1.099001")
	b.explains("", "Ký hiệu", "Mã thủ tục").says("1.099001")

	const plan = "Ngày;Văn bản;Cách làm;Cơ quan;Nơi nhận;Dân số\n01/07/2027;NQ 5;gộp;H32.22672;H32.22651;9000"
	draft("registrar", "/reform", plan).explains("", "Cách làm", "Việc").explains("act", "gộp", "sáp nhập").stuck(422)
	b.explains("", "Dân số", catalogue.Ignored).sees("reform publish")
	draft("registrar", "/reform", plan).sees("reform publish", "“gộp”")
}
