package warned

import (
	"fmt"
	"slices"

	"motcua/directory/tariff"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/catalogue/terms"
)

// The kinds about the case, with their facts.
const (
	OtherCase      warning.Kind = "other_case"        // the code of the procedure
	FeeOfOtherCase warning.Kind = "fee_of_other_case" // its name
	MissingFee     warning.Kind = "missing_fee"       // its name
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
	sameFees := kept.Pricing.Undecided != 0 || kept.Pricing.Spared == byForm.Pricing.Spared
	sameLimit := kept.Procedure.Limit == byForm.Procedure.Limit
	if sameFees && sameLimit && kept.SameOffices(byForm) {
		return nil, nil
	}
	return warning.List{warning.New(OtherCase, p.Code)}, nil
}

// feesOfOtherCases finds the charges that the case of a dossier rules out.
func feesOfOtherCases(s warning.Subject) (found warning.List, _ error) {
	if s.Dossier.IsChild { // an asked office hears nothing of later bills
		return nil, nil
	}

	pricing := s.Root.Case.Fees(tariff.Case{})
	for _, charge := range s.Root.Bill.Items {
		if pricing.Spares(int(charge.Fee)) {
			found = append(found, warning.New(FeeOfOtherCase, charge.Name))
		}
	}
	return found, nil
}

// missingFees finds the fees that a corrected case has added since the bill was set. An officer who sets it again has
// decided on them, also by leaving them out.
func missingFees(s warning.Subject) (found warning.List, _ error) {
	untilBill := untilOutdatedBill(s.Events)
	if untilBill == nil {
		return nil, nil
	}
	billed, err := dossier.Replay(untilBill)
	if err != nil {
		return nil, fmt.Errorf("case of the bill: %w", err)
	}

	offered := s.Plan.Propose(billed)
	decidedSince := billed.Case.Fees(tariff.Case{}).Undecided &^ s.Root.Case.Fees(tariff.Case{}).Undecided
	for _, line := range s.Plan.Propose(*s.Root).Lines {
		_, wasOffered := offered.Line(line.Place)
		added := !wasOffered || decidedSince>>line.Place&1 == 1
		charged := slices.ContainsFunc(s.Root.Bill.Items, func(c dossier.Charge) bool { return int(c.Fee) == line.Place })
		lacks := !charged && (line.Open || line.Amount > 0)
		if added && lacks {
			found = append(found, warning.New(MissingFee, line.Fee.Name.VI))
		}
	}
	return found, nil
}

// untilOutdatedBill returns a chain up to its last bill, if the case was corrected after that. Else it returns nil.
func untilOutdatedBill(chain []dossier.Signed) []dossier.Signed {
	corrected := false
	for i, e := range slices.Backward(chain) {
		switch e.Event.Kind {
		case act.CaseCorrected:
			corrected = true
		case act.Charged:
			if !corrected {
				return nil
			}
			return chain[:i+1]
		}
	}
	return nil
}
