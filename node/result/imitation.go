package result

import (
	"motcua/node/dossier"
	"motcua/node/dossier/label"
)

// RuleImitation refuses to lay out a paper that only a ministry's register issues.
const RuleImitation dossier.RuleCode = "imitation"

// Imitation is that rule, in the words of a key of package i18n that names the register.
func Imitation(key, register string) *dossier.Rule {
	return label.Refusal(RuleImitation, key, register)
}

// refuseImitation refuses a typed text under the title of a register's paper.
func (is *Issuer) refuseImitation(d Draft) error {
	if system, taken := is.Routes.ResultKinds(is.Today()).Issuer(d.Title); taken && len(d.PDF) == 0 {
		return Imitation("origin.title_taken", system.Name.VI)
	}
	return nil
}
