package warnings

import (
	"motcua/node/dossier/terms"
	"motcua/node/dossier/warning"
)

// Unnamed warns that a dossier on paper does not say whom it is about. Its fact is the name of the role.
const Unnamed warning.Kind = "unnamed"

// unnamed finds the persons concerned whom nobody has typed from a paper form, until the dossier is decided. Nobody
// types the form of a migrated dossier. A certification names its persons in its entry.
func (c checks) unnamed(s warning.Subject) (found warning.List, _ error) {
	filed := s.Root.Submission
	p, _ := c.Catalogue.Procedure(s.Root.Procedure, s.Root.ProcVersion)
	onPaper := filed.Intake != nil && filed.Earlier == nil
	certifies := p.Field == certificationField
	if !onPaper || certifies || s.Root.Outcome != 0 {
		return nil, nil
	}

	for _, role := range c.Routes.Terms(p, terms.Recorded(*s.Root)).Unnamed(filed) {
		found = append(found, warning.New(Unnamed, role.Name().VI))
	}
	return found, nil
}

const certificationField = "authentication"
