package sample

import (
	"motcua/node/dossier"
	"motcua/node/page"
)

// sampleOpinions are the pages about how applicants were served.
func sampleOpinions(s *sampler) {
	l := s.l
	grades := page.Field{
		Name: "grade", Label: l.T("rate.grade"), Kind: page.RadioField, Options: []page.Option{
			{Value: "1", Label: l.T("rate.grade_1")}, {Value: "2", Label: l.T("rate.grade_2")},
			{Value: "3", Label: l.T("rate.grade_3")},
		},
	}
	fields := append([]page.Field{grades}, page.TrackFields(l, "H32.22327-261120-0007", "1234")...)
	fields = append(fields,
		page.Field{Name: "late", Label: l.T("rate.late"), Kind: page.CheckField, Section: l.T("rate.why")}, page.Field{
			Name: "words", Label: l.T("rate.words"), Hint: l.T("rate.who_reads"), Kind: page.AreaField, Optional: true,
		})
	ask := page.Ask{
		Form: page.Form{Once: "o1"}, Heading: l.T("rate.title"), Text: l.T("rate.lead"), Button: l.T("rate.do"),
		Action: "/x", Fields: fields,
	}
	s.add("rate", "", ask)
	ask.Problems = []page.Problem{{Field: "grade", Text: l.T("fault.grade")}}
	ask.Fields = page.Beside(fields, ask.Problems)
	s.add("rate-wrong", "", ask)
	days := []page.Field{
		page.DayField(l, "from", "takings.from", "01/11/2026"), page.DayField(l, "to", "takings.to", "23/11/2026"),
	}
	p := page.Opinions{
		Fields: days, Sums: []page.Row{
			{Label: l.T("rate.grade_1"), Value: "12 (60 %)"}, {Label: l.T("rate.grade_2"), Value: "7 (35 %)"},
			{Label: l.T("rate.grade_3"), Value: "1 (5 %)"},
		},
	}
	for i, c := range sampleCases(s, dossier.StatusReturned, 3) {
		o := page.Opinion{At: s.now, Grade: l.T("rate.grade_1"), Code: c.Code, URL: "/x", Procedure: c.Procedure}
		if i == 1 {
			o.Grade, o.Bad, o.Why, o.Words = l.T("rate.grade_3"), true, l.T("rate.late")+"; "+l.T("rate.visits"),
				s.long(s.t("Hẹn ba lần mới có kết quả.", "It took three visits."))
		}
		if i == 2 {
			o.Before = l.T("opinions.before", l.T("rate.grade_3"))
		}
		p.Lines = append(p.Lines, o)
	}
	s.addDesk("opinions", p)
	s.addDesk("opinions-none", page.Opinions{Fields: days})
}

// sampleHall are the pages of the waiting hall.
func sampleHall(s *sampler) {
	l := s.l
	bare := func(name string, p page.Page) { s.put(name, s.frame(page.Portal, ""), p) }
	counter := func(n int) string { return l.T("hall.counter", n) }
	bare("numbers", page.Numbers{
		Called: []page.Called{{Name: "A018", Counter: counter(3), New: true},
			{Name: "B007", Counter: counter(1), New: false}, {Name: "A017", Counter: counter(2), New: false},
			{Name: "C002", Counter: counter(12), New: false}}, Waiting: 14,
		Renew: page.Renew{After: 4, To: "/x", Script: page.HallScript().Path},
	})
	bare("numbers-none", page.Numbers{})
	lines := []page.HallLine{
		{Letter: "A", Name: "Hộ tịch, chứng thực", Value: "0", Waiting: 9, Chosen: true},
		{Letter: "B", Name: "Đất đai, xây dựng và môi trường", Value: "1", Waiting: 1, Chosen: false},
		{Letter: "C", Name: "Lao động, thương binh và xã hội", Value: "2", Waiting: 0, Chosen: true},
	}
	bare("kiosk", page.Kiosk{Form: page.Form{Once: "h1"}, Lines: lines})
	bare("kiosk-one", page.Kiosk{
		Form: page.Form{Once: "h1"}, Lines: []page.HallLine{
			{Letter: "A", Name: l.T("hall.all"), Value: "0", Waiting: 1, Chosen: true},
		},
	})
	bare("kiosk-full", page.Kiosk{
		Form: page.Form{Once: "h1", Problems: []page.Problem{{Field: "", Text: l.T("fault.hall_full")}}}, Lines: lines,
	})
	qr, err := page.NewQR("https://vinh-luong.khanhhoa.example.vn/vi/hall/numbers/A021")
	if err != nil {
		panic(err) // it fits
	}
	paper := page.Number{
		Name: "A021", Line: lines[0].Name, Taken: s.now, State: l.N("hall.ahead", 4), Wait: l.T("hall.wait", "25"),
		QR: &qr, Print: true, Renew: page.Renew{After: 8, To: "/x", Script: page.HallScript().Path},
	}
	bare("number", paper)
	bare("number-phone", page.Number{Name: "A021", Taken: s.now, State: l.T("hall.come", counter(3))})
	call := page.Caller{
		Form: page.Form{Once: "h2"}, Lines: lines, Waiting: 9, Now: "A018", Missed: []string{"A011", "C001"},
		Settings: "?counter=3", Setup: "/x",
		Counter: page.Field{
			Name: "counter", Label: l.T("hall.this_counter"), Kind: page.NumberField, Value: "3", Width: "s",
		},
		Number: page.Field{
			Name: "call", Label: l.T("hall.which"), Hint: l.T("hall.which_hint"), Kind: page.TextField, Width: "s",
		},
	}
	s.addDesk("caller", call)
	call.Lines, call.Now, call.Missed, call.Setup, call.Waiting = lines[:1], "", nil, "", 0
	call.Problems = []page.Problem{{Field: "call", Text: l.T("fault.ticket")}}
	call.Number = call.Number.With(call.Problems)
	s.addDesk("caller-wrong", call)
	call.Form, call.Begin, call.Settings, call.Counter.Value = page.Form{Once: "h3"}, l.T("hall.begin", 40), "", ""
	s.addDesk("caller-new", call)
}
