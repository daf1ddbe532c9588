package web

import (
	"fmt"
	"testing"

	"motcua/node/audit"
	"motcua/node/internal/feature/public"
	"motcua/node/internal/statistics/publish"
	"motcua/node/report"
	"motcua/node/text"
)

// TestTheRankingIsFair: few dossiers give no rank, late ones that are left open count, and equal shares share a rank.
func TestTheRankingIsFair(t *testing.T) {
	office := func(name string, onTime, late, overdue int) public.Entrant {
		figures := audit.Figures{OnTime: onTime, Late: late, Overdue: overdue}
		return public.Entrant{Name: name, Figures: figures, Published: true}
	}
	all := public.Rank(text.EN, []public.Entrant{
		office("Sits", 50, 0, 50), office("Few", 9, 0, 0), office("Đông", 90, 10, 0), office("An", 9, 1, 0),
		office("Best", 19, 1, 0), {Name: "Cut off"}, office("Idle", 0, 0, 30),
		{Name: "Land", Part: publish.Part{OnTime: 6, Overdue: 4}},
		{
			Name: "Waits", OnTime: 8, Late: 2, Overdue: 9,
			Published: true, Part: publish.Part{Elsewhere: 9},
		},
	})
	got := ""
	for _, p := range all {
		got += fmt.Sprintf("%d %s, ", p.Rank, p.Name)
	}
	if want := "1 Best, 2 An, 2 Đông, 4 Waits, 5 Land, 6 Sits, 7 Idle, 0 Cut off, 0 Few, "; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
}

func TestTheHeadlineCountsWhatIsOverdue(t *testing.T) {
	for want, f := range map[string]audit.Figures{
		"98.2\u00a0%": {Settled: 116, OnTime: 114, Late: 2, Open: 17, InTime: 17},
		"85.7\u00a0%": {Settled: 116, OnTime: 114, Late: 2, Open: 17, Overdue: 17},
		"–":           {Settled: 4, Open: 17, InTime: 16, Overdue: 1},
	} {
		if got := public.Rates(f, report.Goals{})[public.OnTime].Words(text.EN); got != want {
			t.Errorf("on time = %q, want %q", got, want)
		}
	}
}

func TestWithheldOverdueDossiersGiveARange(t *testing.T) {
	const want = "86.9–95.2\u00a0%"
	few := audit.Figures{Settled: 21, OnTime: 20, Late: 1, Open: 2}
	g := public.Rates(few, report.Goals{OnTime: 90})[public.OnTime].Gauge(text.EN)
	if g.Figure != want || g.Missed || g.Against != text.EN.T("public.goal", "90") {
		t.Errorf("gauge = %+v, want %s and no verdict", g, want)
	}
	all := public.Rank(text.EN, []public.Entrant{
		{Figures: few}, {Settled: 27, OnTime: 25, Late: 2},
	})
	if all[1].Share != want || all[1].Rank != 2 {
		t.Errorf("ranking = %+v, want the range second", all)
	}
}

func TestTheColumnsShowWhatMayBeOverdue(t *testing.T) {
	for want, f := range map[string]audit.Figures{
		"[20 1 2]": {Settled: 21, OnTime: 20, Late: 1, Open: 2},
		"[20 3]":   {Settled: 21, OnTime: 20, Late: 1, Open: 7, InTime: 5, Overdue: 2},
	} {
		s := public.Series{
			Lang: text.EN, Months: []audit.Month{202612}, URL: func(audit.Month) string { return "" },
			Of: func(audit.Month) (audit.Figures, bool) { return f, true },
		}
		var got []float64
		for _, v := range s.OnTimeColumns().Rows[0].Values {
			got = append(got, v.N)
		}
		if fmt.Sprint(got) != want {
			t.Errorf("column = %v, want %s", got, want)
		}
	}
}
