package warnings

import (
	"bytes"
	"context"
	"slices"

	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/warning"
	"motcua/node/payment"
)

// The kinds about the case, with their facts.
const (
	OtherCase      warning.Kind = "other_case"        // the code of the procedure
	FeeOfOtherCase warning.Kind = "fee_of_other_case" // its name
	MissingFee     warning.Kind = "missing_fee"       // its name
	FeeOutdated    warning.Kind = "fee_outdated"
)

// otherCase finds a form whose amended answers select another time limit or fee than the dossier has.
func (c checks) otherCase(s warning.Subject) (warning.List, error) {
	root := *s.Root
	amended := len(root.Corrections)+len(root.Supplements) > 0
	if !amended || root.Code == "" || root.DecidedAt != 0 || root.Submission.Earlier != nil {
		return nil, nil
	}

	p, _ := c.Catalogue.Procedure(root.Procedure, root.ProcVersion)
	kept := c.Routes.Terms(p, terms.Recorded(root))
	byForm := c.Routes.Terms(p, terms.Corrected(root, nil))
	sameLimit := kept.Procedure.Limit == byForm.Procedure.Limit
	if !hasOtherFees(kept, byForm) && sameLimit && kept.SameOffices(byForm) {
		return nil, nil
	}
	return warning.List{warning.New(OtherCase, p.Code)}, nil
}

// hasOtherFees tells whether the case that a form selects has other fees than the dossier's.
func hasOtherFees(kept, byForm terms.Terms) bool {
	return kept.Pricing.Undecided == 0 && kept.Pricing.Spared != byForm.Pricing.Spared
}

// feesOfOtherCases finds the charges that the case of a dossier rules out.
func feesOfOtherCases(s warning.Subject) (found warning.List, _ error) {
	if s.Dossier.IsChild { // an asked office hears nothing of later bills
		return nil, nil
	}

	for _, charge := range s.Root.Bill.Items {
		if s.Root.Case != nil && terms.OfDossier(*s.Plan, *s.Root).Pricing.Spares(int(charge.Fee)) {
			found = append(found, warning.New(FeeOfOtherCase, charge.Name))
		}
	}
	return found, nil
}

// outdatedBill finds a bill that has stayed although a correction has changed what the dossier costs, or whom a relief
// is for. An officer who sets it again has decided on that. It also looks at returned dossiers.
func (c checks) outdatedBill(_ context.Context, s warning.Subject) (warning.List, error) {
	billed, corrected, err := terms.BilledState(s.Events)
	if !corrected || s.Plan.Bill(*s.Root).Over {
		return nil, err
	}

	was, now := terms.OfDossier(*s.Plan, billed), terms.OfDossier(*s.Plan, *s.Root)
	fits := was.SameFees(now) && !isReliefOfAnother(billed, *s.Root, was.Fees)
	if fits && s.Root.Case != nil && !bytes.Equal(billed.Submission.Answers, s.Root.Submission.Answers) {
		fits = !hasOtherFees(now, c.Routes.Terms(s.Plan.Procedure, terms.Corrected(*s.Root, nil)))
	}
	if fits {
		return nil, nil
	}
	return append(missingFees(s.Root.Bill, was, now), warning.New(FeeOutdated)), nil
}

// isReliefOfAnother tells whether a relief was granted on the proof of a person whose number was corrected since.
func isReliefOfAnother(billed, root dossier.State, fees tariff.Proposal) bool {
	granted, _ := payment.ChoiceOf(billed.Bill.Charged, fees)
	onProof := granted.Relief != "" && granted.Relief != fees.Earned
	identity := billed.Submission.Applicant.Identity
	return onProof && identity != "" && identity != root.Submission.Applicant.Identity
}

// missingFees finds the fees that a corrected case has added, and a bill lacks.
func missingFees(bill dossier.Bill, was, now terms.Terms) (found warning.List) {
	decidedSince := was.Pricing.Undecided &^ now.Pricing.Undecided
	for _, line := range now.Fees.Lines {
		_, wasOffered := was.Fees.Line(line.Place)
		added := !wasOffered || decidedSince>>line.Place&1 == 1
		charged := slices.ContainsFunc(bill.Items, func(c dossier.Charge) bool { return int(c.Fee) == line.Place })
		lacks := !charged && (line.Open || line.Amount > 0)
		if added && lacks {
			found = append(found, warning.New(MissingFee, line.Fee.Name.VI))
		}
	}
	return found
}
