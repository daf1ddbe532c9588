package input

import (
	"strconv"
	"strings"

	"motcua/directory/lazy"
)

var (
	wholeForm  = lazy.Regexp(`^[-+]?(\d+|[1-9]\d{0,2}((\.\d{3})+|(,\d{3})+|( \d{3})+))$`)
	groupMarks = strings.NewReplacer(".", "", ",", "", " ", "")
)

// Whole reads a whole number: digits alone, or groups of three with the same mark between them (1.250.000, 1,250,000,
// 1 250 000). It refuses what looks like a fraction: 1.5, 0.500, 1.250,000.
func Whole(s string) (n int64, ok bool) {
	if s = Plain(s); !wholeForm().MatchString(s) {
		return 0, false
	}
	n, err := strconv.ParseInt(groupMarks.Replace(s), 10, 64)
	return n, err == nil
}

var currency = lazy.Regexp(`(?i)^(vnd|₫)|(đồng|dong|vnd|vnđ|đ|₫)$`)

// Money reads an amount in đồng: a [Whole] number that is not negative, with or without the currency.
func Money(s string) (dong uint64, ok bool) {
	n, ok := Whole(currency().ReplaceAllString(Plain(s), ""))
	if !ok || n < 0 {
		return 0, false
	}
	return uint64(n), true
}
