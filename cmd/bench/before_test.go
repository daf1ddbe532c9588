package bench

import (
	"reflect"
	"testing"
)

func TestTwoBuildsStandSideBySide(t *testing.T) {
	page := func(ms float64) Measure { return Measure{Name: "page", Unit: "ms", Value: ms}.atMost(50) }
	rate := func(n float64) Measure { return Measure{Name: "acts", Unit: "1/s", Value: n} }
	added, dropped := Measure{Name: "added", Value: 1}.atMost(2), Measure{Name: "dropped", Value: 1}
	ours := []Measure{rate(30).against("A", 60).times(1), rate(30).against("B", 90)}
	got := sideBySide(
		[]Measure{page(500), dropped, rate(10).against("A", 70), rate(10).against("B", 80), page(20), page(120)},
		[]Measure{page(10), added, ours[0], ours[1], page(90), page(60)},
	)
	want := []Measure{page(60).against("before", 120), added, ours[0], rate(30).against("before", 10), ours[1]}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}
