package queue

import (
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleHall(s)
	sampleTimes(s)
	s.Put("closed-kiosk", catalogue.SampleClosedFrame(s), Kiosk{})
}

// sampleHall are the pages of the waiting hall.
func sampleHall(s *sampler.Sampler) {
	l := s.Lang
	counter := func(n int) string { return l.T("hall.counter", n) }
	s.Add("numbers", "", Numbers{
		Called: []Called{{Name: "A018", Counter: counter(3), New: true},
			{Name: "B007", Counter: counter(1)}, {Name: "A017", Counter: counter(2)},
			{Name: "C002", Counter: counter(12)}}, Waiting: 14,
		After: 4, To: "/x", Script: HallScript().Path,
	})
	s.Add("numbers-none", "", Numbers{})
	lines := []HallLine{
		{Letter: "A", Name: "Hộ tịch, chứng thực", Value: "0", Waiting: 9, Chosen: true},
		{Letter: "B", Name: "Đất đai, xây dựng và môi trường", Value: "1", Waiting: 1},
		{Letter: "C", Name: "Lao động, thương binh và xã hội", Value: "2", Chosen: true},
	}
	s.Add("kiosk", "", Kiosk{Once: "h1", Lines: lines, Bookings: true})
	phone := phoneField(l, "")
	s.Add("kiosk-arrive", "", Kiosk{Once: "h1", Phone: &phone})
	s.Add("kiosk-one", "", Kiosk{
		Once: "h1", Lines: []HallLine{
			{Letter: "A", Name: l.T("hall.all"), Value: "0", Waiting: 1, Chosen: true},
		},
	})
	s.Add("kiosk-full", "", Kiosk{
		Once: "h1", Problems: ui.FaultAt(l, "", "fault.hall_full"), Lines: lines,
	})
	qr := sampler.QR("https://vinh-luong.khanhhoa.example.vn/vi/hall/numbers/A021")
	paper := Number{
		Name: "A021", Line: lines[0].Name, Taken: s.Now, State: l.N("hall.ahead", 4), Wait: l.T("hall.wait", "25"),
		QR: &qr, Print: true, After: 8, To: "/x", Script: HallScript().Path,
	}
	s.Add("number", "", paper)
	s.Add("number-phone", "", Number{Name: "A021", Taken: s.Now, State: l.T("hall.come", counter(3))})
	call := Caller{
		Once: "h2", Lines: lines, Waiting: 9, Now: "A018", Missed: []string{"A011", "C001"},
		Settings: "?counter=3", Setup: "/x",
		Counter: ui.Field{
			Name: "counter", Label: l.T("hall.this_counter"), Kind: ui.NumberField, Value: "3", Width: "s",
		},
		Number: ui.Field{
			Name: "call", Label: l.T("hall.which"), Hint: l.T("hall.which_hint"), Kind: ui.TextField, Width: "s",
		},
	}
	s.AddDesk("caller", call)
	call.Lines, call.Now, call.Missed, call.Setup, call.Waiting = lines[:1], "", nil, "", 0
	call.Problems = ui.FaultAt(l, "call", "fault.ticket")
	call.Number = call.Number.With(call.Problems)
	s.AddDesk("caller-wrong", call)
	call.Form, call.Begin, call.Settings, call.Counter.Value = ui.Form{Once: "h3"}, l.T("hall.begin", 40), "", ""
	s.AddDesk("caller-new", call)
}

// sampleTimes is the page that offers appointments.
func sampleTimes(s *sampler.Sampler) {
	l := s.Lang
	p := Times{
		Heading: l.T("booking.title"), Text: l.T("booking.lead"), Notice: l.T("booking.no.unreachable"),
		Where: "Ủy ban nhân dân xã Vĩnh Lương, 12 Quốc lộ 1, 0258 3839 012",
		Links: []ui.Link{sampler.Link(s, "booking.find")},
		Offices: []ui.Field{{
			Name: "office", Label: l.T("booking.where"), Kind: ui.SelectField,
			Options: []ui.Option{{Value: "1", Label: "Xã Vĩnh Lương", Chosen: true}},
		}},
	}
	s.Add("times-unreachable", "", p)

	p.Once, p.Notice = "t1", ""
	for n := range 10 {
		p.Days = append(p.Days, ui.View{Label: l.Weekday(s.Now.AddDate(0, 0, n)), URL: "/x", Here: n == 0})
	}
	p.Ask = &ui.TillForm{Action: "/x", Button: l.T("booking.book"), Fields: []ui.Field{
		{
			Name: "at", Label: l.T("booking.time_on", l.Weekday(s.Now)), Kind: ui.SelectField,
			Options: []ui.Option{{Value: "1", Label: "09:30"}},
		},
		phoneField(l, ""),
	}}
	s.Add("times", "", p)
}
