package web

import (
	"context"
	"net/url"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/tariff"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/till"
	"motcua/node/view"
)

// feeActs are the acts that set, take and take back a fee.
type feeActs struct {
	acts *office.Acts
	desk *view.Desk
	till *till.Till
}

// feeInput is what their fields have read.
type feeInput struct {
	charges  []dossier.Charge
	paid     till.Tender
	settling till.Choice
	payment  digest.Digest
}

func (h *feeActs) pay(ctx context.Context, x *actCall, token string) error {
	return h.acts.PayAs(ctx, x.actor, x.shown.Chain, inputOf[feeInput](x).paid, token)
}

func (h *feeActs) refund(ctx context.Context, x *actCall, token string) error {
	return h.acts.Refund(ctx, x.actor, x.shown.Chain, inputOf[feeInput](x).payment, x.got.reason, token)
}

// chargeFields ask what is to be paid of each fee that the catalogue has.
func chargeFields(x *actCall) (out []page.Field) {
	c, v, in := x.call, x.shown, x.typed
	if len(in) == 0 && v.Bill != nil {
		in = beforeRelief(c.l, v)
	}
	for i, f := range v.Procedure.Fees {
		q := page.Field{
			Name: "fee-" + strconv.Itoa(i), Label: c.in(f.Name), Hint: c.in(f.Note), Kind: page.NumberField, Width: "m",
		}
		if !f.ByRule {
			q.Hint = strings.TrimSpace(c.l.T("fee.item_hint", c.l.Money(f.Amount)) + " " + q.Hint)
		}
		n, _ := v.Fees.Line(i)
		if n.Listed {
			q.Hint = c.l.T("fee.item_hint", rateWords(c, n))
		}
		if n.Count > 0 {
			q.Hint = strings.TrimSuffix(q.Hint, ".") + ". " + quoteWords(c.l, n)
		}
		q.Value, q.Focus = in.Get(q.Name), i == 0 && len(x.typed) == 0
		if len(in) == 0 {
			q.Value = proposed(c.l, v, i)
		}
		out = append(out, q)
	}
	relief := page.Field{
		Name: "reason", Label: c.l.T("fee.relief"), Hint: c.l.T("fee.relief_hint"), Kind: page.TextField, Max: 1000,
		Optional: true,
	}
	relief.Value = in.Get("reason")
	if len(in) == 0 && v.Bill != nil {
		relief.Value = v.Bill.Reason
	}
	for _, l := range v.Fees.Lines {
		if len(in) == 0 && relief.Value == "" && l.Listed && l.Full == 0 {
			relief.Value = till.ZeroRateWords(l.Rate)
		}
	}
	return append(append(out, reliefFields(c, v.Fees.Reliefs, "relief", in)...), relief)
}

func readCharges(x *actCall) (faults []page.Problem) {
	inputOf[feeInput](x).charges, faults = typedCharges(x.l, x.shown, x.typed)
	return faults
}

// beforeRelief fills in the form as it was when a relief was granted, so that it is not taken off twice. It is nil
// for a bill without one.
func beforeRelief(l text.Lang, v view.Dossier) url.Values {
	ch, ok := till.ChoiceOf(v.Bill.Charged, v.Fees)
	if !ok {
		return nil
	}
	in := url.Values{"relief": {ch.Relief}, "reason": {ch.Reason}}
	for place, amount := range ch.Amounts {
		in.Set("fee-"+strconv.Itoa(place), l.Number(int64(amount)))
	}
	return in
}

// proposed is the amount of a fee before anything is typed: what was said before, else that of the catalogue.
func proposed(l text.Lang, v view.Dossier, i int) string {
	if v.Bill != nil && v.Bill.Said {
		for _, x := range v.Bill.Items {
			if int(x.Fee) == i {
				return l.Number(int64(x.Amount))
			}
		}
		return ""
	}
	if line, ok := v.Fees.Line(i); ok && !line.Open && !line.LacksPages() {
		return l.Number(int64(line.Amount))
	}
	return ""
}

