package outgoing

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"motcua/directory/normalize"
	"motcua/node/store/numbering"
)

// Kind is a kind of document, with a series of its own.
type Kind struct{ Sign, Name string }

// The kinds that code names.
const (
	Decision = "QĐ"
	Notice   = "TB"
	Report   = "BC"
	// Letter is the series of all documents whose kind has no abbreviation. Their sign names the office alone.
	Letter = "CV"
)

// Kinds lists the kinds that a result can have. The abbreviations of permits, confirmations and certificates are
// those in common use; the others are of Decree 30/2020, annex III.
func Kinds() []Kind {
	return []Kind{
		{Decision, "Quyết định"}, {Notice, "Thông báo"}, {"GPXD", "Giấy phép xây dựng"}, {"GP", "Giấy phép"},
		{"GXN", "Giấy xác nhận"}, {"GCN", "Giấy chứng nhận"}, {"NQ", "Nghị quyết"}, {"HD", "Hướng dẫn"},
		{Report, "Báo cáo"}, {"BB", "Biên bản"}, {"TTr", "Tờ trình"}, {"HĐ", "Hợp đồng"}, {"GGT", "Giấy giới thiệu"},
		{"PC", "Phiếu chuyển"}, {"PB", "Phiếu báo"}, {Letter, "Công văn, văn bản khác"},
	}
}

// KindOf is the kind of a document with a title.
func KindOf(title string) string {
	folded := normalize.Fold(title) + " "
	for _, k := range Kinds() {
		if strings.HasPrefix(folded, normalize.Fold(k.Name)+" ") {
			return k.Sign
		}
	}
	return Letter
}

// kindNamed reads an abbreviation. One that is typed without its marks means the first that matches.
func kindNamed(word string) string {
	for _, same := range []func(Kind) bool{
		func(k Kind) bool { return strings.EqualFold(k.Sign, word) },
		func(k Kind) bool { return normalize.Fold(k.Sign) == normalize.Fold(word) },
	} {
		if i := slices.IndexFunc(Kinds(), same); i >= 0 {
			return Kinds()[i].Sign
		}
	}
	return strings.ToUpper(normalize.Fold(word))
}

// Sign is what follows the number of a kind at an office: "/QĐ-UBND".
func Sign(kind, office string) string {
	if kind == Letter {
		return "/" + office
	}
	return "/" + kind + "-" + office
}

// Digits writes a number as Decree 30/2020, annex I does: below ten with a zero.
func Digits(n uint32) string { return fmt.Sprintf("%02d", n) }

// Abbreviate proposes the short name of an office: "UBND" for a People's Committee, else its initials.
func Abbreviate(name string) string {
	if folded := normalize.Fold(name); strings.HasPrefix(folded, "ubnd") || strings.HasPrefix(folded, "uy ban nhan dan") {
		return "UBND"
	}
	var short []rune
	for _, word := range words(name) {
		switch lower := strings.ToLower(word); {
		case len(short) > 2 && slices.Contains([]string{"tỉnh", "huyện", "phường"}, word):
			return string(short) // the name of the place follows
		case word == strings.ToUpper(word):
			short = append(short, []rune(word)...)
		case lower != "và":
			short = append(short, unicode.ToUpper([]rune(word)[0]))
		}
	}
	return string(short[:min(len(short), MaxSign)])
}

// MaxSign bounds the short name of an office, in characters.
const MaxSign = 16

func words(s string) []string {
	return strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// Place is where a number stands in the register.
type Place struct {
	Kind   string
	Number uint32
	Label  string // where the number is no plain count
}

// PlaceOf reads a number that somebody has typed, such as "125/QĐ-UBND", "7 / qd-ubnd" or "12/2026/GPXD". Its sign
// says the kind. Where it has none, or names the office alone, the title does.
func PlaceOf(typed, title, office string) Place {
	head, sign, _ := strings.Cut(typed, "/")
	head = strings.TrimPrefix(strings.TrimPrefix(normalize.Fold(head), "so "), "no ")
	count, rest, _ := strings.Cut(head, " ")
	if rest != "" && !strings.ContainsFunc(rest, unicode.IsDigit) { // "125-QĐ/UBND", "125 QĐ-UBND"
		head, sign = count, rest+" "+sign
	}
	p := Place{Kind: KindOf(title)}
	named := slices.DeleteFunc(words(sign), func(w string) bool { return !strings.ContainsFunc(w, unicode.IsLetter) })
	if len(named) > 0 && !slices.Contains([]string{"ubnd", normalize.Fold(office)}, normalize.Fold(named[0])) {
		p.Kind = kindNamed(named[0])
	}
	if n, err := strconv.ParseUint(head, 10, 32); err == nil && n > 0 && n <= numbering.MaxNumber {
		p.Number = uint32(n)
	} else {
		p.Label = strings.TrimLeft(normalize.Fold(typed), "0")
	}
	return p
}
