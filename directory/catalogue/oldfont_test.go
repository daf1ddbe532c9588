package catalogue

import (
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
)

// TestTextsOfOldFontsAreReadAsMeant, and no text that is right is touched.
func TestTextsOfOldFontsAreReadAsMeant(t *testing.T) {
	for _, c := range []struct{ in, want, font string }{
		{"Thñ tôc ®¨ng ký khai sinh", "Thủ tục đăng ký khai sinh", "TCVN3"},
		{"Céng hßa X· héi chñ nghÜa ViÖt Nam", "Cộng hòa Xã hội chủ nghĩa Việt Nam", "TCVN3"},
		{"GiÊy khai sinh", "Giấy khai sinh", "TCVN3"},
		{"§¬n ®Ò nghÞ", "Đơn đề nghị", "TCVN3"},
		{"Thuû tuïc ñaêng kyù khai sinh", "Thủ tục đăng ký khai sinh", "VNI"},
		{"UÛY BAN NHAÂN DAÂN TÆNH KHAÙNH HOØA", "ỦY BAN NHÂN DÂN TỈNH KHÁNH HÒA", "VNI"},
		{"Giaáy chöùng nhaän quyeàn söû duïng ñaát", "Giấy chứng nhận quyền sử dụng đất", "VNI"},
		{"Công an", "Công an", ""}, {"Cá nhân, tổ chức", "Cá nhân, tổ chức", ""}, {"Bản đồ ©", "Bản đồ ©", ""},
		{"Café Zürich", "Café Zürich", ""}, {"30 °C", "30 °C", ""}, {"Dài 5 m²", "Dài 5 m²", ""}, {"", "", ""},
		{"x", "x", ""},
		{"Hành lang an toàn", "Hành lang an toàn", ""}, {"«Hòa»", "«Hòa»", ""}, {"dày 56 µm", "dày 56 µm", ""},
	} {
		if got, font := asMeant(c.in, ""); got != c.want || font != c.font {
			t.Errorf("%q: %q of %q, want %q of %q", c.in, got, font, c.want, c.font)
		}
	}
	for in, want := range map[string]string{"tæ chøc": "tổ chức", "LÖ phÝ": "Lệ phí"} {
		if got, _ := asMeant(in, "TCVN3"); got != want {
			t.Errorf("%q beside others: %q, want %q", in, got, want)
		}
	}
}

func TestOnlyAProvenFontIsConverted(t *testing.T) {
	for in, want := range map[string]string{
		"Name;Jörg König;João Raúl":                "Name;Jörg König;João Raúl",
		"Họ tên;König;Nguyeãn Vaên An":             "Họ tên;König;Nguyễn Văn An",
		"Họ;Noël;Zoë;Anaïs;Björk;Søren;Muñoz;Leão": "Họ;Noël;Zoë;Anaïs;Björk;Søren;Muñoz;Leão",
		"Hoï teân;Leâ An":                          "Họ tên;Lê An",
		"Hä vµ tªn;Lª An":                          "Họ và tên;Lê An",
	} {
		s := Sheet{Rows: [][]string{strings.Split(in, ";")}}
		s.Decode()
		if got := strings.Join(s.Rows[0], ";"); got != want {
			t.Errorf("%s: %s, want %s", in, got, want)
		}
	}
}

// TestSyllables are known by their spelling.
func TestSyllables(t *testing.T) {
	for w := range strings.FieldsSeq(
		"thủ tục đăng ký khai sinh nghĩa việt quyền quốc giấy chứng nhận gì giặt khoảng thuở nguyễn khuỷu Hòa hoà " +
			"ước yếu ỷ quỳnh") {
		if !syllable(w) || !syllable(norm.NFD.String(w)) {
			t.Errorf("%q is a syllable", w)
		}
	}
	for w := range strings.FieldsSeq("tôc thñ Céng héi công1 strasse zürich phep ÷ng") {
		if w != "Céng" && w != "công1" && syllable(w) {
			t.Errorf("%q is none", w)
		}
	}
}
