package catalogue

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/catalogue/topic"
	"motcua/node/web/pages/account"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleClosed(s)
	l := s.Lang
	home := sampleHome(s)
	sampleTopics(s, home)
	s.Add("home", "", home)
	s.Add("home-empty", "", Home{})
	s.Cut("home-cut", ui.Portal, home)
	s.Revoked("home-revoked", home)
	fields := []ui.Option{
		{Value: "ht", Label: s.Say("Hộ tịch", "Civil status")}, {Value: "dd", Label: s.Say("Đất đai", "Land"), Chosen: true},
	}
	s.Add("search", "Nguyễn Văn Hải", Search{
		Query: "so do", Fields: fields, Hits: sampler.Services(s), Total: 45, More: "/" + string(l) +
			"/search?q=so+do&from=20",
	})
	long := []ui.Problem{{Text: l.N("fault.too_long", 12, l.T("search.words"))}}
	s.Add("search-long", "", Search{Problems: long, Query: "so do", Fields: fields})
	s.Add("search-none", "", Search{Query: "xyz <b>&", Fields: fields})
	s.Add("search-portal", "", Search{Query: "mat khau, gio lam viec", Near: true, Answers: []PortalAnswer{
		{Topic: "password", URL: "/" + string(l) + "/forgot"}, {Topic: "hours"},
	}})
	s.Add("procedure", "", sampleProcedure(s))
	sampleListed(s)
	s.Add("procedure-short", "", Procedure{
		Code: "1.004873", Name: s.Say("Xác nhận tình trạng hôn nhân", "Confirmation of marital status"),
		Field: s.Say("Hộ tịch", "Civil status"), Where: s.Say("Cấp xã", "Commune"),
		Limit: directory.Limit{Amount: 3, Unit: directory.WorkingDay}, Total: 15000,
		Fees: []ui.Fee{{Name: s.Say("Lệ phí", "Fee"), Amount: 15000}}, Who: l.T("subject.citizen"), Version: 1,
		Decision: "chưa có (danh mục dùng để trình diễn)", Result: s.Say("Giấy xác nhận", "Certificate"),
		Legal: []string{"Luật Hộ tịch 60/2014/QH13"},
	})
	ends := sampleProcedure(s)
	ends.Ends, ends.EndedBy, ends.EndNote = "2027-01-01", "Quyết định 1234/QĐ-UBND",
		s.Say("Thay bằng thủ tục 1.010815.", "Procedure 1.010815 takes its place.")
	s.Add("procedure-ends", "", ends)
	ends.Ended, ends.Today = true, nil
	s.Add("procedure-ended", "", ends)
	next := "/" + string(l) + "/procedures/1.010803/start"
	s.Add("register", "", account.Register{Once: "r1", Next: next, Fields: ui.RegisterFields(l, nil)})
	wrong := []ui.Problem{
		{Field: "name", Text: l.T("fault.name")}, {Field: "identity", Text: l.T("fault.identity")},
		{Field: "password", Text: l.T("fault.password")},
	}
	kept := map[string]string{"identity": "0561850", "phone": "0905123456", "login": "hai.nguyen"}
	s.Add("register-wrong", "", account.Register{
		Once: "r1", Problems: wrong, Fields: ui.Beside(ui.RegisterFields(l, kept), wrong),
	})
	s.Add("sign-in", "", account.SignIn{Once: "s1", Next: next, Fields: ui.SignInFields(l, "")})
	bad := ui.FaultAt(l, "login", "fault.sign_in")
	s.Add("sign-in-wrong", "", account.SignIn{
		Once: "s1", Problems: bad, Fields: ui.Beside(ui.SignInFields(l, "hai.nguyen"), bad),
	})
	s.Put("desk-sign-in", s.Frame(ui.Desk, ""), account.SignIn{
		Once: "s1", Fields: ui.SignInFields(l, ""),
	})
}

func sampleHome(s *sampler.Sampler) Home {
	home, book := Home{Common: sampler.Services(s), MostUsed: true}, topic.Read(nil)
	for _, t := range book.Topics {
		home.Fields = append(home.Fields, Subject{ID: t.ID, Name: s.Say(t.Name.VI, t.Name.EN), Count: 40})
	}
	for _, e := range book.Events {
		home.Events = append(home.Events, LifeEvent{ID: e.ID, Name: s.Say(e.Name.VI, e.Name.EN), Icon: e.Picture()})
	}
	return home
}

