package web

import (
	"cmp"
	"context"
	"errors"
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
func (h *feeActs) settleFields(x *actCall) []page.Field {
	v := x.shown
	if why, _ := allowed(v, act.Charged); v.Bill == nil || v.Bill.Settled() || why != nil {
		return nil
	}
	offer := h.till.Offer(x.actor, v.Procedure, tariff.Case{})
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
	in := inputOf[feeInput](x)
	in.settling, faults = typedFeeChoice(x.l, x.shown.Procedure, x.typed, feePrefix)
	if in.settling.Means == 0 || !x.typed.Has(settleAmount) {
		return faults
	}
	amount, ok := typedMoney(x.typed, settleAmount)
	in.paid.Amount = amount
	return append(faults, x.faultUnless(ok && amount > 0, settleAmount, "fault.money")...)
}

// settled takes the fee before it does an act. The money is in the drawer even if the act is then refused, so it is
// a commit of its own, and the form comes back with the bill as it then stands.
func (h *feeActs) settled(handler actHandler) actHandler {
	do := handler.do
	handler.fault = settlingFault
	handler.do = func(ctx context.Context, x *actCall, token string) error {
		in, b := inputOf[feeInput](x), x.shown.Bill
		if b == nil || b.Settled() || !saysFee(in.settling, *b) {
			return do(ctx, x, token)
		}
		if why, _ := allowed(x.shown, x.entry.Kind); why != nil {
			return why
		}
		err := office.Batches{Acts: h.acts}.Settle(ctx, x.actor, x.shown.Chain, in.settling, in.paid.Amount, token)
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
	return handler
}

// saysFee tells whether an officer has taken money, or has said what is owed.
func saysFee(ch till.Choice, b dossier.Bill) bool {
	return ch.Means != 0 || !b.Said && (len(ch.Amounts) > 0 || ch.Relief != "")
}

// settlingFault puts a rule about the fee beside its control of settleFields.
func settlingFault(x *actCall, err error) []page.Problem {
	rule, ok := errors.AsType[*dossier.Rule](err)
	if !ok {
		return nil
	}
	name := map[dossier.RuleCode]string{
		dossier.RuleReceipt: "number", dossier.RuleUncharged: "means", dossier.RuleRelief: "fee-reason",
		dossier.RuleExcess: "fee-reason", dossier.RuleAmount: "amount",
	}[rule.Code]
	return faultIf(name != "", feePrefix+name, x.in(rule.Message))
}

func readMethod(x *actCall) []page.Problem {
	x.got.method = x.typed.Get("method")
	return append(x.faultUnless(x.got.method != "", "method", "fault.method"), readSettling(x)...)
}
