package portal

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier/status"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// sampleNeeds are one need of each kind.
func sampleNeeds(s *sampler.Sampler) []Need {
	l, draft := s.Lang, sampler.Draft(s)
	return []Need{
		{
			Text: sampler.Words(s, status.Supplement).Label, About: draft.Procedure + " – Trần Gia Hân", Page: "/x/1",
			Detail: l.T("ask.until") + " " + l.Date(s.Now), Button: l.T("ask.begin"), URL: "/x/1/reply", Once: "n1",
		},
		{
			Text: l.T("need.pay"), About: sampler.Services(s)[2].Name, Amount: 1_250_000, Page: "/x/2",
			Button: l.T("need.pay_do"),
		},
		{
			Text: l.T("headline.granted"), About: sampler.Services(s)[4].Name, Page: "/x/3",
			Detail: l.T("told.collect_at", draft.Office), Button: l.T("need.collect"),
		},
		{
			Text: l.T("mine.drafts"), About: draft.Procedure, Page: "/x/4", Button: l.T("need.go_on"),
			Detail: i18n.Address(draft.Office, l.T("mine.saved", l.Time(s.Now))),
		},
	}
}

// sampleHeadlines are a dossier that is granted, and one that is not.
func sampleHeadlines(s *sampler.Sampler) {
	const name = "Nguyễn Văn Hải"
	l := s.Lang
	d := Dossier{
		Code: "H32.22327-261120-0007", Procedure: sampler.Draft(s).Procedure, Name: name, Root: sampler.Draft(s).Office,
		Accepted: true, Fresh: true, AsOf: s.Now, Steps: sampler.Steps(s), Complain: "/x/complain",
		Results: []ui.Download{{Name: "1234.pdf", Size: 91_000, URL: "/x/r1", Type: "PDF"}},
	}

	granted := d
	granted.Headline = site.Tag(l, "headline.granted", i18n.Good)
	granted.Standing, granted.Desk = sampler.Words(s, status.Ready), sampler.Contacts(s)[:1]
	granted.Main = ui.Link{URL: "/x/r1", Label: l.T("dossier.download")}
	s.Add("dossier-granted", name, granted)

	d.Headline = site.Tag(l, "headline.not_granted", i18n.Bad)
	d.Reason = s.Say("Nhà xưởng chưa có hệ thống xử lý nước thải.", "The works do not treat their waste water.")
	d.Onward = Onward{Once: "a1", Again: true, Failed: true}
	s.Add("dossier-not-granted", name, d)
}

func sampleWallet(s *sampler.Sampler) {
	const name = "Nguyễn Văn Hải"
	l, office, earlier := s.Lang, sampler.Draft(s).Office, s.HoursAgo(200)
	good := ui.Download{
		Name: "trich-luc-125.pdf", Size: 91_000, URL: "/x/r1", Type: "PDF", Reuse: "/x/use",
		Worth: ui.FileStanding{Proof: "/x/r1/proof", Checks: true},
	}
	full := Wallet{
		Results: []Result{
			{Title: sampler.Services(s)[2].Name, URL: "/x/1", Office: office, At: s.Now, Files: []ui.Download{good}},
			{Title: sampler.Services(s)[4].Name, URL: "/x/2", Office: office, At: earlier, Note: l.T("wallet.no_file")},
		},
		Cases: []Case{{
			Title: l.T("complaint.kind.feedback"), URL: "/x/3", Office: office, At: earlier,
			Text: "Hồ sơ của tôi bị trả chậm mà không ai báo trước.",
			Tag:  site.Tag(l, "complaint.did.answer", i18n.Good),
			Answer: ui.Row{
				Label: l.T("complaint.did.answer"), Value: "Phản ánh là đúng.\nChúng tôi xin lỗi ông/bà.",
			},
		}},
	}
	s.Add("wallet", name, full)
	s.Add("wallet-none", name, Wallet{Advice: ui.Link{URL: "/x/identity", Label: l.T("reuse.prove")}})
	s.Cut("wallet-cut", ui.Portal, Wallet{
		AsOf: l.T("mine.asof"), Unreached: []string{l.T("mine.unreached", office, l.Time(earlier))},
		Results: []Result{{Title: full.Results[0].Title, URL: "/x/1", Office: office, Note: l.T("wallet.not_here")}},
	})
}
