package i18n

import "golang.org/x/text/language"

// Preferred chooses by a browser's Accept-Language. Whoever names only other languages gets English, and whoever names
// none gets Vietnamese.
func Preferred(accepted string) Lang {
	const longest = 256 // browsers send a few dozen bytes
	if len(accepted) > longest {
		return VI
	}
	tags, _, _ := language.ParseAcceptLanguage(accepted) // a malformed header has no tags
	chosen := VI
	for _, tag := range tags {
		base, _ := tag.Base()
		if l, ok := ParseLang(base.String()); ok {
			return l
		} else if base.String() != "mul" { // "*"
			chosen = EN
		}
	}
	return chosen
}