// sampleTopics adds the pages below the home page, and that page with all that it can hold.
func sampleTopics(s *sampler.Sampler, home Home) {
	all, births := sampler.Services(s), Subject{ID: "ht", Name: s.Say("Hộ tịch", "Civil status"), Count: 38}
	listed := ui.Service{Code: "1.004222", Name: s.Say("Đăng ký thường trú", "Register residence"), Listed: true}
	s.Add("topic", "", TopicPage{Subject: home.Fields[0], MostUsed: all[:2], Fields: []Shelf{
		{Name: births.Name, Services: all}, {Name: s.Say("Cư trú", "Residence"), Services: []ui.Service{listed}},
	}})
	s.Add("business", "", Business{Topics: home.Fields, Groups: []Shelf{{
		Name: s.Say("Bắt đầu kinh doanh", "Start a business"), Events: home.Events[8:], Services: all[:2],
		Fields: []Subject{births},
	}}})
	birth := ui.Service{Code: "1.001193", Name: s.Say("Làm giấy khai sinh", "Register a birth")}
	home.Common = slices.Repeat([]ui.Service{birth}, homeServices)
	home.Common[1].Name = s.Say("Giấy xác nhận độc thân, tình trạng hôn nhân", "Certificate of single or marital status")
	home.Common[2].Name = s.Say("Bản sao giấy khai sinh, trích lục hộ tịch", "Copy of a birth, marriage or death record")
	need := Need{About: birth.Name, Text: s.Say("Cần bổ sung một giấy tờ", "One more document is needed"), URL: "/x"}
	home.Needs = []Need{need, need}
	home.Figures = &Figures{
		About: s.Say("Toàn tỉnh, năm 2026", "The province in 2026"),
		More:  ui.Link{URL: "/x", Label: s.Say("Từng xã", "More")},
		Numbers: []ui.Row{
			{Value: "97 %", Label: s.Say("đúng hạn", "on time")}, {Value: "92 %", Label: s.Say("hài lòng", "satisfied")},
		},
	}
	f := s.Frame(ui.Portal, "Nguyễn Văn Hải")
	f.Brand = ui.Brand{
		Name: s.Say("Cổng dịch vụ công tỉnh Khánh Hòa", "Khánh Hòa Public Service Portal"), Hotline: "0258 000 0000",
		Responsible: s.Say("Ủy ban nhân dân tỉnh Khánh Hòa", "People’s Committee of Khánh Hòa"), Emblem: "/favicon.svg",
	}
	s.Put("home-full", f, home)
}

func sampleProcedure(s *sampler.Sampler) Procedure {
	return Procedure{
		Code: "1.010803", Name: s.Say("Trợ cấp thờ cúng liệt sĩ", "Worship allowance for martyrs"),
		Field: s.Say("Người có công", "Merits"),
		Took:  &ui.Row{Value: s.Lang.N("limit.working_day", 11), Label: s.Lang.T("public.took", "24", 90)},
		Where: s.Say("Cấp xã", "Commune"), Limit: directory.Limit{Amount: 15, Unit: directory.WorkingDay},
		Today: sampler.Due(s, false), Who: s.Lang.T("subject.citizen"),
		Blank: sampler.FormPrint(s, "formprint.blank"), Start: "/x", HasQuestions: true,
		Summary: Summary{
			Legal: "Giải quyết chế độ trợ cấp thờ cúng liệt sĩ", Online: summary.Partly, Why: summary.Originals,
			Purpose: s.Say("Trợ cấp hằng năm cho người thờ cúng liệt sĩ.", "A yearly sum for a martyr’s worship."),
			Unsure:  ui.Unsure{Page: true, Parts: s.Lang.T("unsure.mark.route"), Summary: true},

			BasisEnded: s.Lang.T("procedure.basis_ended", "75/2021/NĐ-CP", "01/07/2026"),
		},
		Conditions: s.Say("Người được ủy quyền thờ cúng liệt sĩ không còn thân nhân hưởng trợ cấp hằng tháng.",
			"The person entrusted with the worship of a martyr who has no relative drawing a monthly allowance."),
		Papers: []Paper{
			{Name: s.Say("Đơn đề nghị (Mẫu số 18)", "Application (form 18)"), Count: s.Lang.N("paper.originals", 1)},
			{Name: s.Say("Biên bản ủy quyền của những người thân", "Authorisation signed by the relatives"),
				Count: s.Lang.N("paper.originals", 1), Note: s.Say("có xác nhận của UBND xã", "confirmed by the commune")},
			{
				Name: s.Say("Bằng “Tổ quốc ghi công”", "Certificate of merit"), Count: s.Lang.N("paper.copies", 2), Optional: true,
			},
		},
		Route: []RouteStep{
			{Name: s.Say("Kiểm tra, xác nhận hồ sơ", "Check and confirm"), Where: s.Lang.T("procedure.root"), Budget: 12},
			{Name: s.Say("Thẩm định và quyết định", "Appraise and decide"), Where: s.Say("Cấp huyện", "District"), Budget: 40},
			{Name: s.Say("Trả kết quả", "Return the result"), Where: s.Lang.T("procedure.root"), Budget: 2},
		},
		Result: s.Say("Quyết định trợ cấp thờ cúng liệt sĩ", "Decision on the allowance"), Legal: []string{
			"Pháp lệnh 02/2020/UBTVQH14", "Nghị định 131/2021/NĐ-CP",
		},
		Version: 3, Decision: "QĐ 1131/QĐ-UBND", From: "2024-07-01",
	}
}

