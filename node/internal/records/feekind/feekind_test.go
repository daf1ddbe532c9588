package feekind

import (
	"maps"
	"testing"

	"motcua/node/dossier"
)

func TestTheKindsAddUpToTheTakings(t *testing.T) {
	both := Of([]dossier.Charge{{Name: "Lệ phí\nhộ tịch", Amount: 8}, {Name: "Phí", Amount: 20}}).In("Đất đai")
	got := Sums{}
	got.Add(both, 28)
	got.Add(both, 28)
	got.Add(both, -28)
	got.Add(both, 30)
	got.Add("", 5)

	if want := (Sums{"Lệ phí hộ tịch": 16, "Phí – Đất đai": 40, "Chưa rõ loại": 7}); !maps.Equal(got, want) {
		t.Errorf("sums = %v, want %v", got, want)
	}
}
