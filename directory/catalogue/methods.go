package catalogue

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// channels are the ways to hand in, the counter first.
var (
	channels     = []string{"direct", "online", "postal"}
	channelWords = map[string]string{"direct": "trực tiếp", "online": "trực tuyến", "postal": "bưu chính"}
)

// method is one way to hand in.
type method struct {
	channel string
	limit   reading
	source  source
}

// readMethods reads limit and fees from the ways to hand in, the counter's first.
func (e *Entry) readMethods(s source, m *Map) {
	var all []method
	for _, x := range s.objects("methods") {
		amount, text := x.text("time_value"), x.text("time_text")
		if x.text("fee_kind") == "time_fee_glued" {
			glued := text + " | " + x.text("raw")
			e.refuse(TimeFeeGlued, "limit", glued)
			return
		}

		if bare().MatchString(normalize.Line(text)) {
			amount = cmp.Or(amount, text)
		}
		all = append(all, method{x.text("channel"), readLimit(amount, m.Unit(x.text("time_unit")), text), x})
	}
	slices.SortStableFunc(all, func(a, b method) int { return channelRank(a.channel) - channelRank(b.channel) })

	e.readLimits(all, s, m.inForce[e.Code].Limit)
	e.readFees(all, s)
}

func channelRank(id string) int { return slices.Index(append(channels, id), id) }

// tellLimit tells what was chosen or converted.
func (e *Entry) tellLimit(r reading) {
	switch r.fault {
	case LimitRange:
		e.find(LimitRange, "limit", excerpt(r.text))
	case LimitConverted:
		e.find(LimitConverted, "limit", excerpt(r.text), LimitWords(r.limit, "vi"))
	}
}

// refuseLimit tells why a reading is no limit, and keeps its text for the editor.
func (e *Entry) refuseLimit(r reading, raw string) {
	if n, err := strconv.ParseUint(r.text, 10, 16); err == nil && r.fault == LimitNoUnit {
		e.Limit.Amount = uint16(n)
	}
	if raw != "" {
		e.keep("limit", raw)
	}
	e.find(r.fault, "limit", filled(r.fault, excerpt(r.text))...)
}

// feeIsPaid matches the words with which a record's prose has the applicant pay, or cites a tariff, folded.
var feeIsPaid = lazy.Regexp(`\b(?:nop|thu|thanh toan) (?:du |tien )?(?:le )?phi\b|\bquy dinh (?:ve )?muc thu\b`)

// readFees takes the fees of the counter, and the other amounts of other channels.
func (e *Entry) readFees(all []method, s source) {
	if len(s.objects("fees")) > 0 || len(all) == 0 && e.Limit.Unit != "" { // those of no channel
		all = append(all, method{source: source{object{"fee_kind": "amount", "fees": s.fields["fees"]}}})
	}

	var said []string
	var blank []directory.Fee
	free := false
	for _, x := range all {
		r := readFee(x.source)
		if hasFault(r.faults, FeeUnstated) && (free || e.Fees != nil) {
			continue
		}
		for i, f := range r.fees {
			if f.Amount > 0 && x.channel != all[0].channel && x.channel != "" {
				r.fees[i].Note.VI = linesOf("Nộp "+channelWords[x.channel], f.Note.VI)
			}
		}
		said, blank, free = append(said, r.said...), append(blank, r.blank...), free || r.free
		e.addFees(r)
	}
	e.Wording["fees"] = linesOf(said...)
	e.compareFees(s, blank, free)
}

// addFees adds the fees of a reading, and its faults. A fee of an amount that stands there already is the same.
func (e *Entry) addFees(r feeReading) {
	known := e.Fees
	for _, f := range r.fees {
		if !slices.ContainsFunc(known, func(g directory.Fee) bool { return g.Amount == f.Amount }) {
			e.Fees = append(e.Fees, f)
		}
	}

	for _, f := range r.faults {
		if known != nil { // the index is that of the reading
			f.Path = "fees"
		}
		if !hasFault(e.Found, f.Code) {
			e.Found = append(e.Found, f)
		}
	}
	if r.raw != "" {
		e.keep("fees", r.raw)
	}
}

