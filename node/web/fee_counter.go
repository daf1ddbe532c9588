package web

import (
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/tariff"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/till"
)

// The fee on the counter's page. Every name of a field begins with a prefix that the page chooses.

// cashIfTyped is the way of payment for a fee that an officer must give: cash if an amount is typed, else later.
const cashIfTyped = "typed"

// counterFeeFields ask for a till.Choice. Left as they are, they take a typed amount in cash, and so the proposed fee
// where its receipt is known. There are none for a free procedure.
func counterFeeFields(c *call, o till.Offer, in url.Values, prefix string) (out []page.Field) {
	if len(o.Lines) == 0 {
		return nil
	}
	field := func(name, label, initial string, kind page.FieldKind) page.Field {
		if in.Has(prefix + name) {
			initial = in.Get(prefix + name)
		}
		return page.Field{Name: prefix + name, Label: label, Kind: kind, Value: initial, Width: "m", Auto: "off"}
	}
	labels := map[string]string{"copies": "till.copies", "pages": "till.pages", "cases": "till.cases"}
	for _, name := range countsToAsk(o) {
		out = append(out, field("fee-"+name, c.l.T(labels[name]), "", page.NumberField))
	}
	for _, l := range o.Lines {
		f := field("fee-"+strconv.Itoa(l.Place), c.in(l.Fee.Name), "", page.NumberField)
		if f.Hint = rateWords(c, l); !l.Open {
			f.Hint = c.l.T("till.by_rate", f.Hint)
		} else if l.Fee.ByRule {
			f.Hint = strings.TrimPrefix(strings.TrimSuffix(f.Hint, ".")+". "+c.l.T("own_rate.once"), ". ")
		}
		out = append(out, f)
	}
	out = append(out, reliefFields(c, o.Reliefs, prefix+"relief", in)...)
	means := field("means", c.l.T("fee.means"), "0", page.RadioField)
	cash, unchosen := [2]string{"1", "fee.in_cash"}, !in.Has(means.Name) || means.Value == cashIfTyped
	switch {
	case unchosen && o.Open():
		cash, means.Value = [2]string{cashIfTyped, "own_rate.if_typed"}, cashIfTyped
	case unchosen && (o.Electronic || o.Number != ""):
		means.Value = "1"
	case unchosen:
		means.Value = "0"
	}
	for _, x := range [][2]string{cash, {"2", "fee.transferred"}, {"0", "till.later"}} {
		means.Options = append(means.Options, page.Option{Value: x[0], Label: c.l.T(x[1]), Chosen: x[0] == means.Value})
	}
	if out = append(out, means); !o.Electronic {
		out = append(out, field("series", c.l.T("fee.series"), o.Series, page.TextField),
			field("number", c.l.T("fee.number"), o.Number, page.NumberField))
	}
	reason := field("fee-reason", c.l.T("fee.relief"), "", page.TextField)
	reason.Width, reason.Max, reason.Optional = "", 1000, true
	return append(out, reason)
}

// countsToAsk names the counts that a fee depends on and the procedure's form does not ask for.
func countsToAsk(o till.Offer) (out []string) {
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

// reliefFields offer the exemptions, if there are any.
func reliefFields(c *call, all []tariff.Relief, name string, in url.Values) []page.Field {
	if len(all) == 0 {
		return nil
	}
	f := page.Field{
		Name: name, Label: c.l.T("till.relief"), Hint: c.l.T("till.relief_hint"), Kind: page.SelectField,
		Optional: true,
	}
	for _, r := range all {
		f.Options = append(f.Options, page.Option{Value: r.ID, Label: reliefName(c, r), Chosen: in.Get(name) == r.ID})
	}
	return []page.Field{f}
}

func reliefName(c *call, r tariff.Relief) string {
	if r.Percent < 100 {
		return c.l.T("till.reduced", r.Percent, c.in(r.Name))
	}
	return c.l.T("till.exempt", c.in(r.Name))
}

// rateWords says the rate of a fee, with its note or its legal basis.
func rateWords(c *call, l tariff.Line) string {
	switch note := c.in(l.Fee.Note); {
	case l.Listed:
		return strings.TrimSpace(c.l.Money(l.Rate.Amount)+" "+unitWords(c.l, l.Rate)) + " (" + l.Rate.Basis + ")"
	case l.Fee.ByRule:
		return note
	case note != "":
		return c.l.Money(l.Fee.Amount) + " (" + note + ")"
	}
	return c.l.Money(l.Fee.Amount)
}

// unitWords says what a rate is counted by, "" for one that is not counted.
func unitWords(l text.Lang, r tariff.Rate) (out string) {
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

// feeSum is what a proposal comes to.
func feeSum(l text.Lang, p tariff.Proposal) string {
	if p.Open() {
		return l.T("till.open")
	}
	return l.Money(p.Total())
}

// typedFeeChoice reads the fields of counterFeeFields.
func typedFeeChoice(l text.Lang, p directory.Procedure, in url.Values, prefix string) (till.Choice, []page.Problem) {
	var faults []page.Problem
	count := func(name string) uint64 {
		n, ok := input.Whole(in.Get(prefix + name))
		if ok && n > 0 && n <= tariff.MaxCount {
			return uint64(n)
		}
		if typed(in, prefix+name) != "" {
			faults = append(faults, page.Problem{Field: prefix + name, Text: l.T("till.count")})
		}
		return 0
	}
	ch := till.Choice{
		Copies: count("fee-copies"), Pages: count("fee-pages"), Cases: count("fee-cases"), Amounts: map[int]uint64{},
		Relief: typed(in, prefix+"relief"), Reason: typed(in, prefix+"fee-reason"),
		Series: input.Plain(in.Get(prefix + "series")), Number: input.Plain(in.Get(prefix + "number")),
	}
	for i := range p.Fees {
		name := prefix + "fee-" + strconv.Itoa(i)
		if n, ok := typedMoney(in, name); ok {
			ch.Amounts[i] = n
		} else if typed(in, name) != "" {
			faults = append(faults, page.Problem{Field: name, Text: l.T("fault.money")})
		}
	}
	switch in.Get(prefix + "means") {
	case "", "0":
	case "1":
		ch.Means = dossier.Cash
	case cashIfTyped:
		if len(ch.Amounts) > 0 {
			ch.Means = dossier.Cash
		}
	case "2":
		ch.Means = dossier.Transfer
	default:
		faults = append(faults, page.Problem{Field: prefix + "means", Text: l.T("till.choose")})
	}
	return ch, faults
}

// receiptURL is where the desk prints the money receipt of a payment. Add "&paper=80" for a roll.
func receiptURL(c *call, p dossier.Payment) string {
	return c.base() + "/desk/receipts/" + p.ID.String() + "/pdf?number=" + p.Number
}
