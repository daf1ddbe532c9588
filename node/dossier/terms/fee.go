package terms

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
)

// FeesOf returns the Fees of [Of], for a caller that needs nothing else.
func FeesOf(d Definition, s Situation) tariff.Proposal {
	if d.Procedure.Free() {
		return tariff.Proposal{}
	}

	selected, _ := d.selectCase(s, d.read(s))
	return d.price(s, selected).Fees
}

// OfDossier returns the Procedure, Case, Fees and Pricing of an accepted dossier. It reads no table but the plan's.
func OfDossier(plan dossier.Plan, root dossier.State) Terms {
	d := Definition{Procedure: plan.Procedure, Tariffs: plan.Tariffs}
	return d.price(Filed(root.Submission), root.Case)
}

// Rates returns the fees and reliefs of a procedure in all its cases, for one day and channel.
func Rates(book tariff.Book, p directory.Procedure, on directory.Date, channel tariff.Channel) tariff.Proposal {
	return Definition{Procedure: p, Tariffs: book}.FeesFor(tariff.Case{On: on, Channel: channel})
}

// price returns terms that have only the procedure, the case and its fees.
func (d Definition) price(s Situation, selected *dossier.Case) Terms {
	pricing := selected.Fees(tariff.Case{On: cmp.Or(s.FeeDay, s.Day), Channel: s.Channel.Tariff()})
	if len(s.Answers) > 0 {
		pricing = pricing.WithAnswers(s.Answers)
	}
	return Terms{Procedure: d.Procedure, Case: selected, Fees: d.FeesFor(pricing), Pricing: pricing, tariffs: d.Tariffs}
}

// FeesFor prices the procedure. Take the pricing from some terms, which have applied the case.
func (d Definition) FeesFor(pricing tariff.Case) tariff.Proposal {
	return d.Tariffs.Propose(d.Procedure, pricing)
}

// FeesFor returns the fees for a changed copy of Pricing, such as one with counted copies or a granted relief.
func (t Terms) FeesFor(pricing tariff.Case) tariff.Proposal {
	return Definition{Procedure: t.Procedure, Tariffs: t.tariffs}.FeesFor(pricing)
}

// AtAnotherOffice returns the terms without the rates that this office has entered for itself.
func (t Terms) AtAnotherOffice() Terms {
	t.tariffs.Own = nil
	t.Fees = t.FeesFor(t.Pricing)
	return t
}

// FeesKnown tells whether some fees come to one amount without an officer. That amount may be 0. A dossier counts as
// one case, but nobody guesses its copies or pages.
func FeesKnown(fees tariff.Proposal) bool {
	return !slices.ContainsFunc(fees.Grant(fees.Earned).Lines, func(l tariff.Line) bool {
		lacksCopies := l.Rate.Per == tariff.PerCopy && l.Count == 0 && l.Amount > 0
		return l.Open || l.LacksPages() || lacksCopies
	})
}

// Free tells that the case has no fee.
func (t Terms) Free() bool { return len(t.Fees.Lines) == 0 }
