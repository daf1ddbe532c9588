package web

import (
	"testing"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier/indicator"
	"motcua/node/web/pages/statistics"
)

func TestTheTimeTakenDoesNotFlatter(t *testing.T) {
	all := statistics.NewTook()
	for _, step := range []struct {
		dossiers int
		cell     indicator.Cell
		worked   time.Duration
		want     string
	}{
		{6, indicator.Decided, 90 * time.Minute, ""},
		{3, indicator.Decided, 17 * time.Hour, ""},
		{20, indicator.Ended, time.Minute, ""},
		{20, indicator.InTime, 0, ""},
		{1, indicator.Decided, 17 * time.Hour, "2 working hours"},
		{3, indicator.Overdue, 0, "3 working days"},
		{8, indicator.Overdue, 0, "Longer than the limit"},
	} {
		for range step.dossiers {
			all.Add(indicator.Item{Worked: step.worked}, 1<<step.cell)
		}
		got := ""
		if row := all.Row(i18n.EN); row != nil {
			got = row.Value
		}
		if got != step.want {
			t.Errorf("after %d more %s: %q, want %q", step.dossiers, step.cell, got, step.want)
		}
	}
}
