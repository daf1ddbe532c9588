package normalize

import (
	"slices"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

func TestFold(t *testing.T) {
	for in, want := range map[string]string{
		"Đăng ký đất đai":                  "dang ky dat dai",
		"  UBND  xã Vĩnh Lương, Nha Trang": "ubnd xa vinh luong nha trang",
		"Ðà Nẵng":                          "da nang", // typed with the Icelandic letter
		"ðà Nẵng":                          "da nang",
		"1.001193":                         "1 001193",
		"hộ tịch/chứng thực":               "ho tich chung thuc",
		"ẮẰẲẴẶ ƯỨỪỬỮỰ ƠỚỜỞỠỢ": "aaaaa uuuuuu oooooo",
		"": "",
	} {
		if got := Fold(in); got != want {
			t.Errorf("Fold(%q) = %q, want %q", in, got, want)
		}
		if got := Fold(norm.NFD.String(in)); got != want {
			t.Errorf("Fold of %q decomposed = %q, want %q", in, got, want)
		}
	}
}

func TestWhatIsWrittenEitherWayIsAlike(t *testing.T) {
	for _, same := range [][2]string{
		{"lý lịch tư pháp", "lí lịch tư pháp"}, {"ly lich", "li lich"}, {"Đăng ký", "đăng kí"},
		{"KỸ THUẬT", "kĩ thuật"}, {"quý", "quí"},
		{"Y tế", "i tế"}, {"Nguyễn Thị Mỹ Vy", "nguyen thi mi vi"}, {"Quỳnh", "quình"}, {norm.NFD.String("Mỹ"), "mĩ"},
		{"hoà", "hòa"},
	} {
		if Alike(same[0]) != Alike(same[1]) {
			t.Errorf("%q and %q are %q and %q", same[0], same[1], Alike(same[0]), Alike(same[1]))
		}
	}
	for _, other := range [][2]string{{"giấy", "giải"}, {"tay", "tai"}, {"thúy", "thúi"}, {"ly", "lo"}} {
		if Alike(other[0]) == Alike(other[1]) {
			t.Errorf("%q and %q are the same", other[0], other[1])
		}
	}
}

func TestLineKeepsWhatStandsBetweenWords(t *testing.T) {
	for in, want := range map[string]string{
		" 10 - 12  ngày\tlàm việc ":    "10 - 12 ngay lam viec",
		"Phí : 50.000 Ðồng/trường hợp": "phi : 50.000 dong/truong hop",
		"":                             "",
	} {
		if got := Line(in); got != want {
			t.Errorf("Line(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestKeyJoinsSpellingsAndKeepsWordsApart(t *testing.T) {
	for _, same := range [][2]string{
		{"hoà", "hòa"}, {"Khánh Hoà", "KHÁNH HÒA"}, {"thuý", "thúy"}, {"xoè", "xòe"}, {"uỷ ban", "ủy ban"},
		{norm.NFD.String("Diên Khánh"), "diên khánh"},
	} {
		if Key(same[0]) != Key(same[1]) {
			t.Errorf("%q and %q have the keys %q and %q", same[0], same[1], Key(same[0]), Key(same[1]))
		}
	}
	words := []string{"ma", "má", "mà", "mả", "mã", "mạ", "mâ", "mă", "dao", "đao", "mơ", "mo", "mô"}
	seen := map[string]string{}
	for _, w := range words {
		if other, ok := seen[Key(w)]; ok {
			t.Errorf("%q and %q share the key %q", w, other, Key(w))
		}
		seen[Key(w)] = w
	}
}

func TestSort(t *testing.T) {
	want := []string{
		"An Bình", "Ân Thi", "Cam Ranh", "Diên An", "Điện Biên", "Nha Trang", "Phường 2", "Phường 10", "Phước Tân",
		"Vạn Ninh", "Vĩnh Lương",
	}
	got := slices.Clone(want)
	slices.Reverse(got)
	Sort(got, func(s string) string { return s })
	pos := func(s string) int { return slices.Index(got, s) }
	for _, p := range [][2]string{{"An Bình", "Ân Thi"}, {"Cam Ranh", "Diên An"}, {"Diên An", "Điện Biên"},
		{"Phường 2", "Phường 10"}, {"Vạn Ninh", "Vĩnh Lương"}} {
		if pos(p[0]) > pos(p[1]) {
			t.Errorf("%q after %q: %q", p[0], p[1], got)
		}
	}
}

// Stored rows depend on it.
func TestTheTableFoldsAsNormalisingDoes(t *testing.T) {
	around := []string{"", " ", "Ậ", "\u0301", "-\u031b", "9 "}
	for r := range rune(len(latin()) + 16) {
		for _, before := range around {
			for _, after := range around {
				s := before + string(r) + after
				if Line(s) != anyLine(s) {
					t.Fatalf("Line(%+q) = %+q, want %+q", s, Line(s), anyLine(s))
				}
				if !slices.Equal(Words(s), anyWords(s)) {
					t.Fatalf("Words(%+q) = %+q, want %+q", s, Words(s), anyWords(s))
				}
			}
		}
	}
	if _, ok := foldLatin("Đăng ký “khai sinh” – Ƀ"); !ok {
		t.Error("the table lacks Vietnamese")
	}
}

func FuzzFold(f *testing.F) {
	for _, s := range []string{"so do", "đăng kỹ", "\u0301", "a\xff", strings.Repeat("ă ", 400), "Ⅷ ǅ ﬁ"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, q string) {
		if folded := Fold(q); strings.ContainsFunc(folded, func(r rune) bool { return unicode.Is(unicode.Mn, r) }) ||
			Fold(folded) != folded {
			t.Errorf("Fold(%q) = %q is not stable", q, folded)
		}
		if got, want := Line(q), anyLine(q); got != want {
			t.Errorf("Line(%q) = %q, want %q", q, got, want)
		}
		if got, want := Words(q), anyWords(q); !slices.Equal(got, want) {
			t.Errorf("Words(%q) = %q, want %q", q, got, want)
		}
	})
}

func TestHighlandNamesAreFoundAsTheyAreTyped(t *testing.T) {
	for name, typed := range map[string]string{
		"Y Ƀhĭ Kƀuôr": "y bhi kbuor", "Hʼ Čơ̆ Ñê̆": "H' Co Ne", "H’Hen Niê": "h'hen nie", "KʼBrảo": "K'Brao",
	} {
		if Name(name) != Name(typed) {
			t.Errorf("%q is %q, and %q is %q", name, Name(name), typed, Name(typed))
		}
	}
	if got := Plain("Ƀuôn Čư̆ Kʼƀŏ"); got != "Buon Cu K'bo" {
		t.Errorf("without marks: %q", got)
	}
	if got := Alike("Ƀuôn"); got != "ƀuon" {
		t.Errorf("a stored key has changed: %q", got)
	}
}
