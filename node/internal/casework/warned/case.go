package warned

import (
	"motcua/directory/tariff"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/catalogue/terms"
)

// The kinds about the case, with their facts.
const (
	OtherCase      warning.Kind = "other_case"        // the code of the procedure
	FeeOfOtherCase warning.Kind = "fee_of_other_case" // its name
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
