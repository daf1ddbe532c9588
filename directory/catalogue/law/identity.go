package law

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"motcua/directory/lazy"
)

// provinceNames are those of today and former ones.
const provinceNames = "An Giang, Bà Rịa - Vũng Tàu, Bạc Liêu, Bắc Giang, Bắc Kạn, Bắc Ninh, Bến Tre, Bình Dương, " +
	"Bình Định, Bình Phước, Bình Thuận, Cà Mau, Cao Bằng, Cần Thơ, Đà Nẵng, Đắk Lắk, Đắk Nông, Điện Biên, Đồng Nai, " +
	"Đồng Tháp, Gia Lai, Hà Giang, Hà Nam, Hà Nội, Hà Tĩnh, Hải Dương, Hải Phòng, Hậu Giang, Hòa Bình, Hồ Chí Minh, " +
	"Huế, Hưng Yên, Khánh Hòa, Kiên Giang, Kon Tum, Lai Châu, Lạng Sơn, Lào Cai, Lâm Đồng, Long An, Nam Định, " +
	"Nghệ An, Ninh Bình, Ninh Thuận, Phú Thọ, Phú Yên, Quảng Bình, Quảng Nam, Quảng Ngãi, Quảng Ninh, Quảng Trị, " +
	"Sóc Trăng, Sơn La, Tây Ninh, Thái Bình, Thái Nguyên, Thanh Hóa, Thừa Thiên Huế, Tiền Giang, Trà Vinh, " +
	"Tuyên Quang, Vĩnh Long, Vĩnh Phúc, Yên Bái, Hà Tây, Phú Khánh, Thuận Hải"

var provinces = sync.OnceValue(func() (out []span) {
	for name := range strings.SplitSeq(provinceNames, ", ") {
		out = append(out, spanOf(name))
	}
	return out
})

const localBody = `(?:(?:uy ban nhan dan|hoi dong nhan dan|ubnd|hdnd) )+`

var (
	// These match what follows a number, in the order in which it may stand there.
	inParentheses = lazy.Regexp(`^ \(((?:19|20)\d\d)?(?:, )?([^()]{0,60})\)`)
	datedOn       = lazy.Regexp(`^,? \(?(?:(?:ban hanh |ky )?` + dayPattern + `|nam ((?:19|20)\d\d)\b)`)
	issuedBy      = lazy.Regexp(`^\)?,? (?:cua |do )?(?:chu tich )?(?:` + localBody + `)?`)

	provinceKind = lazy.Regexp(`^(?:tinh|thanh pho|tp\.?) `)
	placeKind    = lazy.Regexp(`^(?:thanh pho|thi xa|thi tran|huyen|quan|xa|phuong|dac khu) `)
	placeWord    = lazy.Regexp(`^ (?:- )?([a-z\d']+)`)
	afterPlace   = lazy.Regexp(`^ (?:ve|v/v|ban hanh|quy dinh|quy che|sua doi|bo sung|bai bo|cong bo|phe duyet|khoa|` +
		`cong hoa|doc lap|so|va)\b`)
)

// identified finds the numbers of acts in a text, each with the year and the issuer that follow it.
func identified(s span) []reference {
	all := references(s.plain)
	for i := range all {
		all[i].identify(s)
	}
	return all
}

// identify reads what follows the number: "(2023, Ninh Thuận)", or "ngày 13/4/2023 của UBND tỉnh Ninh Thuận".
func (r *reference) identify(in span) {
	const longestTail = 160
	r.tailEnd = r.end
	if r.year != "" && !r.isLocal() {
		return
	}
	tail := in.cut(r.end, min(r.end+longestTail, len(in.plain)))
	if m := inParentheses().FindStringSubmatchIndex(tail.plain); m != nil {
		place, length := placeAt(tail.cut(m[4], m[5]))
		if length > 0 || m[2] >= 0 && m[4] == m[5] {
			r.complete(tail.plain[max(m[2], 0):max(m[3], 0)], place)
			r.tailEnd += m[1]
			return
		}
	}
	if m := datedOn().FindStringSubmatch(tail.plain); m != nil {
		r.complete(m[3]+m[4], "")
		r.day = strings.TrimLeft(m[1], "0") + "/" + strings.TrimLeft(m[2], "0")
		r.tailEnd += len(m[0])
		tail = tail.from(len(m[0]))
	}
	words := len(issuedBy().FindString(tail.plain))
	if place, length := placeAt(tail.from(words)); length > 0 && r.isLocal() {
		r.complete("", place)
		r.tailEnd += words + length
	}
}

// complete gives a reference the year and the issuer, where it needs and lacks them.
func (r *reference) complete(year, place string) {
	if r.year == "" && r.signedIn == "" {
		r.signedIn = year
	}
	if r.isLocal() && r.issuer == "" {
		r.place, r.issuer = place, spanOf(place).plain
	}
}

// placeAt reads the place that a text begins with: a province without its kind, or any other with it.
func placeAt(s span) (name string, length int) {
	kind := len(provinceKind().FindString(s.plain))
	for _, p := range provinces() {
		if strings.HasPrefix(s.plain[kind:], p.plain) {
			return p.String(), kind + len(p.plain)
		}
	}
	kind = len(placeKind().FindString(s.plain))
	if kind == 0 {
		return "", 0
	}
	const mostWords = 4
	words, end := []string{strings.ToLower(s.cut(0, kind-1).String())}, kind-1
	for len(words) <= mostWords && !afterPlace().MatchString(s.plain[end:]) {
		m := placeWord().FindStringSubmatchIndex(s.plain[end:])
		if m == nil || unicode.IsLower(s.runes[end+m[2]]) {
			break
		}
		words = append(words, sentenceCase(s.cut(end+m[2], end+m[3]).String()))
		end += m[1]
	}
	if len(words) == 1 {
		return "", 0
	}
	return strings.Join(words, " "), end
}

func isProvince(issuer string) bool {
	return slices.ContainsFunc(provinces(), func(p span) bool { return p.plain == issuer })
}

// isLocal tells whether the act is of a People's Council or Committee. All of them use the same signs.
func (n number) isLocal() bool { return n.rank() >= rankCouncil }

// written is the number without what only the words around it tell.
func (n number) written() number { return number{serial: n.serial, year: n.year, sign: n.sign} }

// mayBe tells whether nothing that is known of two numbers sets them apart.
func (n number) mayBe(other number) bool {
	return n.written() == other.written() && agree(n.signedIn, other.signedIn) && agree(n.issuer, other.issuer)
}

func agree(a, b string) bool { return a == b || a == "" || b == "" }

// mentions are the references of one text that give a year or an issuer, by their written number.
type mentions map[number][]reference

func mentionsIn(clauses []clause) mentions {
	const mostNamesakes = 8
	out := mentions{}
	for _, c := range clauses {
		if !strings.Contains(c.plain, "/") {
			continue
		}
		for _, r := range identified(c.span) {
			known := out[r.written()]
			repeated := slices.ContainsFunc(known, func(k reference) bool { return k.number == r.number })
			if r.number != r.written() && !repeated && len(known) < mostNamesakes {
				out[r.written()] = append(known, r)
			}
		}
	}
	return out
}

// complete fills a reference in, if the text names just one act more fully that it may mean.
func (m mentions) complete(r *reference) {
	fits := slices.DeleteFunc(slices.Clone(m[r.written()]), func(k reference) bool {
		return k.number == r.number || !k.mayBe(r.number) || !agree(k.day, r.day)
	})
	if len(fits) == 1 {
		r.complete(fits[0].signedIn, fits[0].place)
	}
}
