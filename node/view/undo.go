package view

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/people"
)

// allowUndoing judges taking a step back by that step, not by the step at hand.
func (dk *Desk) allowUndoing(v *Dossier, a directory.Account, s dossier.State, pl dossier.Plan) {
	u := dossier.LastUndoable(s)
	if v.Undoable = u.Step; u.Step == "" {
		return
	}
	v.Allowed = slices.DeleteFunc(v.Allowed, func(x dossier.Action) bool { return x.Kind == u.By })
	for _, x := range dossier.Allowed(s, pl, dk.Rights.ActOn(a, people.WorksFor(u.By, pl, s)...)) {
		if x.Kind == u.By {
			v.Allowed = append(v.Allowed, x)
		}
	}
}
