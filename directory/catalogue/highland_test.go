package catalogue

import (
	"testing"

	"golang.org/x/text/encoding/charmap"
)

// decoded is a cell as it is read below a heading in Unicode.
func decoded(cell string) string {
	s := Sheet{Rows: [][]string{{"Họ và tên"}, {cell}}}
	s.Decode()
	return s.Rows[1][0]
}

func TestHighlandNamesAreNotTakenForAnOldFont(t *testing.T) {
	for _, name := range []string{
		"Ksor Ñan", "Ñan Niê", "Y ÑAN", "Y Siô", "H´Nô", "H'Hen Niê", "Buôn Ñing, Ea Kar", "Y Mlô", "Y Ƀhĭ", "Čư̆ M’gar",
	} {
		if got := decoded(name); got != name || Mojibake(name) {
			t.Errorf("%q is read as %q", name, got)
		}
	}
}

func TestHighlandNamesAreRepaired(t *testing.T) {
	for cell, want := range map[string]string{
		"H'Hen Niª": "H'Hen Niê", "§¾k L¾k": "Đắk Lắk", "K'Br¶o": "K'Brảo", "Y Ml«": "Y Mlô", // TCVN3
		"H'Hen Nieâ": "H'Hen Niê", "Ñaék Laék": "Đắk Lắk", "K'Braûo": "K'Brảo", // VNI
	} {
		if got := decoded(cell); got != want {
			t.Errorf("%q is read as %q, want %q", cell, got, want)
		}
	}
	for _, name := range []string{"Y Blŭ", "Y Ƀhi", "Kƀuor", "Čil", "Y Tĕ", "Y Tĭ", "Ŏi", "H’Hen", "Kpă"} {
		wrong, err := charmap.Windows1252.NewDecoder().String(name)
		if got := decoded(wrong); got != wrong+"\uFFFD" || err != nil {
			t.Errorf("%q is read as %q, want it marked as damaged: %v", wrong, got, err)
		}
	}
}
