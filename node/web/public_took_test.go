package web

import (
	"testing"
	"time"

	"motcua/node/internal/feature/public"
	"motcua/node/report"
	"motcua/node/text"
)

func TestTheTimeTakenDoesNotFlatter(t *testing.T) {
	all := public.NewTook()
	for _, step := range []struct {
		dossiers int
		cell     report.Cell
		worked   time.Duration
		want     string
	}{
		{6, report.Decided, 90 * time.Minute, ""},
		{3, report.Decided, 17 * time.Hour, ""},
		{20, report.Ended, time.Minute, ""},
		{20, report.InTime, 0, ""},
		{1, report.Decided, 17 * time.Hour, "2 working hours"},
		{3, report.Overdue, 0, "3 working days"},
		{8, report.Overdue, 0, "Longer than the limit"},
	} {
		for range step.dossiers {
			all.Add(report.Item{Worked: step.worked}, 1<<step.cell)
		}
		got := ""
		if row := all.Row(text.EN); row != nil {
			got = row.Value
		}
		if got != step.want {
			t.Errorf("after %d more %s: %q, want %q", step.dossiers, step.cell, got, step.want)
		}
	}
}
