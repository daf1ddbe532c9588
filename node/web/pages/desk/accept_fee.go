package desk

import (
	"errors"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/entered"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// FeeForm is the fee's part of a form that accepts. The names of its fields begin with a prefix.
type FeeForm struct {
	Fields func(c *site.Request, t terms.Terms, typed url.Values, prefix string) []ui.Field
	Read   func(l i18n.Lang, p directory.Procedure, typed url.Values, prefix string) (payment.Choice, []ui.Problem)
}

// AcceptedFee says what an acceptance charges, or asks for that.
type AcceptedFee struct {
	Text   string
	Fields []ui.Field
}

// Part returns the optional fields, or the others.
func (f *AcceptedFee) Part(optional bool) []ui.Field {
	return slices.DeleteFunc(slices.Clone(f.Fields), func(x ui.Field) bool { return x.Optional != optional })
}

// feeShown names the hidden field of a form that has shown the fee.
const feeShown = "fee"

// ask returns nil for a dossier that costs nothing.
func (f FeeForm) ask(c *site.Request, t terms.Terms, typed url.Values) *AcceptedFee {
	if t.Free() {
		return nil
	}

	out := &AcceptedFee{Text: c.Lang.T("submission.fee_unknown"), Fields: f.Fields(c, t, typed, "")}
	if terms.FeesKnown(t.Fees) {
		out.Text = c.Lang.T("submission.fee", c.Lang.Money(t.Fees.Grant(t.Fees.Earned).Total()))
	}
	return out
}

// waitingTerms are those that a submission of this office would be accepted under. They are zero where it cannot be
// accepted: the acceptance then says why.
func waitingTerms(c *site.Request, l *ledger.Ledger, code string) terms.Terms {
	waiting, err := l.LoadUndecided("accept", code)
	if err != nil {
		return terms.Terms{}
	}
	filed, err := (&entered.Memory{Env: c.Routes.Env}).WithTerms(waiting.Submission)
	if err != nil {
		return terms.Terms{}
	}
	plan, err := c.Routes.PlanNow(filed)
	if err != nil {
		return terms.Terms{}
	}
	return c.Routes.Terms(plan.Procedure, terms.Filed(filed))
}

// feeFaults are the problems of a form whose fee a rule has refused.
func feeFaults(c *site.Request, err error) []ui.Problem {
	rule, ok := errors.AsType[*dossier.Rule](err)
	ofFee := []dossier.RuleCode{dossier.RuleRelief, dossier.RuleExcess, dossier.RuleUncharged, dossier.RuleFree}
	if !ok || !slices.Contains(ofFee, rule.Code) {
		return nil
	}
	return []ui.Problem{{Field: "fee-reason", Text: c.In(rule.Message)}}
}

// askFeeAgain shows a submission with what is wrong with its fee beside it.
func (h *intakePages) askFeeAgain(
	c *site.Request, a directory.Account, t terms.Terms, typed url.Values, faults []ui.Problem,
) error {
	v, err := h.desk.Submission(c.R.Context(), a, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	h.trails.enter(c, a, v.Chain)

	form := NewDo(c, v, c.Base()+submissionPath(v.Alias)+"/accept", faults, h.slots.Fee.Fields(c, t, typed, "")...)
	form.Heading, form.Button = c.Lang.T("fee.title"), c.Lang.T("act.accept_do")
	for _, name := range []string{feeShown, "revisions", "terms"} {
		if typed.Has(name) {
			form.Hidden = append(form.Hidden, ui.Row{Label: name, Value: typed.Get(name)})
		}
	}
	return h.ShowBeside(c, a, v, FormTab, form)
}

// feePrefix begins the names of one dossier's fields in the form that accepts many.
func feePrefix(r *store.Row) string { return r.Chain.String()[:16] + "-" }

// feeFields ask for the fees that are not known, of the submissions that were ticked.
func (h *manyPages) feeFields(c *site.Request, t ticked, typed url.Values) (all []ui.Field) {
	for _, r := range t.rows {
		demands := waitingTerms(c, h.acts.Ledger, ledger.LineCode(r))
		if terms.FeesKnown(demands.Fees) {
			continue
		}

		fields := h.slots.Fee.Fields(c, demands, typed, feePrefix(&r))
		fields[0].Section = r.Applicant + " · " + ledger.LineCode(r)
		all = append(all, fields...)
	}
	return all
}

// typedFees reads those fields, by chain.
func (h *manyPages) typedFees(
	c *site.Request, t ticked, typed url.Values,
) (fees map[digest.Digest]payment.Choice, all []ui.Problem) {
	fees = map[digest.Digest]payment.Choice{}
	for _, r := range t.rows {
		demands := waitingTerms(c, h.acts.Ledger, ledger.LineCode(r))
		fee, faults := h.slots.Fee.Read(c.Lang, demands.Procedure, typed, feePrefix(&r))
		fees[r.Chain] = fee
		all = append(all, faults...)
	}
	return fees, all
}
