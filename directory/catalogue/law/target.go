package law

import (
	"strings"

	"motcua/directory/lazy"
)

// target is an act that a list names as one of its items, with the words for its parts.
type target struct {
	reference
	parts string
}

const partPattern = `(?:cac )?(?:(?:dieu|khoan) \d|diem [a-z]\d?\b|(?:chuong|muc|phan) (?:[ivx]+|\d+)\b|phu luc|` +
	`(?:bieu )?mau (?:so|\d)|gach dau dong|cum tu|mot so|mot phan|dieu, khoan|(?:quy dinh|noi dung) (?:ve|tai|sau|lien)|` +
	`(?:\d+ )?(?:thu tuc hanh chinh|tthc|quy trinh (?:noi bo|so)) (?:[^;]* )?(?:tai|theo|cua) $|so thu tu)`

var (
	namesPart = lazy.Regexp(`\b` + partPattern)
	// beginsItem is how an item of a list of acts begins.
	beginsItem = lazy.Regexp(`^(?:(?:cac )?(?:so:? ?)?$|` + partPattern + `)`)
	// lastParts is the end of a text that has nothing but words and numbers for the parts of an act.
	lastParts = lazy.Regexp(`\b(?:(?:cac|dieu|khoan|diem|chuong|muc|phan|phu luc|mau|so|va|cua|tai|den|` +
		`ban hanh|kem theo|[ivx]+|[a-z]|\d+[a-z]?)[ ,;]+)*$`)
	separator = lazy.Regexp(`(?:;[ .)]*(?:va )?|, (?:va )?| va )(?:(?:dong thoi )?(?:bai bo|thay the) )?`)
	// amendedBy comes before the acts that have amended an item. They are no items themselves.
	amendedBy = lazy.Regexp(`\bduoc (?:sua doi|bo sung|thay the|bai bo|dinh chinh)|` +
		`\b(?:sua doi|bo sung) (?:boi|theo)\b`)
	partsEnd = lazy.Regexp(`(?:^| )(?:cua|tai|thuoc|trong|(?:ban hanh )?kem theo|theo)$`)
)

// targetsIn finds the items of a list of acts. The difficulty is that the title of an item names other acts too:
// "Nghị định 70/2025/NĐ-CP sửa đổi Nghị định 123/2020/NĐ-CP" is one item.
func targetsIn(s span) (out []target) {
	var (
		from     int         // where the text after the last reference begins
		inTitle  []reference // since the last item
		amenders bool
	)
	for _, r := range identified(s) {
		gap := s.cut(from, max(r.start, from))
		from = r.end
		lead, strong, begins := itemIn(gap, len(out)+len(inTitle) == 0)
		amenders = !strong && amenders || amendedBy().MatchString(lead.plain) ||
			!strong && amendedBy().MatchString(gap.plain)
		t := target{r, ""}
		if namesPart().MatchString(lead.plain) || partsEnd().MatchString(lead.trim().plain) {
			t.parts = partsOf(lead)
		}
		aside := inBrackets(s.plain[max(r.start-MaxParts, 0):r.start])
		if !begins || amenders || aside || r.loose || !strong && belongsToTitle(t, out, inTitle) {
			inTitle = append(inTitle, r)
			continue
		}
		if t.parts == "" && !strong && len(inTitle) == 0 && out[len(out)-1].parts != "" && sharesParts(out) {
			t.parts = out[len(out)-1].parts
		}
		out, inTitle = append(out, t), nil
	}
	return out
}

// inBrackets tells whether a text ends inside brackets.
func inBrackets(s string) bool { return strings.LastIndexByte(s, '(') > strings.LastIndexByte(s, ')') }

// sharesParts tells whether the words before the last item are about all that follow: "một số điều của A và B".
func sharesParts(items []target) bool {
	return strings.HasPrefix(spanOf(items[len(items)-1].parts).plain, "mot so")
}

// itemIn looks in the text between two references for the beginning of an item, and returns its words before the act.
// An item after a semicolon is a strong one: titles have commas, but seldom a semicolon before an act.
func itemIn(gap span, first bool) (lead span, strong, ok bool) {
	if first {
		return gap, true, true
	}
	gap = gap.from(max(len(gap.plain)-2*MaxParts, 0))
	parts := len(gap.plain) - len(lastParts().FindString(gap.plain))
	for _, m := range separator().FindAllStringIndex(gap.plain, -1) {
		lead, strong = gap.from(m[1]), gap.plain[m[0]] == ';'
		inTitle := !strong && strings.HasSuffix(gap.plain[:m[0]], "bo sung") // "sửa đổi, bổ sung và bãi bỏ"
		if !inTitle && beginsItem().MatchString(lead.plain) && (strong || m[1] >= parts) {
			return lead, strong, true
		}
	}
	return span{}, false, false
}

// belongsToTitle decides about an act after a comma or "và". A title may name acts of a higher issuer, and goes on
// with a list that it has begun. It cannot name an act of a later year.
func belongsToTitle(t target, items []target, inTitle []reference) bool {
	if len(items) == 0 {
		return true
	}
	last := items[len(items)-1]
	if t.year+t.signedIn > last.year+last.signedIn || len(inTitle) == 0 && t.rank() >= last.rank() {
		return false
	}
	if t.rank() < last.rank() {
		return true
	}
	return t.parts == "" && t.rank() == inTitle[len(inTitle)-1].rank()
}

// partsOf words the parts that stand before an act.
func partsOf(lead span) string {
	lead = lead.trim()
	if m := partsEnd().FindStringIndex(lead.plain); m != nil {
		lead = lead.cut(0, m[0]).trim()
	}
	return shorten(lead.String(), MaxParts)
}