// compareFees finds what puts the fees in doubt. Amounts of one kind may be alternatives. The Portal has a bare 0 also
// where no amount was entered, so a record with such blank fees that speaks of paying is not free.
func (e *Entry) compareFees(s source, blank []directory.Fee, free bool) {
	descriptions := plain(s.column("methods", "description"))
	for i, f := range e.Fees {
		sameKind := func(g directory.Fee) bool { return g.Name == f.Name }
		if f.Amount > 0 && (free || namesOtherPrice(descriptions, f.Amount)) || slices.ContainsFunc(e.Fees[:i], sameKind) {
			e.find(FeeSeveral, path("fees", i), excerpt(e.Wording["fees"]))
		}
	}

	prose := normalize.Fold(descriptions + " " + s.text("steps") + " " + s.text("documents") + " " +
		s.text("legal_titles"))
	isPaid := priced().MatchString(Clean(descriptions)) || feeIsPaid().MatchString(prose)
	if e.Fees == nil && blank != nil && isPaid {
		e.Fees = []directory.Fee{{Name: blank[0].Name, ByRule: true, Note: ruleNote}}
		e.find(feeZeroButPaid, "fees[0]")
	}
}

// readFee reads what one way says of fees.
func readFee(x source) (r feeReading) {
	note := x.text("fee_note")
	switch x.text("fee_kind") {
	case "free":
		return feeReading{free: true}
	case "amount":
		return listedFees(x)
	case "free_or_by_rule":
		r.rule(directory.Fee{Name: feeName}, none(note), FeeByRule)
		return r
	}
	return parseFees(cmp.Or(x.text("fee_text"), x.text("fee"), none(note)))
}

// listedFees reads fees with amounts and currencies.
func listedFees(x source) (r feeReading) {
	for _, f := range x.objects("fees") {
		amount, currency := f.text("amount"), strings.ToUpper(f.text("currency"))
		note := f.text("note")
		fee := feeOf(f.text("kind"), note)
		fee.Note.VI = note
		r.said = append(r.said, fee.Name.VI+": "+amount+" "+currency+" "+note)
		n, inText, ok := Amount(amount)
		currency = cmp.Or(currency, inText)
		switch {
		case !ok && amount != "", strings.HasPrefix(amount, "-"):
			r.raw = amount
			r.find(FeeUnreadable, excerpt(amount+" "+currency))
		case n == 0 && saysFree().MatchString(normalize.Line(note)):
			r.free = true
		case ok && n == 0 && note == "":
			r.blank = append(r.blank, fee)
		case n == 0 && none(note) == "":
			r.rule(fee, "", FeeUnstated)
		case n == 0:
			r.rule(fee, note, FeeByRule)
		case currency == "":
			r.raw = amount
			r.find(FeeNoCurrency, amount)
		case !vnd[normalize.Fold(currency)]:
			r.rule(fee, strings.TrimSpace(amount+" "+currency+" "+note), FeeForeign)
		case n < leastFee: // a rate, a foreign price, or a 1 typed to fill the field
			r.rule(fee, cmp.Or(note, amount), feeNotDong)
		default:
			fee.Amount = n
			r.fees = append(r.fees, fee)
			if namesOtherPrice(note, n) {
				r.find(FeeSeveral, excerpt(note))
			}
		}
	}
	if r.said == nil {
		r.rule(directory.Fee{Name: feeName}, x.text("fee_note"), FeeUnstated)
	}
	return r
}

// leastFee is the smallest amount that is taken for đồng.
const leastFee = 1000

// saysFree matches a note whose first sentence says that nothing is charged, folded.
var saysFree = lazy.Regexp(`^\W*(?:khong|mien)(?: co| thu)?(?: phi)?(?:,? le phi)?(?: dong)?\s*(?:$|[.)])`)

// namesOtherPrice tells whether the note of a fee has another amount, or a percentage.
func namesOtherPrice(note string, amount uint64) bool {
	for _, price := range priced().FindAllString(Clean(note), -1) {
		if n, currency, _ := Amount(price); n != amount || currency != "VND" {
			return true
		}
	}
	return strings.Contains(note, "%")
}

var vnd = map[string]bool{"vnd": true, "dong": true, "d": true, "vn dong": true, "viet nam dong": true}
