package web

import (
	"net/http"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
	"motcua/node/integration/national/bridge"
)

// withCards publishes a card, a mark and another system for the birth, and two listed entries.
func withCards(t *testing.T) *province {
	vi := func(s string) directory.Text { return directory.Text{VI: s} }
	all := summary.Body{
		Cards: []summary.Entry{
			{Procedure: "1.001193",
				Short: vi("Giấy cho bé"), Purpose: vi("Tờ giấy đầu đời."), Online: summary.Partly, Why: summary.Sign,
				ModelWritten: true},
			{Procedure: "1.000894", Short: vi("Lấy nhau"), Online: summary.Whole, Why: summary.NothingInPerson},
		},
		Listed: []summary.Listed{
			{Code: "L.000001", Name: vi("Cho phép nuôi đà điểu"), Field: "civil_status", Level: "commune"},
			{
				Code: "1.099992", Name: vi("Cấp giấy thông hành"), Field: "civil_status", Level: "department",
				Agency: "police", Where: vi("Phòng xuất nhập cảnh"), Papers: []directory.Text{vi("Hai ảnh chân dung")},
				URL: "https://example.org/apply",
			},
		},
	}
	p := newProvince(t)
	p.Annexes = append(all.Annexes(),
		directory.Annex{Name: catalogue.MarksAnnex, Body: []byte(
			`{"marks": [{"procedure": "1.001193", "version": 1, "check": ["fee", "limit"]}]}`)},
		directory.Annex{Name: bridge.Annex, Body: []byte(`{"bridge": "H32.01", "elsewhere":
			[{"procedure": "1.001193", "system": "Hệ thống của Bộ", "url": "https://example.org"}]}`)})
	p.staff("xa", commune)
	return p
}

func TestAProceduresPageSaysWhatIsOnlineAndWhatIsNotConfirmed(t *testing.T) {
	t.Parallel()
	b := withCards(t).nodes[commune].browser(t)
	b.get("/vi/procedures/1.001193").sees("Tờ giấy đầu đời.", "Tên chính thức: Thủ tục đăng ký khai sinh",
		"Một phần Phải đến ký", "Tỉnh chưa xác nhận", "Phần chưa chắc chắn: thời hạn, phí và lệ phí.",
		"Miễn phí Phải đến? Có")
	if n := strings.Count(b.text(), "chưa xác nhận"); n != 1 {
		t.Errorf("the page says %d times that it is not confirmed, want once", n)
	}
	if !strings.Contains(b.body, "<h1>Giấy cho bé</h1>") {
		t.Error("the heading is not the short name")
	}
	b.get("/vi/procedures/1.000894").sees("Toàn trình Không phải đến").omits("chưa xác nhận")
	b.get("/vi/procedures/1.000656").sees("Thủ tục đăng ký khai tử", "Chưa rõ").omits("Tên chính thức")
}

func TestEveryWayIntoAProcedureSaysWhoHandlesIt(t *testing.T) {
	t.Parallel()
	n := withCards(t).nodes[commune]
	b := n.registered(t, "hai")
	for _, path := range []string{
		"/search?q=giay+cho+be", "/search?field=civil_status", "/procedures/1.001193", "/procedures/1.001193/fit",
		"/procedures/1.001193/start", "/life/birth",
		"/life/birth/plan?a-foreign_birth=no&a-parents=married&a-extra_copies=no&a-poor_single=no",
	} {
		b.get("/vi"+path).sees("Giấy cho bé", "Cấp xã", "được giải quyết trên Hệ thống của Bộ")
	}
	desk := n.officer(t, "xa").get(counterPath).enter("identity", haiCard).enter("q", "1.001193")
	desk.says("Giấy cho bé", "Cấp xã", "được giải quyết trên Hệ thống của Bộ")
}

func TestTheDeskListsADossierByItsShortName(t *testing.T) {
	t.Parallel()
	b := withCards(t).nodes[commune].officer(t, "xa")
	at := b.takesIn(1, "1.000894")
	b.get(at).sees("Lấy nhau")
	b.get("/vi/desk/list").sees("Lấy nhau").omits("đăng ký kết hôn")
}

