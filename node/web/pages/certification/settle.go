package certification

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/result/certification"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The difference between what was paid and what the entries cost is settled where an entry is struck out, where it is
// made again, or later on a page of its own.

const settlePath = visitPath + "/settle/"

func balanceWords(l i18n.Lang, b certification.Balance) string {
	var all []string
	for _, r := range paymentpages.BalanceRows(l, b) {
		all = append(all, r.Label+" "+r.Value+".")
	}
	return strings.Join(all, " ")
}

// differenceSeen is the hidden field that says which difference a form has shown.
func differenceSeen(b certification.Balance) ui.Row {
	return ui.Row{Label: "difference", Value: fmt.Sprint(b.Difference())}
}

// settleFields ask how a difference is taken, and for the receipt where the node makes none.
func (p *pages) settleFields(
	l i18n.Lang, a directory.Account, b certification.Balance, in url.Values,
) (out []ui.Field) {
	if b.Difference() > 0 {
		usual := "1"
		if b.Bill.Left() > 0 { // the person has not paid so far, and may not be there
			usual = "0"
		}
		f := ui.Field{Name: "means", Label: l.T("fee.means"), Kind: ui.RadioField}
		for _, o := range []option{{"1", "fee.in_cash"}, {"2", "fee.transferred"}, {"0", "till.later"}} {
			chosen := o.value == cmp.Or(in.Get(f.Name), usual)
			f.Options = append(f.Options, ui.Option{Value: o.value, Label: l.T(o.label), Chosen: chosen})
		}
		out = append(out, f)
	}
	if b.Difference() > 0 || slices.ContainsFunc(b.Refunds(), func(r payment.Refund) bool { return r.Rest() > 0 }) {
		out = append(out, paymentpages.NextReceiptFields(l, p.till.Offer(a, directory.Procedure{}, tariff.Case{}), in)...)
	}
	return out
}

func typedSettlement(in url.Values) certification.Settlement {
	seen, _ := strconv.ParseInt(in.Get("difference"), 10, 64) // without it, only a difference of 0 is settled
	return certification.Settlement{
		Difference: seen,
		Means:      map[string]dossier.Means{"1": dossier.Cash, "2": dossier.Transfer}[in.Get("means")],
		Series:     input.Plain(in.Get("series")),
		Number:     input.Plain(in.Get("number")),
		Exemption:  site.Typed(in, "exemption"),
	}
}

// askDifference prices the entries that are made again. A difference is shown before it is settled.
func (s *screen) askDifference() {
	held, err := s.pages.books.CaseOf(s.earlier.Chain)
	s.Err = errors.Join(s.Err, err)
	if len(held.Replaceable()) == 0 {
		return
	}
	balance, err := s.pages.books.Quote(s.earlier.Chain, s.entries, s.typed("", "exemption"))
	s.Err = errors.Join(s.Err, err)
	s.balance = &balance
	s.Grew = s.Grew || typedSettlement(s.Values).Difference != balance.Difference()
	s.Hidden = append(s.Hidden, differenceSeen(balance))
	s.Add(s.pages.settleFields(s.Lang, s.actor, balance, s.Values)...)
	s.askExemption()
}

// enterEarlier enters the papers of a dossier that was accepted before.
func (s *screen) enterEarlier() error {
	ctx, once := s.Call.R.Context(), s.Call.Once(s.Values)
	if s.balance == nil {
		return s.pages.books.EnterFor(ctx, s.actor, s.earlier.Chain, s.entries, once)
	}
	return s.pages.books.EnterAgain(ctx, s.actor, s.earlier.Chain, s.entries, typedSettlement(s.Values), once)
}

// balanceWithout is the balance once an entry is struck out. It is zero for somebody who cannot refund.
func (p *pages) balanceWithout(a directory.Account, e certentry.Entry) (certification.Balance, error) {
	account, err := p.books.AccountOf(e.Chain)
	if err != nil || !p.certifiesAtCounter(a) {
		return certification.Balance{}, err
	}
	left := account.Booked - min(account.Booked, certentry.TallyOf(e).Fees)
	return certification.Balance{Bill: account.Bill, Due: min(account.Bill.Total(), left)}, nil
}

