package catalogue

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/directory/internal/lazy"
)

// channels are the ways to hand in, the counter first, and what to call them.
var channels = []struct{ id, vi, en string }{
	{"direct", "trực tiếp", "at the counter"},
	{"online", "trực tuyến", "online"},
	{"postal", "bưu chính", "by post"},
}

func channelWords(id, lang string) string {
	for _, c := range channels {
		if c.id == id && lang == "en" {
			return c.en
		} else if c.id == id {
			return c.vi
		}
	}
	return id
}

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
		unit := x.text("time_unit")
		if unit == "" && bare().MatchString(fold.Line(x.text("time_text"))) {
			unit = m.Unit("")
		} else {
			unit = m.Unit(unit)
		}
		amount := x.text("time_value")
		if amount == "" && unit != "" && bare().MatchString(fold.Line(x.text("time_text"))) &&
			x.text("fee_kind") != "time_fee_glued" {
			amount = x.text("time_text")
		}
		all = append(all, method{x.text("channel"), readLimit(amount, unit, x.text("time_text")), x})
	}
	slices.SortStableFunc(all, func(a, b method) int { return channelRank(a.channel) - channelRank(b.channel) })
	for _, x := range all {
		if x.source.text("fee_kind") == "time_fee_glued" {
			glued := x.source.text("time_text") + " | " + x.source.text("raw")
			e.keep("limit", glued)
			e.find(TimeFeeGlued, "limit", excerpt(glued))
			return
		}
	}

	e.chooseLimit(all, limitHintsOf(s), m.inForce[e.Code].Limit)
	e.readFees(all)
	e.compareFees(s)
}

func channelRank(id string) int {
	for i, c := range channels {
		if c.id == id {
			return i
		}
	}
	return len(channels)
}

// chooseLimit takes the limit of the first way that has one. Without any, and without a hint, the fault is that of the
// first that says something.
func (e *Entry) chooseLimit(all []method, hints limitHints, published directory.Limit) {
	var good []method
	for _, x := range all {
		if x.limit.ok() {
			good = append(good, x)
		}
	}
	if len(good) == 0 {
		if !e.guessLimit(all, hints, published) {
			e.noLimit(all)
		}
		return
	}
	best := good[0].limit
	for _, x := range good { // one way may stand there several times, once for each case
		if x.channel == good[0].channel && days(x.limit.limit) > days(best.limit) {
			best = x.limit
		}
	}
	e.Limit = best.limit
	e.tellLimit(best)
	e.compareLimit(all, hints)
	var words []string
	differs := false
	for _, x := range good {
		differs = differs || x.limit.limit != best.limit
		words = append(words, channelWords(x.channel, "vi")+": "+LimitWords(x.limit.limit, "vi"))
	}
	if differs {
		e.find(LimitByChannel, "limit", strings.Join(slices.Compact(words), "; "))
		e.mark(MarkLimit)
	}
}

// tellLimit tells what was chosen or converted.
func (e *Entry) tellLimit(r reading) {
	switch r.fault {
	case LimitRange:
		e.find(LimitRange, "limit", excerpt(r.text))
	case LimitConverted:
		e.find(LimitConverted, "limit", excerpt(r.text), LimitWords(r.limit, "vi"))
	default:
		return
	}
	e.mark(MarkLimit)
}

func (e *Entry) noLimit(all []method) {
	for _, x := range all {
		if x.limit.fault != NoLimit {
			e.keep("limit", x.limit.text)
			if n, err := strconv.ParseUint(x.limit.text, 10, 16); err == nil && x.limit.fault == LimitNoUnit {
				e.Limit.Amount = uint16(n)
			}
			e.find(x.limit.fault, "limit", excerpt(x.limit.text))
			return
		}
	}
	e.find(NoLimit, "limit")
}

