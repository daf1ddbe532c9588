package payment

import (
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The fee on the counter's page. Every name of a field begins with a prefix that the page chooses.

// CashIfTyped is the way of payment for a fee that an officer must give: cash if an amount is typed, else later.
const CashIfTyped = "typed"

// CounterFeeFields ask for a payment.Choice. Left as they are, they take a typed amount in cash, and so the proposed
// fee where its receipt is known. There are none for a free procedure.
func CounterFeeFields(c *site.Request, o payment.Offer, in url.Values, prefix string) (out []ui.Field) {
	if len(o.Lines) == 0 {
		return nil
	}
	field := fieldsOf(in, prefix)
	out = append(amountFields(c, o, field), proposedReliefs(c, o.Proposal, prefix+"relief", in)...)
	means := field("means", c.Lang.T("fee.means"), "0", ui.RadioField)
	cash, unchosen := [2]string{"1", "fee.in_cash"}, !in.Has(means.Name) || means.Value == CashIfTyped
	switch {
	case unchosen && o.Open():
		cash, means.Value = [2]string{CashIfTyped, "own_rate.if_typed"}, CashIfTyped
	case unchosen && (o.Electronic || o.Number != ""):
		means.Value = "1"
	case unchosen:
		means.Value = "0"
	}
	for _, x := range [][2]string{cash, {"2", "fee.transferred"}, {"0", "till.later"}} {
		means.Options = append(means.Options, ui.Option{Value: x[0], Label: c.Lang.T(x[1]), Chosen: x[0] == means.Value})
	}
	out = append(out, means)

	if AsksReceipt(o) {
		number := field("number", c.Lang.T("fee.number"), "", ui.NumberField)
		OfferNumber(c.Lang, o, &number)
		out = append(out, field("series", c.Lang.T("fee.series"), o.Series, ui.TextField), number)
	}

	return append(out, reasonField(c, field))
}

// acceptingFields ask for the [payment.Choice] of an acceptance: only for an exemption where the fee is known.
func acceptingFields(c *site.Request, t terms.Terms, in url.Values, prefix string) []ui.Field {
	reliefs := proposedReliefs(c, t.Fees, prefix+"relief", in)
	if terms.FeesKnown(t.Fees) {
		return reliefs
	}

	field := fieldsOf(in, prefix)
	amounts := amountFields(c, payment.Offer{Proposal: t.Fees, Procedure: t.Procedure}, field)
	return append(append(amounts, reliefs...), reasonField(c, field))
}

// newField makes a field with what was typed into it, or else its initial value.
type newField func(name, label, initial string, kind ui.FieldKind) ui.Field

func fieldsOf(in url.Values, prefix string) newField {
	return func(name, label, initial string, kind ui.FieldKind) ui.Field {
		if in.Has(prefix + name) {
			initial = in.Get(prefix + name)
		}
		return ui.Field{Name: prefix + name, Label: label, Kind: kind, Value: initial, Width: "m", Auto: "off"}
	}
}

// amountFields ask for the counts that the fees depend on, and for each fee's amount.
func amountFields(c *site.Request, o payment.Offer, field newField) (out []ui.Field) {
	labels := map[string]string{"copies": "till.copies", "pages": "till.pages", "cases": "till.cases"}
	for _, name := range countsToAsk(o) {
		out = append(out, field("fee-"+name, c.Lang.T(labels[name]), "", ui.NumberField))
	}

	for _, l := range o.Lines {
		f := field("fee-"+strconv.Itoa(l.Place), c.In(l.Fee.Name), "", ui.NumberField)
		if f.Hint = rateWords(c, l); !l.Open {
			f.Hint = c.Lang.T("till.by_rate", f.Hint)
		} else if l.Fee.ByRule {
			f.Hint = strings.TrimPrefix(strings.TrimSuffix(f.Hint, ".")+". "+c.Lang.T("own_rate.once"), ". ")
		}
		out = append(out, f)
	}
	return out
}

func reasonField(c *site.Request, field newField) ui.Field {
	reason := field("fee-reason", c.Lang.T("fee.relief"), "", ui.TextField)
	reason.Width, reason.Max, reason.Optional = "", 1000, true
	return reason
}

// AsksReceipt tells whether clerks type the numbers of receipts: from a paper pad, or from a provider's own program.
func AsksReceipt(o payment.Offer) bool { return !o.Electronic || o.Provider == receipt.Typed }

// OfferNumber offers the guessed number of a receipt beside its field, while that is empty. It is posted only if the
// officer takes it.
func OfferNumber(l i18n.Lang, o payment.Offer, number *ui.Field) {
	if o.Provider == receipt.Typed {
		number.Hint = l.T("bl.number_later")
	}
	if number.Value == "" && o.Number != "" {
		number.Options = []ui.Option{{Value: o.Number, Label: l.T("bl.number_next", o.Number)}}
	}
}

// countsToAsk names the counts that a fee depends on and the procedure's form does not ask for.
func countsToAsk(o payment.Offer) (out []string) {
	var form struct{ Properties map[string]json.RawMessage }
	_ = json.Unmarshal(o.Procedure.Form, &form) // without a form all counts are asked for
	needs := map[tariff.Unit][]string{
		tariff.PerCopy: {"copies"}, tariff.PerPage: {"pages", "copies"}, tariff.PerCase: {"cases"},
	}
	for _, l := range o.Lines {
		for _, name := range needs[l.Rate.Per] {
			if (name == "cases" || form.Properties[name] == nil) && !slices.Contains(out, name) {
				out = append(out, name)
			}
		}
	}
	return out
}

// ReliefFields offer the exemptions, if there are any.
func ReliefFields(c *site.Request, all []tariff.Relief, name string, in url.Values) []ui.Field {
	if len(all) == 0 {
		return nil
	}
	f := ui.Field{
		Name: name, Label: c.Lang.T("till.relief"), Hint: c.Lang.T("till.relief_hint"), Kind: ui.SelectField,
		Optional: true,
	}
	for _, r := range all {
		f.Options = append(f.Options, ui.Option{Value: r.ID, Label: reliefName(c, r), Chosen: in.Get(name) == r.ID})
	}
	return []ui.Field{f}
}

// proposedReliefs are [ReliefFields] that name the exemption which the form's answers give.
func proposedReliefs(c *site.Request, p tariff.Proposal, name string, in url.Values) []ui.Field {
	fields := ReliefFields(c, p.Reliefs, name, in)
	if p.Earned != "" {
		fields[0].Hint = c.Lang.T("till.earned", reliefName(c, p.Grant(p.Earned).Relief))
	}
	return fields
}

func reliefName(c *site.Request, r tariff.Relief) string {
	if r.Percent < 100 {
		return c.Lang.T("till.reduced", r.Percent, c.In(r.Name))
	}
	return c.Lang.T("till.exempt", c.In(r.Name))
}

// rateWords says the rate of a fee, with its note or its legal basis.
func rateWords(c *site.Request, l tariff.Line) string {
	switch note := c.In(l.Fee.Note); {
	case l.Listed:
		return strings.TrimSpace(c.Lang.Money(l.Rate.Amount)+" "+unitWords(c.Lang, l.Rate)) + " (" + l.Rate.Basis + ")"
	case l.Fee.ByRule:
		return note
	case note != "":
		return c.Lang.Money(l.Fee.Amount) + " (" + note + ")"
	}
	return c.Lang.Money(l.Fee.Amount)
}

// unitWords says what a rate is counted by, "" for one that is not counted.
func unitWords(l i18n.Lang, r tariff.Rate) (out string) {
	switch r.Per {
	case tariff.PerCopy:
		out = l.T("fee.each_copy")
	case tariff.PerCase:
		out = l.T("till.each_case")
	case tariff.PerPage:
		out = l.T("fee.each_page")
	}
	if r.FromPage > 0 {
		out += "; " + l.T("till.from_page", r.FromPage, l.Money(r.Later))
	}
	if r.Most > 0 {
		out += "; " + l.T("till.most", l.Money(r.Most))
	}
	return out
}

// FeeSum is what a proposal comes to.
func FeeSum(l i18n.Lang, p tariff.Proposal) string {
	if p.Open() {
		return l.T("till.open")
	}
	return l.Money(p.Total())
}

// TypedFeeChoice reads the fields of [CounterFeeFields].
func TypedFeeChoice(l i18n.Lang, p directory.Procedure, in url.Values, prefix string) (payment.Choice, []ui.Problem) {
	var faults []ui.Problem
	count := func(name string) uint64 {
		n, ok := input.Whole(in.Get(prefix + name))
		if ok && n > 0 && n <= tariff.MaxCount {
			return uint64(n)
		}
		if site.Typed(in, prefix+name) != "" {
			faults = append(faults, ui.Problem{Field: prefix + name, Text: l.T("till.count")})
		}
		return 0
	}
	ch := payment.Choice{
		Copies: count("fee-copies"), Pages: count("fee-pages"), Cases: count("fee-cases"), Amounts: map[int]uint64{},
		Relief: site.Typed(in, prefix+"relief"), Reason: site.Typed(in, prefix+"fee-reason"),
		Series: input.Plain(in.Get(prefix + "series")), Number: input.Plain(in.Get(prefix + "number")),
	}
	for i := range p.Fees {
		name := prefix + "fee-" + strconv.Itoa(i)
		if n, ok := site.TypedMoney(in, name); ok {
			ch.Amounts[i] = n
		} else if site.Typed(in, name) != "" {
			faults = append(faults, ui.FaultAt(l, name, "fault.money")...)
		}
	}
	switch in.Get(prefix + "means") {
	case "", "0":
	case "1":
		ch.Means = dossier.Cash
	case CashIfTyped:
		if len(ch.Amounts) > 0 {
			ch.Means = dossier.Cash
		}
	case "2":
		ch.Means = dossier.Transfer
	default:
		faults = append(faults, ui.Problem{Field: prefix + "means", Text: l.T("till.choose")})
	}
	return ch, faults
}

// ReceiptURL is where the desk prints the money receipt of a payment. Add "&paper=80" for a roll.
func ReceiptURL(c *site.Request, p dossier.Payment) string {
	return c.Base() + "/desk/receipts/" + p.ID.String() + "/pdf?number=" + p.Number
}

// FeePrefix and FormPrefix begin the names of the fields of the fee and of the procedure's own form.
const FeePrefix, FormPrefix = "pay-", "form-"
