package privacy

import (
	"motcua/directory"
	"motcua/node/casework/offer"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/oversight/complaint"
	"motcua/node/records/privacy"
	"motcua/node/store/retention"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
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
	v := sampleSurvey(privacy.Moment(s.Now.UnixMilli()), w.schedule)
	s.Add("rights-held", v.Name, w.page(v, "x"))
	s.Add("rights-close", v.Name, w.closing(v, ui.Form{Once: "x"}))
	s.Add("rights-close-wrong", v.Name, w.closing(v, ui.Form{
		Once: "x", Problems: ui.FaultAt(w.Lang, "password", "rights.wrong_password"),
	}))
	fresh := privacy.Survey{Person: v.Person, At: v.At, Asked: v.Asked}
	fresh.Identity = ""
	s.Add("rights-held-unproved", v.Name, w.page(fresh, "x"))
	v.Clerk, v.Holdings[0].Complaints[0].Case = "clerk", nil
	s.AddDesk("rights-desk-card", cardForm(s.Lang, nil))
	s.AddDesk("rights-desk-held", w.page(v, "x"))
	s.AddDesk("rights-desk-close", w.closing(v, ui.Form{Once: "x"}))
}

func sampleSurvey(now privacy.Moment, schedule retention.Schedule) privacy.Survey {
	a := directory.Account{
		ID: "a", Login: "ngoc.anh", Name: "Nguyễn Thị Ngọc Ánh", Identity: "056199000001", Phone: "0901234567",
	}
	forEver := privacy.KeepOf(schedule.OfBook(retention.Certification), "")
	line := func(code string, status dossier.Status, tie privacy.Tie, keep privacy.Keep) privacy.Dossier {
		return privacy.Dossier{
			Code: code, Status: status, Root: "A", Tie: tie, Keep: keep,
			Holders: []directory.OfficeCode{"A", "B"}, Part: 1,
		}
	}
	feedback := &complaint.Case{Code: "PA-H32.22327-7K2M-9QXD-4B8N"}
	return privacy.Survey{
		Name: a.Name, Identity: a.Identity, Account: a,
		At: now, Asked: 78, ByNumber: true,
		Gaps: []privacy.Gap{{Office: "C", Why: privacy.Unreachable, Codes: []string{"H32.22693-260914-0002"}}},
		Dossiers: []privacy.Dossier{
			line("H32.22327-250310-0041", dossier.StatusReturned, privacy.ByNumber,
				privacy.KeepOf(schedule.Class("certified_signatures"), "2025-03-10")),
			line("H32.22327-261120-0007", dossier.StatusProcessing, privacy.ByAccount,
				privacy.KeepOf(schedule.Class("civil_status"), "")),
		},
		Holdings: []privacy.Holding{{
			Office: "A", Account: true, Drafts: []privacy.Draft{{Keep: privacy.Keep{Until: "2027-01-20"}}},
			Complaints: []privacy.Complaint{{Filed: now, Kind: complaint.Feedback, Case: feedback}},
			Entries: []privacy.Entry{
				{Book: certentry.Books()[1], Year: 2025, Number: 112, At: now, Paper: "Sơ yếu lý lịch", Keep: forEver},
			},
			Visits:   []privacy.Visit{{At: now, ClerkName: "Trần Thị Bích Ngọc", Errand: privacy.View}},
			Outreach: sampleOutreach(a),
		}, {Office: "B", OtherName: 1}},
		Mandates: []directory.Mandate{{
			Giver: directory.Party{Name: a.Name}, Agent: directory.Party{Name: "Nguyễn Văn Hải"},
			Valid: directory.Period{From: "2026-11-01", To: "2027-10-31"},
		}},
	}
}

func sampleOutreach(a directory.Account) offer.Held {
	const day directory.Date = "2026-11-02"
	return offer.Held{
		Row: &offer.HeldRow{
			Name: a.Name, Identity: a.Identity, Born: "1999-03-08", Sex: "female", Ethnicity: "Kinh", Phone: a.Phone,
			Address: "Thôn An Ninh, xã Diên Khánh", Facts: []string{"poor"}, Brought: day, Until: "2027-11-02",
		},
		Offers: []offer.HeldOffer{{
			Name: directory.Text{VI: "Hỗ trợ chi phí mai táng", EN: "Help with funeral costs"}, Day: day,
			Way: offer.ByLetter, By: "Trần Thị Bích Ngọc", Answer: offer.No, Answered: day, Until: "2028-11-01",
		}},
		Stop: &offer.HeldStop{Day: day, Until: "2096-10-15"},
	}
}
