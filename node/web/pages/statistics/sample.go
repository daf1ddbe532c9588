package statistics

import (
	"fmt"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleFigures(s)
	sampleBoards(s)
	sampleChecks(s)
}

func someFigures(n int) published.Figures {
	return published.Figures{
		Carried: 12, Received: 9 * n, Online: 4 * n, Counter: 5 * n, Settled: 9 * n, OnTime: 9*n - n%7, Late: n % 7,
		Open: 12, InTime: 11, Overdue: 1, Unused: n % 2,
		Stated: published.Stated{Decided: 8 * n, TookMinutes: 700 * n, LegalMinutes: 960 * n, Rated: 2 * n,
			Satisfied: 2*n - 1},
	}
}

// sampleMonth is the last of twelve, of which the first is not published and the second withheld.
func sampleMonth(s *sampler.Sampler, last published.Figures, isPublished bool) Month {
	const first, end = published.Month(202512), published.Month(202611)
	all := Series{Lang: s.Lang, URL: func(m published.Month) string { return "/x/" + m.String() }}
	for m := first; m <= end; m = m.Add(1) {
		all.Months = append(all.Months, m)
	}
	if !isPublished {
		all.chart = "time"
	}
	all.Of = func(m published.Month) (published.Figures, bool) {
		switch m {
		case end:
			return last, isPublished
		case first, first.Add(1):
			return published.Figures{Withheld: m != first}, m != first
		}
		return someFigures(100 + int(m%100)*9), true
	}
	return all.month(end, indicator.Goals{OnTime: 98, Online: 30, Shorter: 30, Satisfied: 90})
}

func sampleFigures(s *sampler.Sampler) {
	l := s.Lang
	var all []Entrant
	for i := range 170 { // the most offices that a province has
		e := Entrant{Figures: someFigures(i * 37 % 211), Published: i%40 != 1,
			Name: fmt.Sprintf(s.Say("Xã số %d", "Commune %d"), i+1),
			URL:  fmt.Sprintf("/vi/figures/offices/H32.%d/2026-11", 22300+3*i)}
		if e.Says = l.T("public.few_settled", minRanked); !e.Published {
			e.Figures, e.Says = published.Figures{}, l.T("public.not_yet")+" "+l.T("public.heard", l.Time(s.Now))
		}
		all = append(all, e)
	}
	province := Province{Month: sampleMonth(s, someFigures(230), true), Covers: covers(l, all, 3)}
	province.Online = onlineWords(l, summary.Share{Procedures: 749, Whole: 412})
	places := Rank(l, all)
	province.showFirst(l, places, "/x")
	for i, name := range []string{"public-ranking", "public-ranking-end"} {
		from := 120 * i
		pages := ui.Pager{First: from + 1, Last: from + 50, Total: len(places), After: "/x"}
		s.Add(name, "", Ranking{published.Month(202611).Name(l), "/x", placesOf(places[from:][:50]), pages})
	}
	s.Add("public-province", "", province)
	none := Series{Lang: l, Months: []published.Month{202611},
		Of: func(published.Month) (f published.Figures, ok bool) { return }}
	s.Add("public-province-empty", "", Province{Month: none.month(202611, indicator.Goals{}), Covers: covers(l, nil, 0)})

	version := func(f published.Figures, daysAgo int) published.Version {
		return published.Version{At: s.Now.AddDate(0, 0, -daysAgo).UnixMilli(), Figures: f}
	}
	for _, x := range []struct {
		name     string
		versions []published.Version
	}{
		{"public-office", []published.Version{version(someFigures(211), 8), version(someFigures(212), 2)}},
		{"public-office-withheld", []published.Version{version(published.Figures{Withheld: true}, 8)}},
		{"public-office-cut-off", nil},
	} {
		p := Office{
			Code: "H32.22327", Office: s.Frame(ui.Portal, "").Office.Name, Province: "/x", Says: l.T("public.not_yet"),
			Heard: l.T("public.heard", l.Time(s.Now)), Month: sampleMonth(s, published.Figures{}, false),
		}
		if n := len(x.versions); n > 0 {
			p.Month, p.File = sampleMonth(s, x.versions[n-1].Figures, true), "/x"
			p.addVersions(l, x.versions)
			p.addPart(l, x.versions[n-1].Figures, publish.Part{OnTime: 24, Late: 1, InTime: 6, Overdue: 3}, true)
		}
		s.Add(x.name, "", p)
	}
}

func sampleBoards(s *sampler.Sampler) {
	l, office := s.Lang, s.Frame(ui.Portal, "").Office
	p := Board{
		Title: l.T("public.apologies"), Lead: l.T("public.apologies_text", publish.ApologyDays), Path: "/x",
		Code: office.Code, Office: office.Name, Other: sampler.Link(s, "public.ready"),
		Fields: boardFields(l, []ui.Option{{Value: office.Code, Label: office.Place, Chosen: true}}, ""),
		AsOf:   boardAge(l, publish.Board{}, true),
	}
	s.Add("public-board-never-heard", "", p)
	p.AsOf, p.Empty = boardAge(l, publish.Board{At: s.Now.UnixMilli()}, false), l.T("public.no_apology")
	s.Add("public-board-empty", "", p)
	for i := range 50 {
		p.Codes = append(p.Codes, ui.Row{
			Label: fmt.Sprintf("H32.22327-261109-%04d", 60-i), Value: l.T("public.new_date", l.Date(s.Now)),
		})
	}
	p.Pages = ui.Pager{First: 1, Last: 50, Total: 60, After: "/x"}
	s.Add("public-board", "", p)
}

func sampleChecks(s *sampler.Sampler) {
	l := s.Lang
	for _, x := range []struct {
		name   string
		faults []ui.Problem
	}{{"public-check", nil}, {"public-check-wrong", ui.FaultAt(l, "file", "audit.no_receipt")}} {
		form := checkForm(l, "", x.faults)
		form.Once = "sample"
		s.Add(x.name, "", form)
	}
	day := func(n int) time.Time { return s.Now.AddDate(0, 0, n) }
	late := published.Line{
		Office: "H32.22327", Month: 202611, Signed: day(-8), Versions: 2, State: published.Late,
		Accepted: day(-30), Due: day(-20), Settled: day(-18),
	}
	moved := late
	moved.State, moved.Due, moved.Moves = published.OnTime, day(-17), published.Waited
	moved.Findings = []published.Finding{{Flaw: published.DueLater, Signed: late.Due, Counted: moved.Due}}
	left := published.Line{Office: late.Office, Month: late.Month, Signed: late.Signed, Versions: 1}
	left.Findings = []published.Finding{{Flaw: published.LeftOut, Sure: true}}
	for _, r := range []published.Result{
		{Verdict: published.Right, Basis: published.ByEvidence, State: published.Late, Lines: []published.Line{late}},
		{Verdict: published.Doubtful, Basis: published.ByReceipt, Lines: []published.Line{moved}},
		{Verdict: published.Wrong, Basis: published.ByReceipt, Lines: []published.Line{left}},
		{Verdict: published.Unknown, Basis: published.ByKey, Lines: []published.Line{{Office: late.Office, Month: 202612}}},
	} {
		name := func(directory.OfficeCode) string { return s.Frame(ui.Portal, "").Office.Name }
		s.Add("public-counted-"+string(r.Verdict), "", Counted{r.Tell(l, name), "H32.22327-261024-0007"})
	}
}
