package oversight

import (
	"net/url"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleTerms(l i18n.Lang) Terms {
	const day = directory.Date("2026-11-23")
	quarter := indicator.TermOf(day, indicator.Quarter, 0)
	out := Terms{
		Days: daysOf(l, quarter.From, quarter.To), Running: ui.Chips{Label: l.T("figures.terms")},
		Before: ui.Pop{Label: l.T("figures.before"), Chip: true},
	}
	for _, x := range namedTerms {
		t := indicator.TermOf(day, x.span, x.before)
		if x.before == 0 {
			out.Running.Views = append(out.Running.Views, ui.View{Label: termName(l, t), URL: "/x", N: -1, Here: t == quarter})
		} else {
			out.Before.Items = append(out.Before.Items, ui.PopItem{Label: termName(l, t), URL: "/x"})
		}
	}
	return out
}

func sampleFiles(l i18n.Lang) ui.Pop {
	return ui.Pop{Label: l.T("periodic.menu"), Icon: "printer", Items: []ui.PopItem{
		{Label: l.T("periodic.make"), URL: "/x"}, {Label: l.T("figures.xlsx"), URL: "/y"},
	}}
}

func sampleValue(n int) ui.ChartValue {
	return ui.ChartValue{N: float64(n), Text: strconv.Itoa(n), URL: "/x"}
}

func sampleBars(title, head string, tone ui.Tone, labels ...string) ui.Chart {
	out := ui.Chart{Title: title, Head: head, Series: []ui.Series{{Name: title, Tone: tone}}}
	for i, label := range labels {
		out.Rows = append(out.Rows, ui.ChartRow{Label: label, URL: "/x", Values: []ui.ChartValue{sampleValue(12 / (i + 1))}})
	}
	return out
}

func sampleWeeks(s *sampler.Sampler) ui.Chart {
	l := s.Lang
	out := ui.Chart{Title: l.T("lead.weeks"), Head: l.T("lead.week"), Series: []ui.Series{
		{Name: l.T("lead.timely"), Tone: ui.ToneMain}, {Name: l.T("figures.late"), Tone: ui.ToneLate},
	}}
	for i := range 52 {
		from := directory.Date("2025-12-01").AddDays(7 * i)
		out.Rows = append(out.Rows, ui.ChartRow{
			Label: daysOf(l, from, from.AddDays(6)), Short: l.Day(from)[:5],
			Values: []ui.ChartValue{sampleValue(600 + i*i%97 + 3*i), sampleValue(i * 7 % 23)},
		})
	}
	return out
}

func sampleMatters(s *sampler.Sampler) (out []Matter) {
	l := s.Lang
	step := l.T("lead.at_step", s.Say("Thẩm định", "Appraise")) + " " + l.T("lead.for", l.Spent(40*time.Hour))
	other := l.T("lead.at_other", s.Say("Chi cục Thuế khu vực Nam Khánh Hòa", "The tax office of Nam Khánh Hòa"))
	for i, c := range desk.SampleCases(s, "", 3) {
		out = append(out, Matter{
			Who: ui.Link{URL: "/x", Label: c.Applicant}, Procedure: c.Procedure,
			Left:  ui.Tag{Label: l.N("time_left.late", 3-i), Tone: i18n.Bad},
			Cause: ui.Link{URL: "/x", Label: []string{step + "; " + l.T("lead.held_nobody"), step, other}[i] + "."},
			Act:   sampler.Link(s, []string{"lead.act_assign", "lead.act_sign", "lead.act_extend"}[i]),
		})
	}
	return out
}

func sampleGauges(l i18n.Lang, counted int) []ui.Gauge {
	out := []ui.Gauge{{
		Label: l.T("lead.overdue_today"), Figure: strconv.Itoa(3 * counted), URL: "/x", Alarm: counted > 0,
		Against: l.T("lead.overdue_goal"),
	}}
	for i, label := range []string{"lead.timely", "cell.wholly-online", "lead.shorter", "lead.satisfied"} {
		part := []int{971, 612, 260, 920}[i] * counted
		g := shareGauge(l, part, 1000*counted, []float64{100, 50, 30, 90}[i])
		g.Label, g.URL = l.T(label), "/x"
		g.Note = l.T("lead.timely_of", number(l, part), number(l, 1000*counted))
		out = append(out, g)
	}
	return out
}

// sampleLead are the head's pages.
func sampleLead(s *sampler.Sampler) {
	l := s.Lang
	empty := func(title, words string) ui.Chart { return ui.Chart{Title: l.T(title), Empty: l.T(words)} }
	p := Lead{
		Terms: sampleTerms(l), Files: sampleFiles(l), InProgress: ui.Link{URL: "/x", Label: l.N("lead.in_progress", 0)},
		Gauges: sampleGauges(l, 0), Links: []ui.Link{link(l, "lead.index", "/x")},
		Weeks: empty("lead.weeks", "lead.none_settled"), Stages: empty("lead.stages", "lead.none_decided"),
		ByPerson: empty("lead.by_person", "lead.none_late"), ByField: empty("lead.by_field", "lead.none_late"),
		Loads: empty("lead.load", "lead.no_load"),
	}
	s.AddDesk("lead-none", p)
	p.Gauges, p.Matters, p.Weeks = sampleGauges(l, 1), sampleMatters(s), sampleWeeks(s)
	p.More, p.InProgress.Label = []ui.Link{{URL: "/y", Label: l.N("lead.all", 5)}}, l.N("lead.in_progress", 66)
	p.Stages = sampleBars(l.T("lead.stages"), l.T("lead.stage"), ui.ToneMain, stageName(l, indicator.StageCheck),
		stageName(l, indicator.StageDecide), stageName(l, indicator.StageOthers))
	p.Gain = l.T("lead.gain", stageName(l, indicator.StageDecide), l.T("lead.gain_shorter", 26, 38))
	p.ByPerson = sampleBars(l.T("lead.by_person"), l.T("why.who"), ui.ToneLate, "Trần Thị Bích Ngọc", l.T("lead.nobody"))
	p.ByField = sampleBars(l.T("lead.by_field"), l.T("figures.field"), ui.ToneLate, s.Say("Đất đai", "Land"),
		s.Say("Thành lập và hoạt động của hộ kinh doanh", "Household businesses"))
	p.Loads = sampleBars(l.T("lead.load"), l.T("lead.officer"), ui.ToneMain, "Trần Thị Bích Ngọc")
	s.AddDesk("lead", p)
	p.Sum, p.ByOffice, p.Offline = p.Gauges, "/z", []string{"Trường Sa (" + l.T("below.unknown") + ")"}
	s.AddDesk("lead-sum", p)
	s.AddDesk("lead-below", Below{
		Heading: l.T("cell.overdue"), Back: "/x", Lists: []BelowList{{Office: "Trường Sa", AsOf: l.T("below.unknown")}},
	})
	s.AddDesk("lead-matters", Matters{Rows: p.Matters})
	s.AddDesk("lead-pace", LeadPart{
		Heading: l.T("lead.pace"), Back: "/x", Terms: p.Terms, Chart: p.Stages, Gains: []string{p.Gain},
		Sections: []ui.BoardSection{{
			ID: "pace", Text: l.T("lead.pace_text", 30), Heads: ui.Heads(l, "col.procedure", "lead.shorter"),
			Lines: []ui.TableRow{{Cells: []ui.Cell{{Text: l.T("figures.sum")}, {Text: l.T("lead.percent", 26), Late: true}}}},
		}},
	})
}

func sampleReport(s *sampler.Sampler) {
	l, vi := s.Lang, i18n.VI
	p := Report{
		Once: "r1", Terms: sampleTerms(l), Action: "/x", Hint: l.T("periodic.by_hand"),
		Subject: "Tình hình, kết quả giải quyết thủ tục hành chính quý IV/2026", Fields: reportFields(l, nil, false),
		Text: []ReportLine{
			{Text: vi.T("periodic.results"), Heading: true},
			{Label: vi.T("figures.settled") + ":", Text: vi.T("periodic.settled", "2.860", "2.431", "410", "19")},
		},
	}
	s.AddDesk("periodic", p)
	p.Signs, p.Hint, p.Notes = true, l.T("periodic.next_number", "08/BC-UBND"), []string{l.T("takings.part")}
	p.Problems = ui.FaultAt(l, "pin", "periodic.need_pin")
	p.Fields = ui.Beside(reportFields(l, url.Values{"role": {"Chủ tịch"}}, true), p.Problems)
	p.Signed = ui.Table{
		Heads: ui.Heads(l, "periodic.menu", "periodic.number"),
		Rows:  []ui.TableRow{{Cells: []ui.Cell{{Text: p.Subject, URL: "/x"}, {Text: "07/BC-UBND"}}}},
	}
	s.AddDesk("periodic-wrong", p)
}
