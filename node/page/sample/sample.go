// Package sample has every page in every state (empty, wrong, long, offline) and both languages, from made-up data.
//
// The tests of package page check each sample, and `go run ./cmd/storybook` shows them. The product does not import
// it.
package sample

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
)

// Sample is one page in one state.
type Sample struct {
	Name  string // language and state: "vi-search-none"
	Frame page.Frame
	Page  page.Page
}

// sampler makes the samples of one language.
type sampler struct {
	l   text.Lang
	now time.Time
	all []Sample
}

// All returns every page in every state in both languages.
func All() []Sample {
	var all []Sample
	for _, l := range text.Langs() {
		s := &sampler{l: l, now: time.Date(2026, 11, 23, 9, 45, 0, 0, directory.Zone)}
		samplePortal(s)
		sampleGuides(s)
		sampleFiling(s)
		sampleForms(s)
		sampleCarrying(s)
		sampleWhom(s)
		sampleUnsent(s)
		sampleFollowing(s)
		sampleEvidence(s)
		sampleDeskPages(s)
		sampleCounter(s)
		sampleRectify(s)
		sampleSupplements(s)
		sampleLetters(s)
		sampleMoney(s)
		sampleScans(s)
		sampleProposals(s)
		sampleEntries(s)
		sampleColleagues(s)
		sampleHall(s)
		sampleOpinions(s)
		sampleComplaints(s)
		sampleDelivery(s)
		sampleProgramKeys(s)
		sampleStoredData(s)
		sampleFigures(s)
		sampleBoards(s)
		sampleReform(s)
		sampleBuilder(s)
		sampleAccounts(s)
		sampleWays(s)
		sampleTrouble(s)
		sampleMutes(s)
		sampleClosed(s)
		all = append(all, s.all...)
	}
	return all
}

func (s *sampler) frame(site page.Site, user string) page.Frame {
	f := page.Frame{
		Lang: s.l, Site: site, Path: "/sample", Province: s.t("tỉnh Khánh Hòa", "Khánh Hòa Province"),
		User: user, Now: s.now,
		Office: page.Office{
			Code: "H32.22327", Name: s.t("Ủy ban nhân dân xã Vĩnh Lương", "People’s Committee of Vĩnh Lương Commune"),
			Place: s.t("xã Vĩnh Lương", "Vĩnh Lương Commune"), Phone: "0258 372 7001",
			Address: "Thôn Văn Đăng, xã Vĩnh Lương, Nha Trang", Hours: "07:00–11:30, 13:30–17:00",
		},
		Fresh: page.Fresh{Synced: s.now.Add(-3 * time.Minute), Waiting: 3},
		CSS:   page.CSS(site).Path,
	}
	return f
}

func (s *sampler) t(vi, en string) string { return directory.Text{VI: vi, EN: en}.In(string(s.l)) }

// add keeps a page of the portal; who is signed in may be empty.
func (s *sampler) add(name, user string, p page.Page) { s.put(name, s.frame(page.Portal, user), p) }

func (s *sampler) addDesk(name string, p page.Page) {
	s.put(name, s.frame(page.Desk, "Trần Thị Bích Ngọc"), p)
}

// cut keeps a page as it is while the line is down.
func (s *sampler) cut(name string, site page.Site, p page.Page) {
	f := s.frame(site, "Nguyễn Văn Hải")
	f.Fresh = page.Fresh{Synced: s.now.Add(-26 * time.Hour), Waiting: 12, Cut: true, Since: s.now.Add(-25 * time.Hour)}
	s.put(name, f, p)
}

// revoked keeps a page as it is on a machine that the province has shut out.
func (s *sampler) revoked(name string, p page.Page) {
	f := s.frame(page.Portal, "Nguyễn Văn Hải")
	f.Fresh = page.Fresh{Synced: s.now.Add(-26 * time.Hour), Waiting: 12, Cut: true, Revoked: true}
	s.put(name, f, p)
}

func (s *sampler) put(name string, f page.Frame, p page.Page) {
	s.all = append(s.all, Sample{string(s.l) + "-" + name, f, p})
}

// mute keeps a page of an office that has no telephone.
func (s *sampler) mute(name string, p page.Page) {
	f := s.frame(page.Portal, "")
	f.Office.Phone = ""
	s.put(name+"-mute", f, p)
}

// sampleMutes are the pages that give the telephone number in a sentence.
func sampleMutes(s *sampler) {
	s.mute("track", page.Track{Form: page.Form{Once: "k1"}, Fields: page.TrackFields(s.l, "", "")})
	s.mute("search-none", page.Search{Query: "xyz"})
	s.mute("confirmation",
		page.Confirmation{
			Code: "N4K7-Q2MX-8RTD", Procedure: sampleDraft(s).Procedure, Office: sampleDraft(s).Office, At: s.now, Local: true,
			Fee: false, Contacts: nil, Complain: "",
		})
	s.mute("trouble", page.NewTrouble(s.l, 500))
}