func TestListedEntriesAreReadAndNotFiled(t *testing.T) {
	t.Parallel()
	n := withCards(t).nodes[commune]
	b := n.registered(t, "hai")
	b.seeks("nuôi đà điểu").sees("Thời hạn và phí: cơ quan cho biết").link("/procedures/L.000001").
		sees("Chưa nộp được trên trang này").omits("L.000001")
	b.seeks("thông hành").sees("Cơ quan Công an").link("/procedures/1.099992")
	if b.sees("Phòng xuất nhập cảnh", "Hai ảnh chân dung"); b.countLinks("example.org/apply") != 1 ||
		b.countLinks("/start") != 0 {
		t.Errorf("links: %v", b.links)
	}
	if b.get("/vi/procedures/1.099992/start"); b.status != http.StatusNotFound {
		t.Errorf("a listed entry is begun: status %d", b.status)
	}
	desk := n.officer(t, "xa").get(counterPath).enter("identity", haiCard).enter("q", "cấp giấy thông hành")
	desk.says("không tiếp nhận tại quầy này", "Cơ quan Công an").holds("procedure", "")
}

func TestTheProvincesListHasPagesAndIsFound(t *testing.T) {
	t.Parallel()
	both := []directory.LevelID{"commune", "department"}
	cards := summary.Body{Listed: []summary.Listed{
		{Code: "L.000001", Name: directory.Text{VI: "Cho phép nuôi đà điểu"}, Field: "civil_status", Level: "commune"},
	}}
	list := summary.List{Rows: []summary.Row{
		{Code: "1.099991", Name: "Nuôi đà điểu", Field: "civil_status", Levels: both, KnownAs: "L.000001"},
		{Code: "1.099992", Name: "Xác nhận kim cương thô", Field: "civil_status", Levels: both},
		{Code: "1.099993", Name: "Tất toán ngân quỹ", Field: "civil_status", Levels: both, Agency: "treasury"},
		{Code: "1.099994", Name: "Đăng ký khai sinh", Field: "civil_status", Levels: both, KnownAs: "1.001193"},
	}}
	p := newProvince(t)
	p.Annexes = append(cards.Annexes(), list.Annexes()...)
	p.staff("xa", commune)
	b := p.nodes[commune].browser(t)

	b.seeks("kim cương").link("/procedures/1.099992").sees("Cấp xã; Sở, ban, ngành", "1.099992").omits("do máy chép")
	b.get("/en/procedures/1.099992").sees("Xác nhận kim cương thô", "this name only in Vietnamese")
	b.get("/vi/procedures/1.099993").sees("Kho bạc Nhà nước khu vực").omits("Mở trang nộp hồ sơ")
	b.get("/vi/procedures/L.000001").sees("Cho phép nuôi đà điểu", "Mã thủ tục 1.099991").omits("do máy chép")
	b.get("/vi/procedures/1.099994").sees("Nộp hồ sơ", "1.001193")

	b.get("/vi/topics/family").sees("đà điểu", "2 thủ tục chỉ có tên").omits("kim cương")
	b.link("field=civil_status").sees("kim cương")
}

func TestAnEmbeddedRowSaysThatNobodyHasCheckedIt(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.Annexes = summary.List{Embedded: true}.Annexes()
	p.staff("xa", commune)
	p.nodes[commune].browser(t).get("/vi/procedures/2.001955").sees("nội quy lao động", "do máy chép")
}

func TestAListedEntryIsFoundInEnglishUnderAMarkedName(t *testing.T) {
	t.Parallel()
	const marked = "A language model wrote this English name"
	p := newProvince(t)
	p.Annexes = summary.List{Embedded: true}.Annexes()
	p.staff("xa", commune)
	b := p.nodes[commune].browser(t)

	b.get("/en/search?q=representative+office").sees(marked).link("/procedures/2.000063")
	b.sees(marked, "Legal name: Cấp Giấy phép thành lập Văn phòng đại diện của thương nhân")
	b.get("/vi/procedures/2.000063").omits("Tên tiếng Anh").omits("Tên chính thức")
}

func TestTheCounterTicksOnlyWhatIsClear(t *testing.T) {
	t.Parallel()
	const unlisted = "Thủ tục khác"
	p := newProvince(t)
	p.Annexes = summary.List{Embedded: true}.Annexes()
	p.staff("xa", commune)
	b := p.nodes[commune].officer(t, "xa").get(counterPath).enter("identity", haiCard)

	b.enter("q", "Giải quyết chế độ mai táng phí đối với dân công hỏa tuyến")
	b.holds("procedure", "").sees("dân công hỏa tuyến tham gia", unlisted)
	b.enter("q", "trợ cấp").holds("procedure", "").sees("Thủ tục tìm thấy", unlisted)
	b.enter("q", "mai táng phí đối với cựu chiến binh").holds("procedure", "2.002307").sees(unlisted)
}
