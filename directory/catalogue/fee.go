package catalogue

import (
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// The names of fees where a source gives none.
var (
	feeName    = directory.Text{VI: "Phí", EN: "Fee"}
	leviedName = directory.Text{VI: "Lệ phí", EN: "Administrative fee"}
	priceName  = directory.Text{VI: "Giá dịch vụ", EN: "Service charge"}
	ruleNote   = directory.Text{VI: "Theo quy định về phí, lệ phí hiện hành", EN: "As the rules on fees in force say"}
)

var (
	// money is an amount with its currency, on folded text.
	money = lazy.Regexp(`(\d[\d.,]*)\s*(trieu|nghin|ngan)?\s*(dong|vnd|vnđ|d\b|₫|usd|\$|eur)?`)
	// feeParts divides a text before each fee it names.
	feeParts = lazy.Regexp(`(?i)(lệ phí|phí)\s*:`)
	nothing  = lazy.Regexp(
		`^(0|0 (dong|vnd)|khong|khong co|khong thu|khong thu (phi|le phi)|mien phi|mien|free|none)( dong| vnd)?\.?$`)
	byRule = lazy.Regexp(
		`theo quy dinh|theo luat|hoi dong nhan dan|quy dinh tai|thong tu|nghi quyet|nghi dinh|bieu phi|muc thu`)
)

// Amount reads an amount of money and its currency ("VND", "USD", …; "" if none is named) from a text like "50.000
// đồng" or "02 triệu đồng". ok is false where there is no number, or one that cannot be an amount.
func Amount(s string) (amount uint64, currency string, ok bool) {
	m := money().FindStringSubmatch(normalize.Line(s))
	if m == nil {
		return 0, "", false
	}
	currency = map[string]string{"dong": "VND", "vnd": "VND", "d": "VND", "₫": "VND", "usd": "USD", "$": "USD",
		"eur": "EUR"}[m[3]]
	scale := map[string]uint64{"": 1, "trieu": 1_000_000, "nghin": 1_000, "ngan": 1_000}[m[2]]
	digits := strings.TrimRight(m[1], ".,")
	whole, part, grouped := digits, "", strings.NewReplacer(".", "", ",", "")
	if i := strings.LastIndexAny(digits, ".,"); i >= 0 && len(digits)-i-1 != 3 {
		whole, part = digits[:i], digits[i+1:] // "1,5 triệu", "120,00"
	}
	n, err := strconv.ParseUint(grouped.Replace(whole), 10, 64)
	if err != nil || n > maxAmount {
		return 0, currency, false
	}
	total := n * scale
	if part = strings.TrimRight(part, "0"); part != "" {
		f, err := strconv.ParseFloat("0."+part, 64)
		if err != nil || scale == 1 {
			return 0, currency, false // there is no part of a đồng
		}
		total += uint64(f*float64(scale) + 0.5)
	}
	return total, currency, total <= maxAmount
}

// maxAmount is above any fee there is.
const maxAmount = 1_000_000_000_000

// feeReading is what a text says of fees.
type feeReading struct {
	fees   []directory.Fee
	free   bool
	blank  []directory.Fee // entered as a bare 0
	said   []string        // the source's words
	faults []Finding
	raw    string // what could not be read
}

func (f *feeReading) find(code Fault, args ...string) {
	at := "fees"
	if code.Severity() != Error { // it is about the fee that was just added
		at = path(at, len(f.fees)-1)
	}
	f.faults = append(f.faults, findingAt(code, at, args...))
}

// ReadFees reads what a text says: one fee for each "Phí : …" in it, none where it says that nothing is charged. What
// is in doubt is a fee "by rule" with a fault; what cannot be read is a fault alone.
func ReadFees(s string) (fees []directory.Fee, faults []Fault) {
	r := parseFees(s)
	for _, f := range r.faults {
		faults = append(faults, f.Code)
	}
	return r.fees, faults
}

func parseFees(s string) feeReading {
	out := feeReading{said: []string{s}}
	s = Clean(s)
	starts := feeParts().FindAllStringIndex(s, -1)
	if len(starts) == 0 {
		out.each("", s)
		return out
	}
	if before := strings.TrimSpace(s[:starts[0][0]]); before != "" && len(before) > 3 {
		out.each("", before)
	}
	for i, at := range starts {
		end := len(s)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}
		out.each(strings.TrimSpace(strings.TrimRight(s[at[0]:at[1]], ": ")), strings.TrimSpace(s[at[1]:end]))
	}
	out.free = len(out.fees) == 0 && len(out.faults) == 0
	return out
}

// each reads the fees of a text that may name several amounts: "Cấp mới 50.000 đồng; cấp lại 30.000 đồng" are two, one
// for each case. Where they cannot be told apart or make one tariff, the text itself is the fee.
func (f *feeReading) each(name, s string) {
	if priceCount(s) < 2 {
		f.add(name, s)
		return
	}
	parts := splitLines(s)
	if bounded().MatchString(normalize.Line(s)) || slices.ContainsFunc(parts, func(p string) bool {
		return priceCount(p) != 1
	}) {
		f.rule(feeOf(name, s), s, FeeSeveral)
		return
	}
	named := feeOf(name, s)
	for _, p := range parts {
		p = strings.Trim(p, " -+*•")
		fee, at := named, priced().FindStringIndex(p)[0]
		amount, currency, ok := Amount(p[at:])
		switch {
		case !ok || currency != "VND":
			fee.ByRule, fee.Note.VI = true, p
		case at == 0:
			fee.Amount, fee.Note.VI = amount, behind(p)
		default:
			fee.Amount, fee.Note.VI = amount, p
		}
		f.fees = append(f.fees, fee)
	}
	f.find(FeeSeveral, excerpt(s))
}

