package tour

import "testing"

func TestADeputySignsForTheHead(t *testing.T) {
	for part, want := range map[Part]string{Signatory: "KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH", Head: "CHỦ TỊCH"} {
		if got := titleOf(Playing(part).Name); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
