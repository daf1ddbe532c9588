package web

import (
	"fmt"
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/web/pages/statistics"
)

// TestTheRankingIsFair: few dossiers give no rank, late ones that are left open count, and equal shares share a rank.
func TestTheRankingIsFair(t *testing.T) {
	office := func(name string, onTime, late, overdue int) statistics.Entrant {
		figures := published.Figures{OnTime: onTime, Late: late, Overdue: overdue}
		return statistics.Entrant{Name: name, Figures: figures, Published: true}
	}
	all := statistics.Rank(i18n.EN, []statistics.Entrant{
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
	for want, f := range map[string]published.Figures{
		"98.2\u00a0%": {Settled: 116, OnTime: 114, Late: 2, Open: 17, InTime: 17},
		"85.7\u00a0%": {Settled: 116, OnTime: 114, Late: 2, Open: 17, Overdue: 17},
		"–":           {Settled: 4, Open: 17, InTime: 16, Overdue: 1},
	} {
		if got := statistics.Rates(f, indicator.Goals{})[statistics.OnTime].Words(i18n.EN); got != want {
			t.Errorf("on time = %q, want %q", got, want)
		}
	}
}

func TestWithheldOverdueDossiersGiveARange(t *testing.T) {
	const want = "86.9–95.2\u00a0%"
	few := published.Figures{Settled: 21, OnTime: 20, Late: 1, Open: 2}
	g := statistics.Rates(few, indicator.Goals{OnTime: 90})[statistics.OnTime].Gauge(i18n.EN)
	if g.Figure != want || g.Missed || g.Against != i18n.EN.T("public.goal", "90") {
		t.Errorf("gauge = %+v, want %s and no verdict", g, want)
	}
	all := statistics.Rank(i18n.EN, []statistics.Entrant{
		{Figures: few}, {Settled: 27, OnTime: 25, Late: 2},
	})
	if all[1].Share != want || all[1].Rank != 2 {
		t.Errorf("ranking = %+v, want the range second", all)
	}
}

func TestTheColumnsShowWhatMayBeOverdue(t *testing.T) {
	for want, f := range map[string]published.Figures{
		"[20 1 2]": {Settled: 21, OnTime: 20, Late: 1, Open: 2},
		"[20 3]":   {Settled: 21, OnTime: 20, Late: 1, Open: 7, InTime: 5, Overdue: 2},
	} {
		s := statistics.Series{
			Lang: i18n.EN, Months: []published.Month{202612}, URL: func(published.Month) string { return "" },
			Of: func(published.Month) (published.Figures, bool) { return f, true },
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
