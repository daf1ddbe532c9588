package ui

import (
	"strings"
	"testing"

	"motcua/node/base/i18n"
)

func drawChart(t *testing.T, name string, data any) string {
	t.Helper()
	set, err := Templates().in(i18n.EN)
	var out strings.Builder
	if err == nil {
		err = set.ExecuteTemplate(&out, name, data)
	}
	if err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestAChartDrawsItsValuesAndHasThemInItsTable(t *testing.T) {
	c := Chart{
		Title: "Weeks", Head: "Week", Series: []Series{{"in time", ToneMain}, {"late", ToneLate}, {"all", ToneNone}},
		Goal: ChartValue{N: 10, Text: "goal 10"}, Empty: "nothing",
		Rows: []ChartRow{
			{Label: "<a>", Values: []ChartValue{{N: 15, Text: "15"}, {N: 5, Text: "5", URL: "/late"}, {N: 20, Text: "20"}}},
			{Label: "b", Values: []ChartValue{{Text: "–", Unknown: true}, {Text: "0"}, {Text: "0"}}},
			{Label: "c", Values: []ChartValue{{N: 10, Text: "10"}, {Text: "0"}, {N: 10, Text: "10"}}},
			{Label: "d", Values: []ChartValue{{N: 5, Text: "5"}, {Text: "0"}, {N: 5, Text: "5"}}},
		},
	}
	row := `<th scope="row">&lt;a&gt;</th><td>15</td><td><a href="/late">5</a></td><td>20</td>`
	for name, want := range map[string][]string{
		"columns": {`class="t-main" x="7.5%" y="25%" width="10%" height="75%"`, `class="t-late" x="7.5%" y="0%"`},
		"bars":    {`class="t-main" x="0%" width="75%"`, `class="t-late" x="75%" width="25%"`},
		"line":    {`class="goal" x2="100%" y1="33.3%"`, `class="join" x1="62.5%" y1="33.3%" x2="87.5%" y2="66.7%"`},
	} {
		got := drawChart(t, name, c)
		for _, want := range append(want, row) {
			if !strings.Contains(got, want) {
				t.Errorf("%s lack %s:\n%s", name, want, got)
			}
		}
		if n := strings.Count(got, `class="join"`); n > 1 {
			t.Errorf("%s: %d joins: the line goes through what is not known", name, n)
		}
		got = drawChart(t, name, Chart{Empty: "nothing"})
		if strings.Contains(got, "<svg") || !strings.Contains(got, "nothing") {
			t.Errorf("%s without rows: %s", name, got)
		}
	}
	got := drawChart(t, "gauges", []Gauge{{Label: "Online", Figure: "26 %", Value: 26, Goal: 30, Missed: true}})
	if !strings.Contains(got, `width="26%"`) || !strings.Contains(got, `x1="30%"`) || !strings.Contains(got, `"short"`) {
		t.Errorf("gauge: %s", got)
	}
}