func (s *sampler) long(words string) string { return strings.TrimSpace(strings.Repeat(words+" ", 12)) }

func sampleServices(s *sampler) []page.Service {
	names := []directory.Text{
		{VI: "Đăng ký khai sinh", EN: "Birth registration"},
		{VI: "Trợ cấp thờ cúng liệt sĩ", EN: "Worship allowance for martyrs"},
		{VI: "Đăng ký, cấp Giấy chứng nhận quyền sử dụng đất, quyền sở hữu tài sản gắn liền với đất lần đầu",
			EN: "First registration and certificate of land-use rights and of assets attached to land"},
		{VI: "Đăng ký thành lập hộ kinh doanh", EN: "Registration of a household business"},
		{VI: "Xác nhận tình trạng hôn nhân", EN: "Confirmation of marital status"},
	}
	codes := []string{"1.001193", "1.010803", "1.013978", "1.001612", "1.004873"}
	out := make([]page.Service, len(names))
	for i, n := range names {
		out[i] = page.Service{
			Code: codes[i], Name: n.In(string(s.l)), Level: s.t("Cấp xã", "Commune"),
			Limit: s.l.Limit(directory.Limit{Amount: uint16(i * 5), Unit: directory.WorkingDay}), Free: i%2 == 0,
			Interlinked: i == 1 || i == 2,
		}
	}
	return out
}

func sampleDue(s *sampler, late bool) *page.Due {
	at := time.Date(2026, 12, 9, 9, 12, 0, 0, directory.Zone)
	if late {
		at = s.now.Add(-49 * time.Hour)
	}
	return &page.Due{At: at, Late: late, Lines: []string{
		s.l.T("due.from", s.l.Time(s.now)),
		s.l.T("due.limit", s.l.Limit(directory.Limit{Amount: 11, Unit: directory.WorkingDay})),
		s.l.N("due.weekends", 4), s.l.T("due.holiday", "24/11/2026", s.t("Ngày Văn hóa Việt Nam", "Viet Nam Culture Day")),
	}}
}

func samplePortal(s *sampler) {
	l := s.l
	home := page.Home{
		Common: sampleServices(s), Fields: []page.Subject{
			{ID: "ht", Name: s.t("Hộ tịch", "Civil status"), Count: 12},
			{ID: "dd", Name: s.t("Đất đai", "Land"), Count: 9},
			{ID: "btxh", Name: s.t("Bảo trợ xã hội", "Social protection"), Count: 7},
			{ID: "kd", Name: s.t("Kinh doanh", "Business"), Count: 6},
			{ID: "xd", Name: s.t("Xây dựng", "Construction"), Count: 1},
		},
	}
	s.add("home", "", home)
	s.add("home-empty", "", page.Home{})
	s.cut("home-cut", page.Portal, home)
	s.revoked("home-revoked", home)
	fields := []page.Option{
		{Value: "ht", Label: s.t("Hộ tịch", "Civil status")}, {Value: "dd", Label: s.t("Đất đai", "Land"), Chosen: true},
	}
	s.add("search", "Nguyễn Văn Hải", page.Search{
		Query: "so do", Fields: fields, Hits: sampleServices(s), Total: 45, More: "/" + string(l) + "/search?q=so+do&from=20",
	})
	long := []page.Problem{{Field: "", Text: l.N("fault.too_long", 12, l.T("search.words"))}}
	s.add("search-long", "", page.Search{Form: page.Form{Problems: long}, Query: "so do", Fields: fields})
	s.add("search-none", "", page.Search{Query: "xyz <b>&", Fields: fields})
	s.add("procedure", "", sampleProcedure(s))
	s.add("procedure-short", "", page.Procedure{
		Code: "1.004873", Name: s.t("Xác nhận tình trạng hôn nhân", "Confirmation of marital status"),
		Field: s.t("Hộ tịch", "Civil status"), Where: s.t("Cấp xã", "Commune"),
		Limit: directory.Limit{Amount: 3, Unit: directory.WorkingDay}, Total: 15000,
		Fees: []page.Fee{{Name: s.t("Lệ phí", "Fee"), Amount: 15000}}, Who: l.T("subject.citizen"), Version: 1,
		Decision: "chưa có (danh mục dùng để trình diễn)", Result: s.t("Giấy xác nhận", "Certificate"),
		Legal: []string{"Luật Hộ tịch 60/2014/QH13"},
	})
	ends := sampleProcedure(s)
	ends.Ends, ends.EndedBy, ends.EndNote = "2027-01-01", "Quyết định 1234/QĐ-UBND",
		s.t("Thay bằng thủ tục 1.010815.", "Procedure 1.010815 takes its place.")
	s.add("procedure-ends", "", ends)
	ends.Ended, ends.Today = true, nil
	s.add("procedure-ended", "", ends)
	next := "/" + string(l) + "/procedures/1.010803/start"
	s.add("register", "", page.Register{Form: page.Form{Once: "r1"}, Next: next, Fields: page.RegisterFields(l, nil)})
	wrong := []page.Problem{
		{Field: "name", Text: l.T("fault.name")}, {Field: "identity", Text: l.T("fault.identity")},
		{Field: "password", Text: l.T("fault.password")},
	}
	kept := map[string]string{"identity": "0561850", "phone": "0905123456", "login": "hai.nguyen"}
	s.add("register-wrong", "", page.Register{
		Form: page.Form{Once: "r1", Problems: wrong}, Fields: page.Beside(page.RegisterFields(l, kept), wrong),
	})
	s.add("sign-in", "", page.SignIn{Form: page.Form{Once: "s1"}, Next: next, Fields: page.SignInFields(l, "")})
	bad := []page.Problem{{Field: "login", Text: l.T("fault.sign_in")}}
	s.add("sign-in-wrong", "", page.SignIn{
		Form: page.Form{Once: "s1", Problems: bad}, Fields: page.Beside(page.SignInFields(l, "hai.nguyen"), bad),
	})
	s.put("desk-sign-in", s.frame(page.Desk, ""), page.SignIn{
		Form: page.Form{Once: "s1"}, Fields: page.SignInFields(l, ""),
	})
}

