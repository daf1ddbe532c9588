package oversight

import (
	"encoding/json"
	"time"

	"motcua/node/dossier/indicator"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// columns are those of the statutory table.
var columns = []string{
	"received", "online", "counter", "carried", "settled", "before", "on-time", "late", "open", "in-time", "overdue",
}

// sampleFigures are the pages about the office's numbers.
func sampleFigures(s *sampler.Sampler) {
	l := s.Lang
	fields := []ui.Field{
		ui.DayField(l, "from", "takings.from", "15/09/2026"), ui.DayField(l, "to", "takings.to", "14/12/2026"),
	}
	ui.Named(fields, "from").Hint, ui.Named(fields, "to").Hint = "", ""
	terms := sampleTerms(l)
	p := Figures{
		Fields: fields, Period: terms, Heading: s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune") + ", " +
			l.T("takings.period", "15/09/2026", "14/12/2026"), Files: sampleFiles(l),
		Today: []ui.Link{{URL: "/x", Label: l.N("lead.in_progress", 66)}, {URL: "/y", Label: l.N("lead.overdue_now", 3)}},
		Notes: []string{l.T("figures.until_now", l.Time(s.Now)), l.T("takings.part")},
	}
	var d indicator.Definitions
	json.Unmarshal(indicator.Builtin(), &d)
	form := d.FormOn("2026-12-14")
	p.FormTitle, p.Basis, p.Heads = form.Title.In(string(l)), form.Basis.In(string(l)), HeadsOf(l, form.Columns)
	names := []string{
		s.Say("Hộ tịch", "Civil status"), s.Say("Bảo trợ xã hội", "Social protection"), s.Say("Đất đai", "Land"),
		s.Say("Người có công", "Merits"),
		s.Say("Thành lập và hoạt động của hộ kinh doanh", "Household businesses"), s.Say("Chứng thực", "Certification"),
	}
	sum := make([]int, len(columns))
	for i, name := range names {
		n := []int{
			1204 / (i + 1), 1160 / (i + 1), 0, 44 / (i + 1), 1180 / (i + 1), 1011 / (i + 1), 161 / (i + 1),
			8 / (i + 1), 24 / (i + 1), 22 / (i + 1), 2 / (i + 1),
		}
		for j := range n {
			sum[j] += n[j]
		}
		p.Lines = append(p.Lines, FigureLine{Label: name, URL: "/x", Numbers: sampleNumbers(s, n, columns...)})
	}
	p.Lines = append(p.Lines, FigureLine{
		Label: l.T("figures.sum"), Sum: true, Numbers: sampleNumbers(s, sum, columns...),
	})
	p.Facts = []ui.Fact{
		{
			Label: l.T("figures.lateness"), Numbers: sampleNumbers(s, []int{9, 11, 4}, "late-here", "late-elsewhere",
				"apologised"),
		},
		{Label: l.T("figures.median"), Text: l.T("figures.half", l.Worked(20*time.Hour))},
		{Label: l.T("figures.requests"),
			Numbers: sampleNumbers(s, []int{45, 40, 2, 5, 0}, "received", "settled", "late", "open", "overdue")},
	}
	p.Index = []ui.Fact{
		{Label: l.T("figures.timely"), Part: l.Share(2841, 2860),
			Numbers: sampleNumbers(s, []int{2841, 2860}, "timely", "settled")},
		{Label: l.T("figures.by_portal"), Part: l.Share(2816, 2816), Text: l.T("figures.portal_all"),
			Numbers: sampleNumbers(s, []int{2816, 2816}, "online", "begun")},
	}
	p.Beneath = "/x"
	s.AddDesk("figures", p)
	p.Field, p.Of, p.All, p.Notes = "civil", names[0], "/x", []string{l.T("figures.own_alone")}
	p.Lines, p.Index = p.Lines[1:], nil
	s.AddDesk("figures-field", p)
	s.AddDesk("figures-none", Figures{Fields: fields, Period: terms})
	wrong := Figures{
		Problems: ui.FaultAt(l, "to", "fault.period", 366), Period: terms,
	}
	wrong.Fields = ui.Beside(fields, wrong.Problems)
	s.AddDesk("figures-wrong", wrong)
	sampleCounted(s)
	sampleBeneath(s, terms)
}

func sampleNumbers(s *sampler.Sampler, n []int, cells ...string) (out []ui.Figure) {
	for i, c := range cells {
		out = append(out, ui.Figure{N: n[i], Label: s.Lang.T("cell." + c), URL: "/x"})
	}
	return out
}

func sampleCounted(s *sampler.Sampler) {
	l := s.Lang
	p := Counted{
		Heading: l.T("cell.late"), Lead: s.Say("Đất đai", "Land") + ": " + l.N("figures.dossiers", 52) + ", " +
			l.T("takings.period", "15/09/2026", "14/12/2026"), Back: "/x", More: "/x",
	}
	held := l.T("figures.held", s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")+" "+l.Worked(51*time.Hour)+
		"; "+s.Say("UBND thành phố Nha Trang", "Nha Trang City")+" "+l.Worked(88*time.Hour)+"; "+l.T("why.applicant")+
		" "+l.Worked(16*time.Hour))
	for i, c := range desk.SampleCases(s, "", 5) {
		x := CountedCase{
			Code: c.Code, URL: "/x", Applicant: c.Applicant, Procedure: c.Procedure, Begun: s.Now.AddDate(0, 0, -30),
			Due: s.Now.AddDate(0, 0, -9), Done: s.Now.AddDate(0, 0, -i), Late: true, Held: held,
		}
		if i == 3 {
			x.Done, x.Late, x.Due, x.Held = time.Time{}, false, time.Time{}, ""
		}
		p.Rows = append(p.Rows, x)
	}
	s.AddDesk("counted", p)
	s.AddDesk("counted-none", Counted{Heading: l.T("cell.late"), Lead: l.N("figures.dossiers", 0), Back: "/x"})
}

func sampleBeneath(s *sampler.Sampler, terms Terms) {
	l := s.Lang
	p := Offices{
		Period: terms, Lead: l.T("offices.lead", l.Time(s.Now)), Notes: []string{
			l.T("offices.silent", s.Say("UBND xã Trường Sa", "Trường Sa Commune")), l.N("offices.absent", 137),
		},
	}
	for _, key := range []string{"offices.office", "figures.received", "figures.settled", "offices.timely",
		"offices.open", "offices.overdue"} {
		p.Heads = append(p.Heads, SortHead{Label: l.T(key), URL: "/x"})
	}
	p.Heads[5].Order = "descending"
	for i, name := range []string{s.Say("UBND thành phố Nha Trang", "Nha Trang City"),
		s.Say("UBND huyện Diên Khánh", "Diên Khánh District"), s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune")} {
		r := OfficeRow{
			Name: name, Numbers: []string{
				number(l, 4200-i*1900), number(l, 4100-i*1900), l.Share(980-i, 1000), l.Number(100),
				number(l, 9-i*4),
			},
		}
		if i == 1 {
			r.AsOf = l.T("offices.as_of", l.Time(s.Now.AddDate(0, 0, -3)))
		}
		p.Rows = append(p.Rows, r)
	}
	p.Rows = append(p.Rows, OfficeRow{
		Name: l.T("figures.sum"), Sum: true, Numbers: []string{
			l.Number(6900), l.Number(6600), l.Share(979, 1000), l.Number(300), l.Number(15),
		},
	})
	p.Chart = sampleBars(l.T("offices.chart"), l.T("offices.office"), ui.ToneLate, p.Rows[0].Name, p.Rows[1].Name)
	s.AddDesk("offices", p)
	s.Cut("offices-cut", ui.Desk, Offices{Period: terms, Trouble: l.T("offices.unknown")})
}
