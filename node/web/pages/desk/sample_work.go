package desk

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleWorkTable(s *sampler.Sampler, status dossier.Status, n int) WorkTable {
	t := NewWorkTable(s.Lang, SampleCases(s, status, n))
	for i := range t.Rows {
		r := &t.Rows[i]
		r.Received, r.Tick, r.Step = s.Now.AddDate(0, 0, i-9), "x", s.Say("Thẩm định hồ sơ", "Appraise the dossier")
		if r.Left = s.Lang.N("time_left.days", i+1); r.Late {
			r.Left, r.Tone = s.Lang.N("time_left.late", 2), i18n.Bad
		}
		if i%2 == 1 {
			r.Officer = "Lê Quang Minh"
		}
	}
	t.Rows[0].News = s.Lang.T("work.news_back")
	t.Rows[1].Notes, t.Rows[1].About = s.Lang.N("work.note_count", 2), "Lê Gia Huy"
	return t
}

func sampleLists(s *sampler.Sampler) {
	l := s.Lang
	p := List{
		Once: "l1", Heading: l.T("list.mine"), View: "work", Total: l.N("list.total", 3000), More: "/x",
		Table: sampleWorkTable(s, dossier.StatusProcessing, 8), Screen: "/x", Clear: "/x",
		Filters: []ui.Field{
			{Name: "since", Label: l.T("work.since"), Kind: ui.DateField, Value: "01/11/2026"},
			{Name: "holder", Label: l.T("work.col_holder"), Kind: ui.SelectField},
		},
	}
	for i, c := range sampler.Counts(s)[:len(p.Table.Heads)] {
		p.Views = append(p.Views, ui.View{Label: c.Label, URL: c.URL, N: c.N, Here: i == 2, Alarm: c.Alarm})
		p.Table.Heads[i].URL = "/x"
	}
	p.Table.Heads[4].Sorted, p.Table.Toggle, p.Table.Rows[2].Ticked = "ascending", "/x", true
	p.Menus = []ui.Pop{{Label: l.T("list.others"), Chip: true, Items: []ui.PopItem{
		{Label: l.T("today.asked"), URL: "/x", N: 4}, {Label: l.T("list.ever"), URL: "/x"},
	}}}
	whole := p
	whole.Whole, whole.More = true, ""
	s.AddDesk("list-whole", whole)
	p.Many = []ui.Option{{Value: "assign", Label: l.T("work.do_assign")}, {Value: "step", Label: l.T("work.do_step")}}
	p.Table.Ticks, p.Tools = true, []ui.Link{sampler.Link(s, "work.print"), sampler.Link(s, "work.export")}
	s.AddDesk("list", p)
	p.Many, p.Tools, p.Table, p.More, p.Query, p.Total = nil, nil, WorkTable{}, "", "zzz", l.N("list.total", 0)
	s.AddDesk("list-none", p)
	scanned := p
	scanned.Clear, scanned.Scanned = "", &Scanned{Scan: "x", AtCounter: true, Ready: 1}
	scanned.Scanned.Name, scanned.Scanned.Identity = "Nguyễn Văn Hải", "056085000123"
	s.AddDesk("list-scanned", scanned)
	p.Warning, p.Total = l.N("work.too_many", 10_000), ""
	s.AddDesk("list-too-many", p)
	many := Many{
		Form: p.Form, Heading: l.T("work.do_step"), Text: l.T("work.many_lead"), Back: "/x", Action: "/x",
		Fields: []ui.Field{ui.NoteField(l, "")}, Table: whole.Table, Button: l.N("work.many_do", 8),
	}
	s.AddDesk("many", many)
	many.Table, many.Button, many.Text = sampleWorkTable(s, dossier.StatusWaiting, 2), "", l.T("work.many_outcome", 6, 8)
	many.Table.Rows[0].Fault, many.Table.Rows[1].Fault = l.T("work.no_moved"), l.T("work.no_held")
	s.AddDesk("many-refused", many)
	many.Heading, many.Text = l.T("work.do_print"), l.T("work.print_outcome", 6, 8)
	many.Table = sampleWorkTable(s, dossier.StatusDone, 2)
	many.Rest = ui.Link{URL: "/x", Label: l.N("work.print_rest", 6)}
	many.Table.Rows[0].Fault, many.Table.Rows[1].Fault = l.T("work.no_result"), l.T("work.no_print")
	s.AddDesk("many-unprinted", many)
}

func sampleTeamwork(s *sampler.Sampler, p DeskDossier) {
	l, who := s.Lang, "Lê Quang Minh"
	note := ui.Step{
		At: s.Now, By: who, Note: s.Say("Đã gọi trưởng thôn để xác minh.", "Called the village head to check."),
	}
	p.Team = Teamwork{
		Once: "t1", At: "/x", News: l.T("work.news_reply"), Holder: l.T("work.nobody"), InProgress: true,
		MayClaim: true, MayAssign: true, Journal: []ui.Step{note}, Latest: &note,
	}
	f := s.Frame(ui.Desk, "Trần Thị Bích Ngọc")
	f.Notice, f.Around = l.T("notice.step"), ui.Around{
		List: sampler.Link(s, "today.work"), Next: "/x", Previous: "/x", Place: "3/14",
		Left:    ui.Link{URL: "/x", Label: "H32.22327-261120-0006"},
		Viewers: []string{l.T("work.also_open", who, l.Clock(s.Now))},
	}
	s.Put("case-shared", f, p)
	counts := sampler.Counts(s)
	s.AddDesk("team", Team{
		Once: "t2", Fields: []ui.Field{
			{Name: "deputy", Label: l.T("work.deputy"), Kind: ui.SelectField},
		},
		Rows: []Colleague{
			{Name: f.User, Open: counts[2], Late: counts[3]},
			{
				Name: who, Open: counts[0], Uncovered: 2,
				Away: l.T("work.away", "24/11/2026", "27/11/2026", f.User), Back: "/x",
				Later: []ui.Link{{Label: l.T("work.away", "21/12/2026", "23/12/2026", f.User)}},
			},
		},
	})
}