func sampleProcedure(s *sampler) page.Procedure {
	return page.Procedure{
		Code: "1.010803", Name: s.t("Trợ cấp thờ cúng liệt sĩ", "Worship allowance for martyrs"),
		Field: s.t("Người có công", "Merits"),
		Where: s.t("Cấp xã", "Commune"), Limit: directory.Limit{Amount: 15, Unit: directory.WorkingDay},
		Today: sampleDue(s, false), Who: s.l.T("subject.citizen"), Blank: sampleFormPrint(s, "formprint.blank"),
		Conditions: s.t("Người được ủy quyền thờ cúng liệt sĩ không còn thân nhân hưởng trợ cấp hằng tháng.",
			"The person entrusted with the worship of a martyr who has no relative drawing a monthly allowance."),
		Papers: []page.Paper{
			{Name: s.t("Đơn đề nghị (Mẫu số 18)", "Application (form 18)"), Count: s.l.N("paper.originals", 1)},
			{Name: s.t("Biên bản ủy quyền của những người thân", "Authorisation signed by the relatives"),
				Count: s.l.N("paper.originals", 1), Note: s.t("có xác nhận của UBND xã", "confirmed by the commune")},
			{Name: s.t("Bằng “Tổ quốc ghi công”", "Certificate of merit"), Count: s.l.N("paper.copies", 2), Optional: true},
		},
		Route: []page.RouteStep{
			{Name: s.t("Kiểm tra, xác nhận hồ sơ", "Check and confirm"), Where: s.l.T("procedure.root"), Budget: 12},
			{Name: s.t("Thẩm định và quyết định", "Appraise and decide"), Where: s.t("Cấp huyện", "District"), Budget: 40},
			{Name: s.t("Trả kết quả", "Return the result"), Where: s.l.T("procedure.root"), Budget: 2},
		},
		Result: s.t("Quyết định trợ cấp thờ cúng liệt sĩ", "Decision on the allowance"), Legal: []string{
			"Pháp lệnh 02/2020/UBTVQH14", "Nghị định 131/2021/NĐ-CP",
		},
		Version: 3, Decision: "QĐ 1131/QĐ-UBND", From: "2024-07-01",
	}
}

func sampleTrouble(s *sampler) {
	for _, status := range []int{400, 403, 404, 409, 413, 429, 500, 503, 507} {
		p := page.NewTrouble(s.l, status)
		if status == 500 {
			p.Ref = "7F3A-91C2"
		}
		s.add("trouble-"+string(rune('0'+status/100))+string(rune('0'+status/10%10))+string(rune('0'+status%10)), "", p)
	}
	office := s.t("Ủy ban nhân dân xã Trường Sa", "People’s Committee of Trường Sa Commune")
	s.add("trouble-busy", "", page.Busy(s.l))
	s.add("trouble-wait", "", page.TooMany(s.l, 15*time.Minute))
	s.addDesk("trouble-rule", page.BrokenRule(s.l,
		s.t("Phải hoàn thành các bước trước đã.", "The steps before this must be finished first.")))
	s.addDesk("trouble-absent", page.Absent(s.l, office))
	s.add("trouble-submitted", "Nguyễn Văn Hải", page.Submitted(s.l, "N4K7-Q2MX-8RTD"))
	s.add("trouble-unreached", "Nguyễn Văn Hải", page.Unreached(s.l))
	s.addDesk("trouble-no-role", page.NoRole(s.l, office))
	s.cut("trouble-cut", page.Desk, page.NewTrouble(s.l, 503))
}

// sampleTag is the tag of a state.
func sampleTag(s *sampler, st dossier.Status) page.Tag { return page.StateTag(s.l, st) }
