package dossier

import (
	"math/rand/v2"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

func init() {
	sampleBodies[action.Postponed] = Postponed{Holiday: "Nghỉ bão", Was: 1798400000, Due: 1798486400}
	sampleBodies[action.Interrupted] = Interrupted{Was: 1798400000, Due: 1798500000, Order: OutageOrder{
		System: "Điện lưới", From: 1798160000000, To: 1798260000000, Number: "12/TB-UBND", By: "Chủ tịch",
		Notice: digest.Of([]byte("thông báo")),
	}}
}

func TestAStretchWithoutOthersHasEachOtherMomentOnce(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	some := func() Stretch { from := r.Int64N(30); return Stretch{from, from + r.Int64N(20)} }
	for range 1000 {
		whole, others := some(), []Stretch{some(), some(), some()}
		var got, want []int64
		for _, x := range whole.Without(others...) {
			for at := x.From; at < x.To; at++ {
				got = append(got, at)
			}
		}
		for at := whole.From; at < whole.To; at++ {
			if !slices.ContainsFunc(others, func(x Stretch) bool { return x.From <= at && at < x.To }) {
				want = append(want, at)
			}
		}
		if !slices.Equal(got, want) {
			t.Fatalf("%v without %v: %v", whole, others, got)
		}
	}
}

func TestAnOutageCountsFromTheFirstReceiptOfAChangedProcedure(t *testing.T) {
	s := State{Code: "H32.10-261225-0003", Begun: 5000, Submission: Submission{Changed: &Changed{Accepted: 2000}}}

	got := LostTo(s, OutageOrder{From: 1000, To: 6000})
	if want := (Stretch{2000, 6000}); len(got) != 1 || got[0] != want {
		t.Errorf("lost time = %v, want %v", got, want)
	}
}