func sampleListed(s *sampler.Sampler) {
	named := Listed{
		Name: s.Say("Xin mở nhóm trẻ tư thục", "Open a private nursery group"), Who: s.Say("Cấp xã", "Commune"),
		Field: s.Say("Giáo dục", "Education"), Summary: Summary{Unsure: ui.Unsure{Summary: true}},
	}
	named.Way = Way{Obstacle: NotOnline, NoOffice: true}
	s.Add("listed-name", "", named)

	entered := named
	entered.Way = Way{Start: "/procedures/L.000001/start"}
	entered.Limit, entered.Fee = s.Lang.Limit(directory.Limit{Amount: 20, Unit: directory.Day}), s.Lang.Money(50_000)
	entered.Papers = []string{"Tờ trình đề nghị thành lập"}
	entered.Source = s.Lang.T("unentered.source", named.Who, s.Lang.Day(directory.DateOf(s.Now)), "12/QĐ-UBND")
	s.Add("listed-entered", "", entered)
	s.Add("listed-agency", "", Listed{
		Code: "1.004222", Name: s.Say("Đăng ký thường trú", "Register permanent residence"), Agency: true,
		Field: s.Say("Cư trú", "Residence"), Who: s.Lang.T("agency.police"), URL: "https://example.org/",
		Where:   s.Say("Công an xã, phường nơi ở.", "The police of your commune or ward."),
		Papers:  []string{s.Say("Tờ khai thay đổi thông tin cư trú", "Declaration of a change of residence")},
		Summary: Summary{Online: summary.Whole, Why: summary.NothingInPerson, Unsure: ui.Unsure{Page: true}},
	})
	s.Add("listed-row", "", Listed{
		Code: "3.000114", Name: "Thủ tục tất toán tài khoản", Agency: true, Who: s.Lang.T("agency.treasury"),
		Where: s.Lang.T("agency.where.treasury"), Record: nationalSearch + "3.000114", Transcribed: true,
	})
	hit := ui.Service{Code: "L.000001", Name: named.Name, Level: named.Who, Listed: true}
	s.Add("search-listed", "", Search{Query: "nhom tre", Hits: append(sampler.Services(s)[:1], hit), Total: 2})
}

// SampleClosedFrame is the frame of an office that has closed and has a successor.
func SampleClosedFrame(s *sampler.Sampler) ui.Frame {
	f := s.Frame(ui.Portal, "")
	next := ui.Successor{
		Name:    s.Say("Ủy ban nhân dân phường Bắc Nha Trang", "People’s Committee of Bắc Nha Trang Ward"),
		Address: "Đường 2 Tháng 4, Nha Trang", Phone: "0258 372 7002", Portal: "/x",
	}
	f.Office.Phone, f.Office.Address, f.Office.Hours = "", "", ""
	f.Office.Closed = &ui.Closed{Name: f.Office.Name, Since: "2026-11-01", Successors: []ui.Successor{next}}
	return f
}

// sampleClosed shows the home page of an office that has closed.
func sampleClosed(s *sampler.Sampler) {
	f := SampleClosedFrame(s)
	s.Put("closed-home", f, Home{Common: sampler.Services(s)})
	f.Office.Closed = &ui.Closed{Name: f.Office.Name, Since: "2026-11-01"}
	s.Put("closed-for-good", f, Home{Common: sampler.Services(s)})
}
