package residents

import (
	"strings"

	"motcua/directory/lazy"
)

var (
	addressPart = lazy.Regexp(`[,;]| [-–—] `)
	// placeWord matches the words that an address has in small letters.
	placeWord = lazy.Regexp(`(?i)tổ dân phố|khu (đô thị|dân cư|tái định cư|tập thể)|chung cư|tập thể|căn hộ|số nhà|` +
		`thành phố|thị (trấn|xã)|(quốc|tỉnh|hương) lộ|đặc khu|khu (phố|vực)|dân tộc|thôn|xóm|đường|phường|xã|huyện|tỉnh`)
	twoSmallWords = lazy.Regexp(`(^| )\p{Ll}+ \p{Ll}+( |$)`)
	withYear      = lazy.Regexp(`\b\d\d?[/.-](19|20)\d\d\b`)
	withCapitals  = lazy.Regexp(`^[^\pL]*\p{Lu}`)
)

// sentenceIn returns the part of an address that is no place, "" for none. It goes by form, and not by meaning: places
// have no dates, and whoever begins with a capital also writes their names with capitals.
func sentenceIn(address string) string {
	for _, part := range addressPart().Split(address, -1) {
		names := placeWord().ReplaceAllString(part, "X")
		isProse := withCapitals().MatchString(address) && twoSmallWords().MatchString(names)
		if isProse || withYear().MatchString(part) {
			return strings.TrimSpace(part)
		}
	}
	return ""
}