// bounded marks amounts that are steps or bounds of one price, on folded text: a ceiling is nothing that anybody pays.
var bounded = lazy.Regexp(`\b(toi da|toi thieu|khong qua|tiep theo|tu \w+ thu)\b`)

// priced is an amount with its currency, as it is written.
var priced = lazy.Regexp(`(?i)\d[\d.,]*\s*(triệu|nghìn|ngàn)?\s*(đồng|vnđ|vnd|đ([^\p{L}]|$)|₫|usd|\$|eur)`)

// priceCount counts the different amounts that a text names outside brackets.
func priceCount(s string) int {
	found := map[string]bool{}
	for _, m := range priced().FindAllString(brackets().ReplaceAllString(s, " "), -1) {
		found[strings.ToLower(strings.Join(strings.Fields(m), ""))] = true
	}
	return len(found)
}

// leviedKind matches what people, the Portal's web API and LayThuTuc call a lệ phí, folded.
var leviedKind = lazy.Regexp(`^(?:le|service_fee|2$)`)

func feeOf(name, s string) directory.Fee {
	switch {
	case leviedKind().MatchString(normalize.Line(name)), strings.HasPrefix(normalize.Line(s), "le phi"):
		return directory.Fee{Name: leviedName}
	case name == "PRICE_LEVEL":
		return directory.Fee{Name: priceName}
	}
	return directory.Fee{Name: feeName}
}

// These match the folded words around an amount.
var (
	plainLead = lazy.Regexp(`^(\W|le phi|phi|muc|thu|la|so tien|fee)*$`)
	boundLead = lazy.Regexp(`\b(toi da|toi thieu|khong qua|tu|den|giam)\W*$`)
	// secondAmount has no currency of its own: "50.000 đồng; cấp lại 25.000".
	secondAmount = lazy.Regexp(`\b\d{1,3}(\.\d{3})*\.\d00 ?($|[;/]|[.,]( |$))`)
)

// add reads one fee: an amount first, its note in brackets or behind it; or nothing; or a rule.
func (f *feeReading) add(name, s string) {
	fee := feeOf(name, s)
	folded := strings.TrimSpace(normalize.Line(s))
	at := money().FindStringIndex(folded)
	amount, currency, ok := Amount(s)
	switch {
	case folded == "" || folded == "dong":
		f.rule(fee, "", FeeUnstated)
	case nothing().MatchString(strings.TrimSpace(strings.SplitN(folded, "(", 2)[0])):
		if name == "" {
			f.free = true
		}
	case at == nil || at[0] > 12 || byRule().MatchString(folded[:at[0]]) || currency == "" && len(folded) > 40 &&
		byRule().MatchString(folded):
		f.rule(fee, s, FeeByRule)
	case currency != "" && currency != "VND":
		f.rule(fee, s, FeeForeign)
	case !ok:
		f.raw = s
		f.find(FeeUnreadable, s)
	case currency == "":
		f.raw = s
		f.find(FeeNoCurrency, s)
	case boundLead().MatchString(folded[:at[0]]):
		f.rule(fee, s, FeeByRule)
	case secondAmount().MatchString(brackets().ReplaceAllString(folded[at[1]:], " ")):
		f.rule(fee, s, FeeSeveral)
	default:
		fee.Amount, fee.Note.VI = amount, behind(s)
		if !plainLead().MatchString(folded[:at[0]]) { // "Mỗi bản 8.000 đồng", "Cấp lại 25.000 đồng"
			fee.Note.VI = s
		}
		f.fees = append(f.fees, fee)
	}
}

func (f *feeReading) rule(fee directory.Fee, note string, why Fault) {
	fee.ByRule, fee.Note = true, ruleNote
	if note != "" {
		fee.Note = directory.Text{VI: note}
	}
	f.fees = append(f.fees, fee)
	f.find(why, filled(why, note)...)
}

// tail is what follows an amount and its currency.
var tail = lazy.Regexp(`(?i)^[^\d]*\d[\d.,]*\s*(triệu|nghìn|ngàn)?\s*(đồng|vnđ|vnd|đ|₫)?[\s:;,.-]*`)

// behind is the note after an amount, out of its brackets.
func behind(s string) string {
	s = strings.TrimSpace(tail().ReplaceAllString(s, ""))
	if strings.HasPrefix(s, "(") && strings.HasSuffix(s, ")") && strings.Count(s, "(") == 1 {
		s = s[1 : len(s)-1]
	}
	return strings.TrimSpace(s)
}

// AmountWords writes đồng as people do: 50.000.
func AmountWords(n uint64) string {
	s := strconv.FormatUint(n, 10)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "." + s[i:]
	}
	return s
}

// FeeWords tells a fee in a language.
func FeeWords(f directory.Fee, lang string) string {
	amount := AmountWords(f.Amount) + " đồng"
	switch {
	case f.ByRule && lang == "en":
		amount = "set by rule"
	case f.ByRule:
		amount = "theo quy định"
	}
	return f.Name.In(lang) + ": " + amount
}
