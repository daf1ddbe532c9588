package privacy

import (
	"motcua/directory"
	"motcua/node/complaint"
	"motcua/node/dossier"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/offers/outreach"
	"motcua/node/internal/records/personal"
	"motcua/node/internal/records/retention"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	names := map[directory.OfficeCode]string{
		"A": s.Frame(ui.Portal, "").Office.Name, "B": s.Say("Sở Tư pháp", "Department of Justice"),
		"C": s.Say("Ủy ban nhân dân đặc khu Trường Sa", "People’s Committee of Trường Sa"),
	}
	w := wording{
		Lang: s.Lang, base: "/" + string(s.Lang), home: "/x", here: "A", today: directory.DateOf(s.Now),
		schedule:  retention.Read(nil),
		office:    func(code directory.OfficeCode) string { return names[code] },
		procedure: func(string, uint32) string { return s.Say("Đăng ký khai sinh", "Register a birth") },
	}
	v := sampleSurvey(personal.Moment(s.Now.UnixMilli()), w.schedule)
	s.Add("rights-held", v.Name, w.page(v, "x"))
	s.Add("rights-close", v.Name, w.closing(v, ui.Form{Once: "x"}))
	s.Add("rights-close-wrong", v.Name, w.closing(v, ui.Form{
		Once: "x", Problems: ui.FaultAt(w.Lang, "password", "rights.wrong_password"),
	}))
	fresh := personal.Survey{Person: v.Person, At: v.At, Asked: v.Asked}
	fresh.Identity = ""
	s.Add("rights-held-unproved", v.Name, w.page(fresh, "x"))
	v.Clerk, v.Holdings[0].Complaints[0].Case = "clerk", nil
	s.AddDesk("rights-desk-card", cardForm(s.Lang, nil))
	s.AddDesk("rights-desk-held", w.page(v, "x"))
	s.AddDesk("rights-desk-close", w.closing(v, ui.Form{Once: "x"}))
}

func sampleSurvey(now personal.Moment, schedule retention.Schedule) personal.Survey {
	a := directory.Account{
		ID: "a", Login: "ngoc.anh", Name: "Nguyễn Thị Ngọc Ánh", Identity: "056199000001", Phone: "0901234567",
	}
	forEver := personal.KeepOf(schedule.OfBook(retention.Certification), "")
	line := func(code string, status dossier.Status, tie personal.Tie, keep personal.Keep) personal.Dossier {
		return personal.Dossier{
			Code: code, Status: status, Root: "A", Tie: tie, Keep: keep,
			Holders: []directory.OfficeCode{"A", "B"}, Part: 1,
		}
	}
	feedback := &complaint.Case{Code: "PA-H32.22327-7K2M-9QXD-4B8N"}
	return personal.Survey{
		Name: a.Name, Identity: a.Identity, Account: a,
		At: now, Asked: 78, ByNumber: true,
		Gaps: []personal.Gap{{Office: "C", Why: personal.Unreachable, Codes: []string{"H32.22693-260914-0002"}}},
		Dossiers: []personal.Dossier{
			line("H32.22327-250310-0041", dossier.StatusReturned, personal.ByNumber,
				personal.KeepOf(schedule.Class("certified_signatures"), "2025-03-10")),
			line("H32.22327-261120-0007", dossier.StatusProcessing, personal.ByAccount,
				personal.KeepOf(schedule.Class("civil_status"), "")),
		},
		Holdings: []personal.Holding{{
			Office: "A", Account: true, Drafts: []personal.Draft{{Keep: personal.Keep{Until: "2027-01-20"}}},
			Complaints: []personal.Complaint{{Filed: now, Kind: complaint.Feedback, Case: feedback}},
			Entries: []personal.Entry{
				{Book: certbook.Books()[1], Year: 2025, Number: 112, At: now, Paper: "Sơ yếu lý lịch", Keep: forEver},
			},
			Visits:   []personal.Visit{{At: now, ClerkName: "Trần Thị Bích Ngọc", Errand: personal.View}},
			Outreach: sampleOutreach(a),
		}, {Office: "B", OtherName: 1}},
		Mandates: []directory.Mandate{{
			Giver: directory.Party{Name: a.Name}, Agent: directory.Party{Name: "Nguyễn Văn Hải"},
			Valid: directory.Period{From: "2026-11-01", To: "2027-10-31"},
		}},
	}
}

func sampleOutreach(a directory.Account) outreach.Held {
	const day directory.Date = "2026-11-02"
	return outreach.Held{
		Row: &outreach.HeldRow{
			Name: a.Name, Identity: a.Identity, Born: "1999-03-08", Sex: "female", Ethnicity: "Kinh", Phone: a.Phone,
			Address: "Thôn An Ninh, xã Diên Khánh", Facts: []string{"poor"}, Brought: day, Until: "2027-11-02",
		},
		Offers: []outreach.HeldOffer{{
			Name: directory.Text{VI: "Hỗ trợ chi phí mai táng", EN: "Help with funeral costs"}, Day: day,
			Way: outreach.ByLetter, By: "Trần Thị Bích Ngọc", Answer: outreach.No, Answered: day, Until: "2028-11-01",
		}},
		Stop: &outreach.HeldStop{Day: day, Until: "2096-10-15"},
	}
}
