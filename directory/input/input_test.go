package input

import (
	"fmt"
	"strings"
	"testing"
)

func TestCleaning(t *testing.T) {
	long := strings.Repeat("ệ", 50_000)
	for _, c := range []struct {
		clean       func(string) string
		typed, want string
	}{
		{Text, "\ufeff Thiếu\u00a0chữ ký\r\ntrang 2–3\v“40 m²”\u2028hết\u200b ", "Thiếu chữ ký\ntrang 2–3\n“40 m²”\nhết"},
		{Text, "Nguye\u200b\u0302\u0303n", "Nguyễn"},
		{Text, "\u200b\u3164\u2060\ufe0f\xff", ""},
		{Text, long, long},
		{Line, "số １２\nTrần\u00ad Phú", "số 12 Trần Phú"},
		{Plain, "ｈａｉ＠ｖｉｄｕ。ｖｎ", "hai@vidu.vn"},
		{Plain, "٠٩ ๑๒  𝟗𝟘 10²", "09 12 90 10²"},
		{Code, "\u202ah32．22327 – 261124−０００１\u202c", "H32.22327-261124-0001"},
	} {
		if got := c.clean(c.typed); got != c.want {
			t.Errorf("%.60q becomes %.60q, want %.60q", c.typed, got, c.want)
		}
	}
}

func TestDate(t *testing.T) {
	for _, s := range []string{
		"27071968", "27/7/1968", " 27 07 1968 ", "27.07.1968", "27. 7. 1968", "27,07,1968", "27 / 07 / 1968",
		"27–07–1968", "２７／０７／１９６８", "\u200e27/\u200e07/\u200e1968", "1968-07-27", "Ngày 27 tháng 7 năm 1968",
	} {
		if got, ok := Date(s); !ok || got != "1968-07-27" {
			t.Errorf("%q is read as %q, %v", s, got, ok)
		}
	}
	for _, s := range []string{
		"", "1968", "270768", "1111968", "27/07/68", "07/27/1968", "29022023", "20111201", "27/07/19680", "1/1/0001",
	} {
		if got, ok := Date(s); ok {
			t.Errorf("%q is read as %q", s, got)
		}
	}
}

func TestYear(t *testing.T) {
	for s, want := range map[string]string{"1938": "1938", "Năm １９３８": "1938", "2707": "", "38": "", "/1/1": ""} {
		if got, ok := Year(s); got != want || ok != (want != "") {
			t.Errorf("%q is read as %q, %v", s, got, ok)
		}
	}
}

func TestMoney(t *testing.T) {
	for _, s := range []string{"24000", "24.000", "24,000\u00a0₫", "24\u202f000 VNĐ", "２４，０００đ", "VND 24,000\u200b"} {
		if got, ok := Money(s); !ok || got != 24000 {
			t.Errorf("%q is read as %d, %v", s, got, ok)
		}
	}
	for _, s := range []string{"", "đ", "24.00", "0.500", "1.250,000", "–24000", "24k", "2²", "99999999999999999999"} {
		if got, ok := Money(s); ok {
			t.Errorf("%q is read as %d", s, got)
		}
	}
}

// What a page shows again is sent again, and must then mean the same.
func FuzzCleaningTwice(f *testing.F) {
	f.Add("２７–07 1968\u200b")
	f.Add("e\u200b\u0302 \r\n＜\u0338")
	f.Fuzz(func(t *testing.T, s string) {
		if once := Text(s); Text(once) != once && !strings.Contains(once, "\u034f") { // NFC parts over 30 marks by it
			t.Errorf("%q becomes %q, then %q", s, once, Text(once))
		}
		if date, ok := Date(s); ok {
			if again, _ := Date(date); again != date {
				t.Errorf("%q is read as %q, then as %q", s, date, again)
			}
		}
	})
}

func TestPartialDate(t *testing.T) {
	for want, all := range map[string][]string{
		"1950-03": {
			"03/1950", "3/1950", "3-1950", "3.1950", "031950", "1950-03", "1950-03-00", "Tháng 3 năm 1950", "thang 3/1950",
			"00/03/1950", "00031950", "/3/1950",
		},
		"1950-01": {"1/1950"},
		"1950":    {"1950", "năm 1950", "00/00/1950", "00001950", "1950-00-00"},
		"":        {"", "13/1950", "03/50", "030350", "3/1850", "15/00/1950", "31/02/1950", "1950-03-01", "3//1950"},
	} {
		for _, s := range all {
			if got, ok := PartialDate(s); got != want || ok != (want != "") {
				t.Errorf("%q is read as %q, %v; want %q", s, got, ok, want)
			}
		}
	}
}

func TestAFaultOfJSONIsNamedWithItsPlace(t *testing.T) {
	for text, want := range map[string]string{
		`{"a": "Đào \ud83d\uDE00 \\ud800 \u00e9"}`: "<nil>",
		"{\n\"Đào\": \"L\xea\"}":                   "line 2, column 10: the byte 0xEA",
		`{"a": "\uD83Dx"}`:                         "surrogate",
		"{\"fee\": 1,\n \"fee\": 2}":               `line 2, column 2: the member "fee" is given twice`,
		`{"fee": 1, "Fee": 2}`:                     "duplicate",
		`{"fee": 1,}`:                              "a comma too many",
	} {
		var got struct{ Fee int }
		if err := JSON([]byte(text), &got); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func TestOnlyAByteOrderMarkChangesTheBytes(t *testing.T) {
	for file, want := range map[string]string{
		"\xef\xbb\xbfLê": "Lê", "\xff\xfeL\x00\xea\x00": "Lê", "\xfe\xff\x00L\x00\xea": "Lê", "L\xea": "L\xea",
	} {
		if got := string(Decode([]byte(file))); got != want {
			t.Errorf("%q becomes %q, want %q", file, got, want)
		}
	}
}
