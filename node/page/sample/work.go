package sample

import (
	"motcua/node/dossier"
	"motcua/node/page"
)

func sampleWorkTable(s *sampler, status dossier.Status, n int) page.WorkTable {
	t := page.NewWorkTable(s.l, sampleCases(s, status, n))
	for i := range t.Rows {
		r := &t.Rows[i]
		r.Received, r.Tick, r.Step = s.now.AddDate(0, 0, i-9), "x", s.t("Thẩm định hồ sơ", "Appraise the dossier")
		if r.Left = s.l.T("work.left", s.l.Quarters(3*i+1)); r.Late {
			r.Left = s.l.T("work.late_by", s.l.Quarters(2))
		}
		if i%2 == 1 {
			r.Officer = "Lê Quang Minh"
		}
	}
	t.Rows[0].News = s.l.T("work.news_back")
	t.Rows[1].Notes, t.Rows[1].Viewers = s.l.N("work.note_count", 2), s.l.T("work.viewing", "Lê Quang Minh")
	return t
}

func sampleLists(s *sampler) {
	l := s.l
	p := page.List{
		Form: page.Form{Once: "l1"}, Heading: l.T("today.work"), View: "work", Total: l.N("list.total", 3000), More: "/x",
		Table: sampleWorkTable(s, dossier.StatusProcessing, 8), Screen: "/x", Clear: "/x",
		Scopes: []page.View{
			{Label: l.T("list.scope_mine"), URL: "/x", N: 27, Here: true},
			{Label: l.T("list.scope_all"), URL: "/x", N: 214, Here: false},
		},
		Filters: []page.Field{
			{Name: "since", Label: l.T("work.since"), Kind: page.DateField, Value: "01/11/2026"},
			{Name: "holder", Label: l.T("work.col_holder"), Kind: page.SelectField},
		},
	}
	for i, c := range sampleCounts(s, true) {
		p.Views = append(p.Views, page.View{Label: c.Label, URL: c.URL, N: c.N, Here: i == 2})
		p.Table.Heads[i].URL = "/x"
	}
	p.Table.Heads[6].Sorted = "ascending"
	whole := p
	whole.Whole, whole.More = true, ""
	s.addDesk("list-whole", whole)
	p.Many = []page.Option{{Value: "assign", Label: l.T("work.do_assign")}, {Value: "step", Label: l.T("work.do_step")}}
	p.Table.Ticks, p.Tools = true, []page.Link{
		{URL: "/x", Label: l.T("work.print")}, {URL: "/x", Label: l.T("work.export")},
	}
	s.addDesk("list", p)
	p.Many, p.Tools, p.Table, p.More, p.Query, p.Total = nil, nil, page.WorkTable{}, "", "zzz", l.N("list.total", 0)
	s.addDesk("list-none", p)
	p.Warning, p.Total = l.N("work.too_many", 10_000), ""
	s.addDesk("list-too-many", p)
	many := page.Many{
		Form: p.Form, Heading: l.T("work.do_step"), Text: l.T("work.many_lead"), Back: "/x", Action: "/x",
		Fields: []page.Field{page.NoteField(l, "")}, Table: whole.Table, Button: l.N("work.many_do", 8),
	}
	s.addDesk("many", many)
	many.Table, many.Button, many.Text = sampleWorkTable(s, dossier.StatusWaiting, 2), "", l.T("work.many_outcome", 6, 8)
	many.Table.Rows[0].Fault, many.Table.Rows[1].Fault = l.T("work.no_moved"), l.T("work.no_held")
	s.addDesk("many-refused", many)
}

func sampleTeamwork(s *sampler, p page.DeskDossier) {
	l, who := s.l, "Lê Quang Minh"
	note := page.Step{
		At: s.now, By: who, Note: s.t("Đã gọi trưởng thôn để xác minh.", "Called the village head to check."),
	}
	p.Team = page.Teamwork{
		Once: "t1", At: "/x", News: l.T("work.news_reply"), Holder: l.T("work.nobody"), InProgress: true,
		MayClaim: true, MayAssign: true, Journal: []page.Step{note}, Latest: &note,
	}
	f := s.frame(page.Desk, "Trần Thị Bích Ngọc")
	f.Notice, f.Around = l.T("notice.step"), page.Around{
		List: page.Link{URL: "/x", Label: l.T("today.work")}, Next: "/x",
		Left:    page.Link{URL: "/x", Label: "H32.22327-261120-0006"},
		Viewers: []string{l.T("work.also_open", who, l.Clock(s.now))},
	}
	s.put("case-shared", f, p)
	counts := sampleCounts(s, true)
	s.addDesk("team", page.Team{
		Form: page.Form{Once: "t2"}, Fields: []page.Field{
			{Name: "deputy", Label: l.T("work.deputy"), Kind: page.SelectField},
		},
		Rows: []page.Colleague{
			{Name: f.User, Open: counts[2], Late: counts[3], Away: "", Back: "", Uncovered: 0},
			{Name: who, Open: counts[0], Late: page.Count{},
				Away: l.T("work.away", "24/11/2026", "27/11/2026", f.User), Back: "/x", Uncovered: 2},
		},
	})
}
