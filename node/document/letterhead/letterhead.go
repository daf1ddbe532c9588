// Package letterhead decides how a printed document names its office, its signer and its portal. Letterhead and title
// follow Decree 30/2020/NĐ-CP, annex I. It is pure.
package letterhead

import (
	"regexp"
	"strings"
)

// committee matches the name of a People's Committee. Its groups are those words, and the place.
var committee = regexp.MustCompile(`(?i)^(UBND|(?:ủy|uỷ|uy) ban nh[âa]n d[âa]n) ?(.*)$`)

// Letterhead returns the two parts of an office's letterhead, from its name and that of its parent. A People's
// Committee names no body above it, and has its place on a second line. Another office does not repeat the place
// of its Committee.
func Letterhead(name, parent string) (above, issuer string) {
	if committee.MatchString(name) {
		return "", strings.Replace(name, "ban nhân dân ", "ban nhân dân\n", 1)
	}

	if m := committee.FindStringSubmatch(parent); m != nil {
		name = strings.TrimSuffix(name, " "+m[2])
	}
	return parent, name
}