// offerRefund adds the refund to the form that strikes an entry out.
func (p *pages) offerRefund(
	l i18n.Lang, a directory.Account, b certification.Balance, in url.Values, out ui.Ask,
) ui.Ask {
	if b.Difference() >= 0 {
		return out
	}
	refunds := in.Get("then") == "refund"
	out.Hidden = append(out.Hidden, differenceSeen(b))
	out.Fields = append(out.Fields, ui.Field{
		Name: "then", Label: l.T("counter.fee"), Kind: ui.RadioField, Options: []ui.Option{
			{Value: "keep", Label: l.T("settle.keep"), Chosen: !refunds},
			{Value: "refund", Label: l.T("settle.refund"), Hint: " " + balanceWords(l, b), Chosen: refunds},
		},
	})
	out.Fields = append(out.Fields, p.settleFields(l, a, b, in)...)
	return out
}

// settleAsTyped carries out the fields of a settlement.
func (p *pages) settleAsTyped(
	c *site.Request, a directory.Account, chain digest.Digest, in url.Values,
) ([]ui.Problem, error) {
	err := p.books.Settle(c.R.Context(), a, chain, typedSettlement(in), c.Token(a, in))
	if r, ok := errors.AsType[*dossier.Rule](err); ok && r.Code == dossier.RuleReceipt && in.Has("number") {
		return site.RefusedAt(c, err, "number"), nil
	}
	return nil, err
}

// settle is the page of a difference that was left.
func (p *pages) settle(c *site.Request, a directory.Account) error {
	chain, err := digest.Parse(c.R.PathValue("chain"))
	if err != nil {
		return site.ErrNotFound
	}
	if !p.certifiesAtCounter(a) {
		return certification.ErrDenied
	}
	v, err := p.desk.Dossier(c.R.Context(), a, chain)
	if err != nil {
		return err
	}
	account, err := p.books.AccountOf(chain)
	if err != nil || !account.HasEntries {
		return cmp.Or[error](err, site.ErrNotFound)
	}
	form := func(in url.Values) ui.Ask {
		return ui.Ask{
			Heading: c.Lang.T("settle.title"), Text: v.Code + ", " + v.Applicant.Name,
			Warning: balanceWords(c.Lang, account.Balance), Help: c.Lang.T("settle.help"),
			Hidden: []ui.Row{differenceSeen(account.Balance)},
			Fields: p.settleFields(c.Lang, a, account.Balance, in), Button: c.Lang.T("settle.title"),
		}
	}
	return site.Submit(c, "/desk/dossiers/"+chain.String(), "", form, func(in url.Values) ([]ui.Problem, error) {
		return p.settleAsTyped(c, a, chain, in)
	})
}

// describeFee adds to the page of an entry why its fee differs from the rates, and what is left to be settled.
func (p *pages) describeFee(c *site.Request, a directory.Account, e certentry.Entry, out *ui.Docket) error {
	account, err := p.books.AccountOf(e.Chain)
	if why := account.Bill.Reason; why != "" && e.Fee == 0 {
		out.Rows = append(out.Rows, ui.Row{Label: c.Lang.T("fee.relief"), Value: why})
	}
	if account.Mismatch != "" {
		out.Warnings = append(out.Warnings, account.Words(c.Lang))
	}
	if p.maySettle(a, account) {
		out.Buttons = append(out.Buttons, ui.Link{URL: settleURL(c, e.Chain), Label: c.Lang.T("settle.title")})
	}
	for _, paid := range account.Bill.Payments {
		if e.Struck != nil && paid.Back == 0 && paid.At >= e.Struck.At && !strings.Contains(e.Receipt, paid.Receipt()) {
			replacement := ui.Link{URL: paymentpages.ReceiptURL(c, paid), Label: paymentpages.PrintLabel(c.Lang, paid)}
			out.Buttons = append(out.Buttons, replacement)
		}
	}
	return err
}

func (p *pages) maySettle(a directory.Account, x certification.Account) bool {
	return x.Mismatch == certification.Unsettled && x.HasEntries && p.certifiesAtCounter(a)
}

func settleURL(c *site.Request, chain digest.Digest) string {
	return c.Base() + settlePath + chain.String()
}
