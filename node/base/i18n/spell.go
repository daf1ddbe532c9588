package i18n

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file spells out amounts and dates in Vietnamese words, as receipts and civil-status papers require.

var digitWords = [...]string{"không", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín"}

// SpellAmount is "Một trăm linh năm nghìn đồng".
func SpellAmount(dong uint64) string { return capital(number(dong)) + " đồng" }

// SpellDate writes yyyy-mm-dd, yyyy-mm or yyyy: "Ngày mười lăm, tháng tư, năm hai nghìn không trăm hai mươi sáu". It
// is empty for any other text.
func SpellDate(date string) string {
	parts, out := strings.Split(date, "-"), ""
	for i, unit := range []string{"năm ", "tháng ", "ngày "}[:min(3, len(parts))] {
		n, err := strconv.ParseUint(parts[i], 10, 16)
		if err != nil || len(parts) > 3 {
			return ""
		}
		word := number(n)
		if i == 1 && n == 4 {
			word = "tư"
		}
		out = strings.TrimSuffix(unit+word+", "+out, ", ")
	}
	return capital(out)
}

func capital(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(r)) + s[n:]
}

func number(n uint64) string {
	if n == 0 {
		return digitWords[0]
	}
	return strings.Join(appendNumber(nil, n), " ")
}

func appendNumber(words []string, n uint64) []string {
	for _, unit := range []struct {
		size uint64
		name string
	}{{1e9, "tỷ"}, {1e6, "triệu"}, {1e3, "nghìn"}} {
		if n >= unit.size {
			words = append(appendNumber(words, n/unit.size), unit.name)
			n %= unit.size
		}
	}
	if n == 0 {
		return words
	}
	if n >= 100 || len(words) > 0 {
		words = append(words, digitWords[n/100], "trăm")
	}
	return appendTens(words, n/10%10, n%10)
}

func appendTens(words []string, tens, ones uint64) []string {
	switch {
	case tens > 1:
		words = append(words, digitWords[tens], "mươi")
	case tens == 1:
		words = append(words, "mười")
	case ones > 0 && len(words) > 0:
		words = append(words, "linh")
	}
	switch {
	case ones == 0:
		return words
	case ones == 1 && tens > 1:
		return append(words, "mốt")
	case ones == 5 && tens > 0:
		return append(words, "lăm")
	}
	return append(words, digitWords[ones])
}
