package law

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"motcua/directory/lazy"
)

var (
	// headEnd is where the head of an act ends: at its bases or its first article.
	headEnd  = lazy.Regexp(`\b(?:can cu (?:luat|hien phap|bo luat|nghi|phap lenh|thong tu|quyet dinh)|dieu 1[.:])`)
	ownLabel = lazy.Regexp(`\bso(?:(?: ky)? hieu ?:?| ?:) ?$`)
	signedOn = lazy.Regexp(`(?:, ?ngay|ngay ban hanh ?:?) ?` + dayPattern)
	// ownDay is a date without a comma, after the number and at most a place.
	ownDay = lazy.Regexp(`(?:ubnd|hdnd) (?:[a-z.]+ ){0,5}ngay ` + dayPattern)
	// letterhead ends where the place of a council or committee stands. A PDF puts the motto between the two.
	letterhead = lazy.Regexp(localBody + `(?:cong hoa xa hoi chu nghia viet nam )?`)
	kindLine   = lazy.Regexp(`\b(?:thong tu lien tich|thong tu|nghi dinh|nghi quyet|quyet dinh|phap lenh|` +
		`(bo luat|luat)) `)
	titleEnd = lazy.Regexp(`--|\bchuong i\b|\bcan cu\b`)
)

// headOf reads what an act says of itself. place is that of the council or committee that issued it.
func headOf(text string, clauses []clause) (r Reading, place string) {
	const longestHead = 3000
	head := spanOf(markup.Replace(shorten(text, longestHead)))
	end := headEnd().FindStringIndex(head.plain)
	if end != nil {
		head = head.cut(0, end[0])
	}
	all := references(head.plain)
	i := slices.IndexFunc(all, func(r reference) bool { return ownLabel().MatchString(head.plain[:r.digits]) })
	if i < 0 && end != nil && len(all) > 0 && (all[0].start == 0 || all[0].start == all[0].digits) {
		i = 0 // a web page begins with the name of the act, and a scan may have lost the colon
	}
	signed := dayIn(signedOn(), head.plain)
	if end != nil {
		own := head // the title may name other acts, with their days and issuers
		if i+1 < len(all) {
			own = head.cut(0, all[i+1].start)
		}
		signed = cmp.Or(dayIn(signedOn(), own.plain), dayIn(ownDay(), own.plain), signed)
		place = issuerIn(own)
	}
	r = Reading{Found: []Found{}, From: firstDayOf(clauses, signed)}
	if i >= 0 && !all[i].loose {
		year, _, _ := strings.Cut(string(signed), "-")
		all[i].complete(year, place)
		r.Number = all[i].spelled(head)
	}
	if end != nil {
		r.Title = titleOf(head)
	}
	return r, place
}

// issuerIn finds the place in the letterhead, or else the province before the date.
func issuerIn(head span) string {
	for _, m := range letterhead().FindAllStringIndex(head.plain, -1) {
		if place, _ := placeAt(head.from(m[1])); place != "" {
			return place
		}
	}
	for _, p := range provinces() {
		if strings.Contains(head.plain, p.plain+", ngay") {
			return p.String()
		}
	}
	return ""
}

// titleOf finds the words after the kind of the act, which the gazette sets in capitals on a line of its own.
func titleOf(head span) string {
	for _, m := range kindLine().FindAllStringSubmatchIndex(head.plain, -1) {
		kind, title := head.cut(m[0], m[1]).String(), head.from(m[1])
		if end := titleEnd().FindStringIndex(title.plain); end != nil {
			title = title.cut(0, end[0])
		}
		title = title.trim()
		if kind != strings.ToUpper(kind) || title.plain == "" || strings.HasPrefix(title.plain, "so") {
			continue
		}
		if m[2] >= 0 { // the kind is part of the name of a law
			return shorten(sentenceCase(kind)+sentenceCase(title.String()), MaxTitle)
		}
		return shorten(sentenceCase(title.String()), MaxTitle)
	}
	return ""
}

// sentenceCase lowers a text that is all in capitals, but for its first letter and the numbers of acts.
func sentenceCase(s string) string {
	if s != strings.ToUpper(s) {
		return s
	}
	words := strings.Split(s, " ")
	for i, w := range words {
		if !strings.Contains(w, "/") {
			words[i] = strings.ToLower(w)
		}
	}
	r := []rune(strings.Join(words, " "))
	r[0] = unicode.ToUpper(r[0])
	return string(r)
}
