package wordform

import (
	"strings"

	"golang.org/x/text/unicode/norm"

	"motcua/directory/lazy"
)

const areaKind = `(?i:xã|phường|đặc khu|thị trấn|tỉnh|thành phố)`

var (
	area       = lazy.Regexp(`(?:^| )(` + areaKind + `) ([\p{Lu}\d].*)`)
	lastKinds  = lazy.Regexp(`(?:(?:^|\PL+)` + areaKind + `)+\PL*$`)
	provincial = lazy.Regexp(`(?i)tỉnh|thành phố`)
	// aside finds white space, hints and the marks of notes.
	aside = lazy.Regexp(`(?:\([^()]*\)|[\d\t\p{Zs}\x{fffc}])+`)
	// greeting finds all that stands before the name of a body.
	greeting = lazy.Regexp(`(?is)^(?:.*(?:[:;.\n]|gửi|đề nghị|kính trình|kính mong))?\PL*(?:chủ tịch |giám đốc )?`)
	body     = lazy.Regexp(`(?i)^(?:ủy ban|sở|bộ|cục|chi cục|chi nhánh|phòng|ban|trung tâm|văn phòng|công an|` +
		`bảo hiểm|cơ sở|ngân hàng|hội đồng|thuế|trường)(?:\PL|$)`)
	spelledOut = strings.NewReplacer("UBND", "Ủy ban nhân dân", "Uỷ", "Ủy", "UỶ", "ỦY")
)

// fitArea leaves out the kind of a commune or province if the wording ends with it: "Xã/Phường:".
func fitArea(wording, name string) string {
	kinds := strings.ToLower(lastKinds().FindString(norm.NFC.String(wording)))
	if m := area().FindStringSubmatch(name); m != nil && strings.Contains(kinds, strings.ToLower(m[1])) {
		return m[2]
	}
	return name
}

// fitAddressee is what the wording lacks of the name of an office. Behind the name of another body it is "": the
// office does not know which branch is meant.
func fitAddressee(wording, office string) string {
	named := greeting().ReplaceAllString(aside().ReplaceAllString(norm.NFC.String(wording), " "), "")
	named = strings.TrimSpace(spelledOut.Replace(named))
	if !body().MatchString(named) {
		return office
	}
	kinds, own := lastKinds().FindString(named), area().FindStringSubmatch(office)
	if kinds != "" && own != nil && provincial().MatchString(kinds) == provincial().MatchString(own[1]) {
		return fitArea(kinds, strings.TrimSpace(own[0]))
	}
	words, n := strings.Fields(spelledOut.Replace(office)), len(strings.Fields(named))
	for end := n; end < len(words); end++ {
		if strings.EqualFold(strings.Join(words[end-n:end], " "), named) {
			return strings.Join(words[end:], " ")
		}
	}
	return ""
}
