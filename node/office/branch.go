package office

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier/terms/branch"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// isBranchFor tells whether an office is in charge of a procedure for the plots that it serves.
func (dr *Drafts) isBranchFor(p directory.Procedure, office directory.OfficeCode) bool {
	m := dr.Routes.Branches(dr.Today())
	return len(p.Route) > 0 && slices.ContainsFunc(m.Branches, func(b branch.Branch) bool {
		return m.Heir(b.Office) == office && m.Does(b, p, p.Route[0])
	})
}

// officeOfPlot returns the office to which a draft goes. For a branch without a node that is its department, which
// passes the dossier on.
func (dr *Drafts) officeOfPlot(c env.Citizen, d ledger.Draft) string {
	if d.Reply != nil || len(dr.Routes.Branches(dr.Today()).Branches) == 0 {
		return d.Office
	}

	demands := dr.termsOf(c, d)
	if demands.InCharge() == "" {
		return d.Office
	}

	for _, office := range []directory.OfficeCode{demands.InCharge(), demands.Procedure.Office} {
		if heir := string(dr.Routes.StandsFor(office)); dr.Routes.Receives(heir) {
			return heir
		}
	}
	return d.Office
}
