package delivery

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	l, office := s.Lang, s.Frame(ui.Portal, "").Office
	s.Add("delivery", "", ui.Ask{
		Once: "x", Heading: l.T("delivery.title"), Button: l.T("act.delivery_do"), Action: "/x", Back: "/x",
		Fields: DeliveryFields(l, office.Name, "desk", office.Address,
			[]ui.Option{{Value: "x", Label: office.Place}}),
	})
	sampleReturn(s)
	sampleMailroom(s)
}

func sampleMailroom(s *sampler.Sampler) {
	l := s.Lang
	lines := func(id string, place mailroom.State, marks ...string) []MailLine {
		line := MailLine{
			ID: id, Name: "Nguyễn Văn Hải", About: "Thôn Văn Đăng", Code: ui.Link{URL: "/x", Label: sampler.CounterCode},
			Ticks: place == "", Marks: marks,
		}
		if place != "" {
			line.Fields = newsFields(l, id, "EB123456785VN", place, nil)
		}
		return []MailLine{line}
	}

	s.AddDesk("arrivals", arrivalsPage(l, "/x", lines("a", ""), nil))
	s.AddDesk("arrivals-wrong", arrivalsPage(l, "/x", nil, ui.FaultAt(l, "code", "arrival.unknown")))

	s.AddDesk("post", postPage(l, "/x", Mailroom{}, postLists{
		lines: map[ledger.PaperList][]MailLine{
			ledger.ToPost: lines("a", ""), ledger.InThePost: lines("b", mailroom.UnderWay, l.T("post.recalled")),
			ledger.CameBack: lines("c", mailroom.CameBack), ledger.LostInPost: lines("d", mailroom.Lost),
		},
		days: []directory.Date{directory.DateOf(s.Now)},
	}))

	item := mailroom.Item{Row: store.Row{Code: sampler.CounterCode}}
	item.State.Submission.Applicant.Name = "Nguyễn Văn Hải"
	item.State.Mail = dossier.Mail{Last: action.Mailed, Item: "EB123456785VN"}
	other := item
	other.State.Mail.Item = "EB000000014VN"
	changes, strange := mailroom.Compare([]mailroom.Item{item, other}, []mailroom.Line{
		{Row: 1, Number: "EB123456785VN", State: mailroom.Returning, At: s.Now},
		{Row: 2, Number: "EB123456785VN", State: mailroom.Delivered, At: s.Now},
		{Row: 3, Number: "EB000000014VN", State: mailroom.Lost},
	})
	preview := previewPage(l, "/x", carrierReport{name: "bưu điện.xlsx"}, changes, strange)
	preview.Once = "x"
	s.AddDesk("post-preview", preview)
}

func sampleReturn(s *sampler.Sampler) {
	l, birth := s.Lang, s.Say("Làm giấy khai sinh", "Register a birth")
	page := Returning{
		Once: "x", Search: ui.Field{Name: "q", Label: l.T("return.search")},
		Over: l.T("delivery.waiting"), Empty: l.T("delivery.none"), Posts: true,
	}
	s.AddDesk("return-empty", page)
	for _, name := range []string{"Nguyễn Văn Hải", "Trần Thị Sáu", "Lê Thị Cúc"} {
		page.Lines = append(page.Lines, Waiting{
			URL: "/x", Name: name, Apart: "Thôn Văn Đăng", Procedure: birth, Code: sampler.CounterCode,
			Since: l.Date(s.Now), Owed: l.Money(8000), Tag: sampler.Tag(s, dossier.StatusDone),
		})
	}
	done := page
	done.Done, done.Given = "x", []ui.Given{{
		Heading: l.T("return.done"), Code: sampler.CounterCode, URL: "/x", Facts: []string{"Nguyễn Văn Hải", birth},
		Sheets: []ui.Print{{Label: l.T("counter.print_all"), A4: "/x"}},
	}}
	s.AddDesk("return-done", done)
	elsewhere := page
	elsewhere.Fetch = fetchForm(&site.Request{Lang: l}, nil, nil)
	s.AddDesk("return-elsewhere", elsewhere)

	standing := Handover{
		Name: "Nguyễn Văn Hải", Procedure: birth, Code: ui.Link{URL: "/x", Label: sampler.CounterCode},
		Tag: sampler.Tag(s, dossier.StatusProcessing), Warnings: []string{l.T("return.not_ready")},
		Rows: ui.Rows(l, "due.title", l.Time(s.Now)),
	}
	page.Chosen, page.Over = &standing, l.T("return.of_person")
	s.AddDesk("return-not-ready", page)
	wrong := standing
	page.Chosen, page.Problems = &wrong, ui.FaultAt(l, "collector", "delivery.no_identity")
	wrong.Tag, wrong.Warnings, wrong.Owed = sampler.Tag(s, dossier.StatusDone), nil, l.T("fee.owing", l.Money(8000))
	wrong.Action, wrong.Button = "/x", l.T("act.return_do")
	wrong.Files = []ui.Download{{Name: "quyết định.pdf", Size: 48_000, URL: "/x", Type: "PDF"}}
	fields := CollectorFields(l, func(string) string { return "" })
	wrong.arrange(append(fields, ui.MethodField(l, dossier.AtDesk), unpaidField(l, nil)), page.Problems)
	s.AddDesk("hand-out-wrong", page)
}
