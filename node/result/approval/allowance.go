package approval

import (
	"context"
	"strconv"

	"motcua/node/base/i18n"
	"motcua/node/casework/warnings"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
)

// offRate warns of an allowance whose amount is not by the rate.
const offRate warning.Kind = "off_rate"

// allowance is that of today: a rate may have changed since the dossier was accepted.
func (ds *Drafts) allowance(c *Case) resulttemplate.Allowance {
	return ds.Templates.documents().AllowanceFor(c.Plan.Procedure.Code)
}

// warnOfAllowance reads the draft, and without one the form. It is silent once the dossier is decided.
func (q *Queue) warnOfAllowance(_ context.Context, s warning.Subject) (warning.List, error) {
	if s.Dossier == nil || s.Root == nil || s.Plan == nil || s.Dossier.Ended() || s.Dossier.Outcome != 0 {
		return nil, nil
	}
	ds, c := q.Drafts, &Case{Held: heldOf(s)}
	if a := ds.allowance(c); a.Ages == nil && a.Rates == nil {
		return nil, nil
	}
	if err := ds.readProposal(c); err != nil {
		return nil, err
	}
	c.document, _ = ds.Templates.documents().For(c.Plan.Procedure.Code)
	return ds.allowanceWarnings(c, c.Proposal.Content), nil
}

func (ds *Drafts) allowanceWarnings(c *Case, in Content) (found warning.List) {
	if in.Outcome == dossier.Rejected {
		return nil
	}
	a, facts := ds.allowance(c), ds.facts(c)
	entries := c.document.Entries(facts, in.Typed.Values())
	if bornIn, years, young := a.TooYoung(entries, facts.Today); young {
		month := resulttemplate.FirstMonth(entries, facts.Today)
		found = append(found, warning.New(warnings.TooYoung, strconv.Itoa(bornIn), strconv.Itoa(years), month))
	}
	if amount, off := a.OffRate(entries, facts.Today); off {
		rate := facts.Rate
		lawful := i18n.VI.Money(rate.Amount)
		if rate.Most > 0 {
			lawful = i18n.VI.Money(rate.Least) + " – " + i18n.VI.Money(rate.Most)
		}
		found = append(found, warning.New(offRate, i18n.VI.Money(amount), lawful, rate.Basis))
	}
	return found
}
