package law

import (
	"strings"

	"motcua/directory/lazy"
)

// number identifies an act, whatever its spelling: "175/2024/NĐ-CP" is {"175", "2024", "ndcp"}.
type number struct {
	serial string // without leading zeros
	year   string // "" in numbers such as 766/QĐ-TTg
	sign   string // kind and issuer; "qh" for the National Assembly, of whichever term
	// The words around a number tell these two. They are "" if unknown, or if the number needs none.
	signedIn string // the year, where the number has none
	issuer   string // the plain name of the place of a People's Council or Committee
}

// reference is a place where a text names an act.
type reference struct {
	number
	// loose is set where the text names the kind and not the issuer ("TT 04/2020"). The sign is then a prefix.
	loose bool
	// The words for its kind begin at start, its number at digits.
	start, digits, end int
	// These are set by [identified].
	tailEnd int    // where the words for its year and issuer end
	day     string // day and month of its signing
	place   string // the issuer as it is written
}

const kindPattern = `thong tu lien tich|thong tu|nghi dinh|nghi quyet|quyet dinh|phap lenh|chi thi|bo luat|luat|` +
	`ttlt|tt|nd|nq|qd|decree|circular|resolution|decision|law`

var (
	// numberPattern captures serial, year and sign. Scanned texts have stray blanks, and typed ones other separators.
	numberPattern = lazy.Regexp(`(\d{1,5}(?:\.\d{1,2})?[a-z]?)(?:(?: ?[/-] ?| nam )((?:19|20)\d\d))?` +
		`(?: ?[/-] ?(qh(?:[il\d]{1,3})?|(?:pl-)?ubtvqh\d*|ndcp|` +
		`(?:ttlt|tt|nd|nq|qd|ct|vbhn)(?: ?- ?|/)[a-z][a-z\d&]*(?:-[a-z][a-z\d&]*)*))?\b`)
	// kindBefore matches the words before a number: the kind, and of a law its name.
	kindBefore = lazy.Regexp(`\b(?:(` + kindPattern + `)\.? ?|(bo luat|luat|phap lenh) [a-z ,-]{1,70} )` +
		`(?:(?:so|no) ?[.:]? ?)?$`)
	// tornSerial is the first piece of a serial that a scan has cut in two: "số 3 1/2021".
	tornSerial = lazy.Regexp(`\bso (\d{1,2}) $`)
	lastKind   = lazy.Regexp(`^.*\b(bo luat|nghi dinh|thong tu|nghi quyet|quyet dinh|phap lenh) |^.*\b(luat) `)
)

// signOf is the sign that a kind stands for, and whether several issuers make acts of that kind.
func signOf(kind string) (sign string, loose bool) {
	switch kind {
	case "nghi dinh", "nd", "decree":
		return "ndcp", false
	case "luat", "bo luat", "law":
		return "qh", false
	case "phap lenh":
		return "ubtvqh", false
	case "thong tu", "tt", "circular":
		return "tt", true
	case "thong tu lien tich", "ttlt":
		return "ttlt", true
	case "nghi quyet", "nq", "resolution":
		return "nq", true
	case "chi thi":
		return "ct", true
	}
	return "qd", true
}

var signSeparators = strings.NewReplacer("-", "", " ", "", "/", "")

func cleanSign(sign string) string {
	switch {
	case strings.Contains(sign, "ubtvqh"):
		return "ubtvqh"
	case strings.HasPrefix(sign, "qh"):
		return "qh"
	case strings.HasPrefix(sign, "nq") && strings.Contains(sign, "hdnd"): // some add the council's term
		return "nqhdnd"
	}
	return signSeparators.Replace(sign)
}

// references finds the numbers of acts in a plain text. A number counts if it has a sign, or a year and a kind.
func references(plain string) (out []reference) {
	const longestKind = 90
	for _, m := range numberPattern().FindAllStringSubmatchIndex(plain, -1) {
		group := func(i int) string { return plain[max(m[2*i], 0):max(m[2*i+1], 0)] }
		if group(2) == "" && group(3) == "" {
			continue
		}
		r := reference{start: m[0], digits: m[0], end: m[1],
			number: number{serial: strings.TrimLeft(group(1), "0"), year: group(2), sign: cleanSign(group(3))}}
		if torn := tornSerial().FindStringSubmatch(plain[max(m[0]-8, 0):m[0]]); torn != nil {
			r.start = m[0] - len(torn[1]) - 1
			r.digits, r.serial = r.start, strings.TrimLeft(torn[1]+group(1), "0")
		}
		from := max(r.digits-longestKind, 0)
		kind, at := kindOf(plain[from:r.digits], r.sign != "")
		if kind != "" {
			r.start = from + at
		}
		if r.sign == "" && kind != "" {
			r.sign, r.loose = signOf(kind)
		}
		if r.sign != "" && r.serial != "" {
			out = append(out, r)
		}
	}
	return out
}

