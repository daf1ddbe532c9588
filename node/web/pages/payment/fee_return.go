package payment

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The fee on the pages that hand a result out. The names of its fields begin with FeePrefix, as at the counter.

const SettleAmount = FeePrefix + "amount"

// SettleFields take what is still owed. Where nobody has said what that is, they ask for it too. No way of payment
// is chosen in advance.
func (h *FeeActs) SettleFields(x *desk.ActRequest) []ui.Field {
	v := x.Dossier
	if why, _ := desk.Allowed(v, action.Charged); v.Bill == nil || v.Bill.Settled() || why != nil {
		return nil
	}
	offer := h.till.Offer(x.Actor, v.Procedure, tariff.Case{})
	if len(v.Fees.Lines) > 0 { // else the bill was made before the case was corrected, and only its payment is asked
		offer.Proposal = v.Fees
	}
	out := CounterFeeFields(x.Request, offer, x.Typed, FeePrefix)
	means := ui.Named(out, FeePrefix+"means")
	means.Options = []ui.Option{
		{Value: "1", Label: x.Lang.T("fee.in_cash")}, {Value: "2", Label: x.Lang.T("fee.transferred")},
		{Value: "0", Label: x.Lang.T("own_rate.not_now")},
	}
	ui.Choose(means.Options, x.Typed.Get(means.Name))
	if v.Bill.Said {
		means.Hint = x.Lang.T("fee.owing", x.Lang.Money(v.Bill.Left()))
		out = slices.DeleteFunc(out, func(f ui.Field) bool {
			return !slices.Contains([]string{"means", "series", "number"}, strings.TrimPrefix(f.Name, FeePrefix))
		})
		amount := PayFields(x.Lang, cmp.Or(x.Typed.Get(SettleAmount), x.Lang.Number(int64(v.Bill.Left()))), "", "", "")[0]
		amount.Name = SettleAmount
		out = slices.Insert(out, 0, amount)
	}
	out[0].Section = x.Lang.T("own_rate.pay_now")
	return out
}

func readSettling(x *desk.ActRequest) (faults []ui.Problem) {
	in := entered(x)
	in.settling, faults = TypedFeeChoice(x.Lang, x.Dossier.Procedure, x.Typed, FeePrefix)
	if in.settling.Means == 0 || !x.Typed.Has(SettleAmount) {
		return faults
	}
	amount, ok := site.TypedMoney(x.Typed, SettleAmount)
	in.paid.Amount = amount
	return append(faults, x.FaultUnless(ok && amount > 0, SettleAmount, "fault.money")...)
}

// Settled takes the fee before it does an act. The money is in the drawer even if the act is then refused, so it is
// a commit of its own, and the form comes back with the bill as it then stands.
func (h *FeeActs) Settled(handler desk.ActHandler) desk.ActHandler {
	do := handler.Do
	handler.Fault = settlingFault
	handler.Do = func(ctx context.Context, x *desk.ActRequest, token string) error {
		in, b := entered(x), x.Dossier.Bill
		if b == nil || b.Settled() || !saysFee(in.settling, *b) {
			return do(ctx, x, token)
		}
		if why, _ := desk.Allowed(x.Dossier, x.Entry.Kind); why != nil {
			return why
		}
		err := office.Batches{Acts: h.acts}.Settle(ctx, x.Actor, x.Dossier.Chain, in.settling, in.paid.Amount, token)
		if err != nil {
			return err
		}
		x.Typed.Del(SettleAmount) // a form that comes back must not take the money again
		x.Typed.Del(FeePrefix + "means")
		x.Typed.Del(FeePrefix + "number")
		if err := x.Load(); err != nil {
			return err
		}
		return do(ctx, x, token)
	}
	return handler
}

// saysFee tells whether an officer has taken money, or has said what is owed.
func saysFee(ch payment.Choice, b dossier.Bill) bool {
	return ch.Means != 0 || !b.Said && (len(ch.Amounts) > 0 || ch.Relief != "")
}

// settlingFault puts a rule about the fee beside its control of SettleFields.
func settlingFault(x *desk.ActRequest, err error) []ui.Problem {
	rule, ok := errors.AsType[*dossier.Rule](err)
	if !ok {
		return nil
	}
	name := map[dossier.RuleCode]string{
		dossier.RuleReceipt: "number", dossier.RuleUncharged: "means", dossier.RuleRelief: "fee-reason",
		dossier.RuleExcess: "fee-reason", dossier.RuleAmount: "amount",
	}[rule.Code]
	return site.FaultIf(name != "", FeePrefix+name, x.In(rule.Message))
}

func ReadMethod(x *desk.ActRequest) []ui.Problem {
	x.Input.Method = x.Typed.Get("method")
	return append(x.FaultUnless(x.Input.Method != "", "method", "fault.method"), readSettling(x)...)
}
