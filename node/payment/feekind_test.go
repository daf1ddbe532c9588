package payment

import (
	"maps"
	"testing"

	"motcua/node/dossier"
)

func TestTheKindsAddUpToTheTakings(t *testing.T) {
	both := SplitOf([]dossier.Charge{{Name: "Lệ phí\nhộ tịch", Amount: 8}, {Name: "Phí", Amount: 20}}).In("Đất đai")
	got := FeeSums{}
	got.Add(both, 28)
	got.Add(both, 28)
	got.Add(both, -28)
	got.Add(both, 30)
	got.Add("", 5)

	if want := (FeeSums{"Lệ phí hộ tịch": 16, "Phí – Đất đai": 40, "Chưa rõ loại": 7}); !maps.Equal(got, want) {
		t.Errorf("sums = %v, want %v", got, want)
	}
}

func FuzzTheKindsAddUp(f *testing.F) {
	f.Add("Lệ phí\n5 hộ tịch", uint32(8000), "Phí", uint32(20000), "Đất đai", int32(-25000))
	f.Add("Phí", uint32(8000), "", uint32(0), "Đất\n9 đai", int32(9000))
	f.Fuzz(func(t *testing.T, first string, a uint32, second string, b uint32, field string, paid int32) {
		kinds := FeeSums{}
		split := SplitOf([]dossier.Charge{{Name: first, Amount: uint64(a)}, {Name: second, Amount: uint64(b)}})
		kinds.Add(split.In(field), int64(paid))

		var total int64
		for _, sum := range kinds {
			total += sum
		}
		if total != int64(paid) {
			t.Errorf("the kinds add up to %d, want %d", total, paid)
		}
		if len(kinds) > 3 {
			t.Errorf("two fees and a rest make the kinds %v", kinds)
		}
	})
}