// readFees gathers what the ways say of fees: each fee once, with the ways it is for where the others have another.
func (e *Entry) readFees(all []method) {
	type seen struct {
		fee  directory.Fee
		ways []string
	}
	var fees []seen
	told := map[Fault]bool{}
	for _, x := range all {
		r := readFee(x.source)
		for _, f := range r.faults {
			if !told[f.Code] {
				told[f.Code] = true
				e.find(f.Code, "fees", f.Args...)
				e.mark(MarkFee)
			}
		}
		if r.raw != "" {
			e.keep("fees", r.raw)
		}
		for _, f := range r.fees {
			i := slices.IndexFunc(fees, func(s seen) bool { return s.fee == f })
			if i < 0 {
				i = len(fees)
				fees = append(fees, seen{fee: f})
			}
			if w := channelWords(x.channel, "vi"); !slices.Contains(fees[i].ways, w) {
				fees[i].ways = append(fees[i].ways, w)
			}
		}
	}
	ways := map[string]bool{}
	for _, x := range all {
		ways[x.channel] = true
	}
	for _, f := range fees {
		if len(f.ways) < len(ways) {
			f.fee.Note.VI = joined(f.fee.Note.VI, "nộp "+strings.Join(f.ways, ", "))
			f.fee.Note.EN = ""
			e.mark(MarkFee)
		}
		e.Fees = append(e.Fees, f.fee)
	}
}

// feeIsPaid matches the words with which a record's prose has the applicant pay, or cites a tariff, folded.
var feeIsPaid = lazy.Regexp(`\b(?:nop|thu|thanh toan) (?:du |tien )?(?:le )?phi\b|\bquy dinh (?:ve )?muc thu\b`)

// compareFees marks fees that the rest of the record puts in doubt. Several amounts may be alternatives. The Portal
// has an amount of 0 also where none was entered, so a record that speaks of paying is not free.
func (e *Entry) compareFees(s source) {
	if len(s.objects("fees")) > 0 { // those of no channel
		e.readFees([]method{{source: source{object{"fee_kind": "amount", "fees": s.fields["fees"]}}}})
	}

	descriptions := plain(s.column("methods", "description"))
	namesPrice := priced().MatchString(Clean(descriptions))
	if len(e.Fees) > 0 {
		if len(e.Fees) > 1 || namesPrice {
			e.mark(MarkFee)
		}
		return
	}

	prose := fold.Fold(descriptions + " " + s.text("steps") + " " + s.text("documents") + " " + s.text("legal_titles"))
	noChannel := len(s.objects("methods")) == 0 && e.Limit.Unit != ""
	if namesPrice || noChannel || feeIsPaid().MatchString(prose) {
		e.Fees = []directory.Fee{{Name: feeName, ByRule: true, Note: ruleNote}}
		e.find(FeeUnstated, "fees")
		e.mark(MarkFee)
	}
}

func joined(a, b string) string {
	if a == "" {
		return strings.ToUpper(b[:1]) + b[1:]
	}
	return a + " (" + b + ")"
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
	text := x.text("fee_text")
	if text == "" {
		text = x.text("fee")
	}
	if text == "" {
		text = none(note)
	}
	return parseFees(text)
}

// listedFees reads fees with amounts and currencies.
func listedFees(x source) (r feeReading) {
	for _, f := range x.objects("fees") {
		amount, currency := f.text("amount"), strings.ToUpper(f.text("currency"))
		note := f.text("note")
		fee := feeOf(f.text("kind"), note)
		fee.Note.VI = note
		n, inText, ok := Amount(amount)
		if currency == "" {
			currency = inText
		}
		switch {
		case !ok && amount != "", strings.HasPrefix(amount, "-"):
			r.raw = amount
			r.find(FeeUnreadable, excerpt(amount+" "+currency))
		case n == 0 && saysFree().MatchString(fold.Fold(note)), ok && n == 0 && note == "":
			r.free = true
		case n == 0:
			r.rule(fee, note, FeeByRule)
		case currency == "":
			r.raw = amount
			r.find(FeeNoCurrency, amount)
		case !vnd[fold.Fold(currency)]:
			r.rule(fee, strings.TrimSpace(amount+" "+currency+" "+note), FeeForeign)
		case n < leastFee: // a rate, a foreign price, or a 1 typed to fill the field
			r.rule(fee, cmp.Or(note, amount), FeeByRule)
		default:
			fee.Amount = n
			r.fees = append(r.fees, fee)
			if namesOtherPrice(note, n) {
				r.find(FeeSeveral, excerpt(note))
			}
		}
	}
	if len(r.fees) == 0 && len(r.faults) == 0 && !r.free {
		r.rule(directory.Fee{Name: feeName}, x.text("fee_note"), FeeUnstated)
	}
	return r
}

// leastFee is the smallest amount that is taken for đồng.
const leastFee = 1000

var saysFree = lazy.Regexp(`^(?:khong|khong co|khong thu|mien|mien thu)(?: phi)?(?: le phi)?$`)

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