// typedCharges reads what is to be paid.
func typedCharges(l text.Lang, v view.Dossier, in url.Values) (out []dossier.Charge, faults []page.Problem) {
	for i, f := range v.Procedure.Fees {
		name := "fee-" + strconv.Itoa(i)
		if typed(in, name) == "" {
			continue
		}
		n, ok := typedMoney(in, name)
		if !ok {
			faults = append(faults, page.Problem{Field: name, Text: l.T("fault.money")})
		} else if n > 0 {
			out = append(out, dossier.Charge{Name: f.Name.VI, Amount: n, Fee: uint16(i)})
		}
	}
	return out, faults
}

// charge says what is owed, less the relief that was chosen.
func (h *feeActs) charge(ctx context.Context, x *actCall, token string) error {
	owed := dossier.Charged{Items: inputOf[feeInput](x).charges, Reason: x.got.reason}
	if ch, _ := typedFeeChoice(x.l, x.shown.Procedure, x.typed, ""); ch.Relief != "" {
		var err error
		ch.Reason = x.got.reason
		if owed, _, err = ch.Charged(x.shown.Fees); err != nil {
			return err
		}
	}
	return h.acts.Charge(ctx, x.actor, x.shown.Chain, owed.Items, owed.Reason, token)
}

// afterCharge leads from the fee that was set straight to its payment.
func (h *feeActs) afterCharge(x *actCall) string {
	if v, err := h.desk.Dossier(x.r.Context(), x.actor, x.shown.Chain); err == nil && v.Bill != nil {
		if why, ok := allowed(v, act.Paid); ok && why == nil && v.Bill.Owed() > 0 {
			return actPath(v, act.Paid)
		}
	}
	return deskPath(x.shown)
}

// payFields ask for a payment: all that is left, unless somebody says otherwise.
func (h *feeActs) payFields(x *actCall) []page.Field {
	c, v, in := x.call, x.shown, x.typed
	offer := h.till.Offer(x.actor, v.Procedure, tariff.Case{})
	if offer.Electronic {
		return electronicPayFields(c.l, left(v), in)
	}
	if len(in) > 0 {
		return page.PayFields(c.l, in.Get("amount"), in.Get("means"), in.Get("series"), in.Get("number"))
	}
	series := offer.Series
	out := page.PayFields(c.l, c.l.Number(int64(left(v))), "", series, "")
	for i := range out { // what is left to be typed, as a rule
		out[i].Focus = out[i].Name == "number" && series != "" || out[i].Name == "series" && series == ""
	}
	return out
}

func readPaid(x *actCall) (faults []page.Problem) {
	inputOf[feeInput](x).paid, faults = typedTender(x.l, x.typed)
	return faults
}

func (h *feeActs) payLead(x *actCall, key string) string {
	if h.till.Offer(x.actor, x.shown.Procedure, tariff.Case{}).Electronic {
		key = "bl.pay_text"
	}
	return x.l.T(key, x.l.Money(left(x.shown)))
}

func left(v view.Dossier) uint64 {
	if v.Bill == nil {
		return 0
	}
	return v.Bill.Left()
}

// refundFields ask which payment is taken back.
func refundFields(x *actCall) []page.Field {
	l, v, in := x.l, x.shown, x.typed
	f := page.Field{Name: "payment", Label: l.T("fee.payment"), Kind: page.RadioField}
	var bill dossier.Bill // of a free procedure there is none
	if v.Bill != nil {
		bill = *v.Bill
	}
	for _, p := range bill.Payments {
		if p.Back == 0 {
			id := p.ID.String()
			label := l.Money(p.Amount) + ", " + meansName(l, p.Means) + ", " + l.T("fee.receipt", receipt(p.Paid))
			f.Options = append(f.Options, page.Option{Value: id, Label: label, Chosen: in.Get("payment") == id})
		}
	}
	return []page.Field{f}
}

func readPayment(x *actCall) []page.Problem {
	id, err := digest.Parse(x.typed.Get("payment"))
	inputOf[feeInput](x).payment = id
	return x.faultUnless(err == nil, "payment", "fault.payment")
}