// kindOf finds the kind of act that a text ends with, and where its words begin. Without a sign, digits after the name
// of a law may be a date: they count only if no word says so.
func kindOf(before string, signed bool) (kind string, at int) {
	m := kindBefore().FindStringSubmatchIndex(before)
	switch {
	case m == nil:
		return "", 0
	case m[2] >= 0:
		return before[m[2]:m[3]], m[0]
	case !signed && (strings.HasSuffix(before, " ngay ") || strings.HasSuffix(before, " thang ")):
		return "", 0
	}
	// "Luật Đất đai và Nghị định số": the name of a law ends where another kind begins.
	at = m[0]
	if k := lastKind().FindStringSubmatchIndex(before[at:]); k != nil && k[2] >= 0 {
		return before[at+k[2] : at+k[3]], at + k[2]
	}
	return before[m[4]:m[5]], at
}

// parseNumber reads a text that is the full number of one act.
func parseNumber(s string) (number, bool) {
	t := spanOf(s).trim()
	all := identified(t)
	if len(all) != 1 || all[0].loose || all[0].start > 0 || all[0].tailEnd < len(t.plain) {
		return number{}, false
	}
	return all[0].number, true
}

// Same tells whether two texts are the number of the same act.
func Same(a, b string) bool {
	x, okA := parseNumber(a)
	y, okB := parseNumber(b)
	return okA && okB && x == y
}

// mayBeSame is [Same] for numbers of which one may lack the year or the issuer.
func mayBeSame(a, b string) bool {
	x, okA := parseNumber(a)
	y, okB := parseNumber(b)
	return okA && okB && x.mayBe(y)
}

// Number spells the number of an act as the gazette does: "nđ 7/2025" is "07/2025/NĐ-CP". It is false for a text that
// is not one act's number, or that leaves its issuer open.
//
// A year and an issuer that the number itself does not tell follow it, if the text gives them:
// "815/QĐ-UBND (2023, Ninh Thuận)".
func Number(s string) (string, bool) {
	t := spanOf(s).trim()
	if _, ok := parseNumber(s); !ok {
		return "", false
	}
	return identified(t)[0].spelled(t), true
}

// spelled is the number of a reference in a text, as [Number] writes it.
func (r reference) spelled(in span) string {
	more := strings.Trim(r.signedIn+", "+r.place, ", ")
	if more == "" {
		return r.asInGazette(in)
	}
	return r.asInGazette(in) + " (" + more + ")"
}

func (r reference) asInGazette(in span) string {
	out := r.serial
	if len(out) == 1 {
		out = "0" + out
	}
	if r.year != "" {
		out += "/" + r.year
	}
	m := numberPattern().FindStringSubmatchIndex(in.plain[r.digits:r.end])
	switch {
	case r.sign == "ndcp":
		return out + "/NĐ-CP"
	case m == nil || m[6] < 0: // a law, named without the term of the Assembly
		return out + "/" + strings.ToUpper(r.sign)
	}
	sign := in.cut(r.digits+m[6], r.digits+m[7])
	letters := []rune(strings.ToUpper(sign.plain))
	for i, c := range letters {
		if c == 'D' && sign.runes[i] > 'z' {
			letters[i] = 'Đ'
		}
	}
	return out + "/" + strings.NewReplacer(" ", "", "/", "-", "QD", "QĐ", "TTG", "TTg").Replace(string(letters))
}

const rankCouncil = 5

// rank orders acts by their issuers: an act repeals only those of its own rank or a larger one.
func (n number) rank() int {
	switch {
	case n.sign == "qh":
		return 0
	case n.sign == "ubtvqh":
		return 1
	case strings.HasSuffix(n.sign, "cp"):
		return 2
	case strings.HasSuffix(n.sign, "ttg"):
		return 3
	case strings.HasSuffix(n.sign, "hdnd"):
		return rankCouncil
	case strings.HasSuffix(n.sign, "ubnd"), strings.HasSuffix(n.sign, "ub"):
		return rankCouncil + 1
	}
	return 4
}
