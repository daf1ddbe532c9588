package ui

import (
	"math"
	"math/rand/v2"
	"testing"
)

func TestAnAxisIsRoundAndShort(t *testing.T) {
	for most, want := range map[float64]Axis{
		0: {1, 1}, -3: {1, 1}, 3: {3, 1}, 4.2: {6, 2}, 19: {20, 5}, 21: {30, 10}, 97.1: {100, 25}, 100: {100, 25},
		115: {150, 50}, 3511: {4000, 1000}, math.NaN(): {1, 1}, math.Inf(1): {1e9, 5e8},
	} {
		if got := AxisFor(most); got != want {
			t.Errorf("the axis for %v is %v, want %v", most, got, want)
		}
	}
	ticks := Axis{20, 5}.Ticks()
	if len(ticks) != 5 || ticks[0] != (Tick{0, 100}) || ticks[1].Y.String() != "75%" || ticks[4] != (Tick{20, 0}) {
		t.Errorf("ticks: %v", ticks)
	}
}

func TestAStackShowsEveryValueAndKeepsItsHeight(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		values := []float64{float64(100 + random.IntN(900)), float64(random.IntN(3)), float64(random.IntN(50))}
		random.Shuffle(3, func(i, j int) { values[i], values[j] = values[j], values[i] })
		sum := values[0] + values[1] + values[2]
		axis := AxisFor(sum)
		var end Percent
		for i, s := range Stack(values, float64(axis.Top)) {
			if s.From != end || (values[i] == 0) != (s.Length == 0) || values[i] > 0 && s.Length < thinnest {
				t.Fatalf("%v: part %d is %v", values, i, s)
			}
			end += s.Length
		}
		if math.Abs(float64(end-axis.Length(sum))) > 1e-9 {
			t.Fatalf("%v ends at %v, want %v", values, end, axis.Length(sum))
		}
	}
}

func TestColumnsAndLabelsDoNotMeet(t *testing.T) {
	for n := 1; n <= 60; n++ {
		var end Percent
		narrow := 0
		for i := range n {
			c := Column(i, n)
			if c.From <= end || c.From+c.Length >= 100 {
				t.Fatalf("column %d of %d is %v, after %v", i, n, c, end)
			}
			end = c.From + c.Length
			if Labelled(i, n, 5) {
				narrow++
				if !Labelled(i, n, 14) {
					t.Errorf("column %d of %d has a label only where there is less room", i, n)
				}
			}
		}
		if narrow > 5 || !Labelled(n-1, n, 5) {
			t.Errorf("%d columns have %d labels, or the last has none", n, narrow)
		}
	}
}
