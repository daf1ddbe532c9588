package mailroom

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
)

// MayPost tells whether an officer returns the results of any procedure. Nobody else records anything of the post.
func (s Service) MayPost(a directory.Account) bool {
	return slices.Contains(s.Roles(a), directory.DeskOfficer) && (slices.ContainsFunc(a.Grants, s.returnsResults) ||
		slices.ContainsFunc(a.Acting, func(d directory.Delegation) bool { return s.returnsResults(d.Grant) }))
}

func (s Service) returnsResults(g directory.Grant) bool {
	if g.Office != s.Code || g.Role != directory.DeskOfficer || !g.Valid.Contains(s.Today()) {
		return false
	}

	return len(g.Steps) == 0 || slices.ContainsFunc(g.Steps, func(step string) bool {
		code, id, single := strings.Cut(step, "/")
		if !single {
			return step == string(directory.StepReturn)
		}
		p, _ := s.Catalogue.Current(code, s.Today())
		return postWork(p)[0].Step == id
	})
}

// mayPostRow tells whether an officer returns the result of one dossier.
func (s Service) mayPostRow(a directory.Account, r store.Row) bool {
	p, _ := s.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	by := s.Rights.ActOn(a, postWork(p)...)
	return slices.Contains(by.Roles, directory.DeskOfficer) ||
		slices.ContainsFunc(by.Acting, func(d dossier.Acting) bool { return d.Role == directory.DeskOfficer })
}

func postWork(p directory.Procedure) []directory.Work {
	return account.WorksFor(action.Mailed, dossier.Plan{Procedure: p}, dossier.State{})
}
