package web

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"motcua/directory/tariff"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/till"
)

// The fee on the pages that hand a result out. The names of its fields begin with feePrefix, as at the counter.

const settleAmount = feePrefix + "amount"

// settleFields take what is still owed. Where nobody has said what that is, they ask for it too. No way of payment
// is chosen in advance.
func settleFields(x *actCall) []page.Field {
	v := x.shown
	if why, _ := allowed(v, act.Charged); v.Bill == nil || v.Bill.Settled() || why != nil {
		return nil
	}
	offer := x.till.Offer(x.actor, v.Procedure, tariff.Case{})
	offer.Proposal = v.Fees
	out := counterFeeFields(x.call, offer, x.typed, feePrefix)
	means := page.Named(out, feePrefix+"means")
	means.Options = []page.Option{
		{Value: "1", Label: x.l.T("fee.in_cash")}, {Value: "2", Label: x.l.T("fee.transferred")},
		{Value: "0", Label: x.l.T("own_rate.not_now")},
	}
	for i, o := range means.Options {
		means.Options[i].Chosen = o.Value == x.typed.Get(means.Name)
	}
	if v.Bill.Said {
		means.Hint = x.l.T("fee.owing", x.l.Money(v.Bill.Left()))
		out = slices.DeleteFunc(out, func(f page.Field) bool {
			return !slices.Contains([]string{"means", "series", "number"}, strings.TrimPrefix(f.Name, feePrefix))
		})
		amount := page.PayFields(x.l, cmp.Or(x.typed.Get(settleAmount), x.l.Number(int64(v.Bill.Left()))), "", "", "")[0]
		amount.Name = settleAmount
		out = slices.Insert(out, 0, amount)
	}
	out[0].Section = x.l.T("own_rate.pay_now")
	return out
}

func readSettling(x *actCall) (faults []page.Problem) {
	x.got.settling, faults = typedFeeChoice(x.l, x.shown.Procedure, x.typed, feePrefix)
	if x.got.settling.Means == 0 || !x.typed.Has(settleAmount) {
		return faults
	}
	amount, ok := typedMoney(x.typed, settleAmount)
	x.got.paid.Amount = amount
	return append(faults, x.faultUnless(ok && amount > 0, settleAmount, "fault.money")...)
}

// settled takes the fee before it does an act. The money is in the drawer even if the act is then refused, so it is
// a commit of its own, and the form comes back with the bill as it then stands.
func settled(do func(context.Context, *actCall, string) error) func(context.Context, *actCall, string) error {
	return func(ctx context.Context, x *actCall, token string) error {
		ch, b := x.got.settling, x.shown.Bill
		if b == nil || b.Settled() || !saysFee(ch, *b) {
			return do(ctx, x, token)
		}
		if why, _ := allowed(x.shown, x.entry.Kind); why != nil {
			return why
		}
		err := office.Batches{Acts: x.acts}.Settle(ctx, x.actor, x.shown.Chain, ch, x.got.paid.Amount, token)
		if err != nil {
			return err
		}
		x.typed.Del(settleAmount) // a form that comes back must not take the money again
		x.typed.Del(feePrefix + "means")
		x.typed.Del(feePrefix + "number")
		if err := x.load(); err != nil {
			return err
		}
		return do(ctx, x, token)
	}
}

// saysFee tells whether an officer has taken money, or has said what is owed.
func saysFee(ch till.Choice, b dossier.Bill) bool {
	return ch.Means != 0 || !b.Said && (len(ch.Amounts) > 0 || ch.Relief != "")
}

// settlingControl is the control of settleFields beside which a rule is said, "" for none.
func settlingControl(x *actCall, code dossier.RuleCode) string {
	name := map[dossier.RuleCode]string{
		dossier.RuleReceipt: "number", dossier.RuleUncharged: "means", dossier.RuleRelief: "fee-reason",
		dossier.RuleExcess: "fee-reason", dossier.RuleAmount: "amount",
	}[code]
	if name == "" || x.entry.Kind != act.Returned && x.entry.Kind != act.PartReturned {
		return ""
	}
	return feePrefix + name
}
