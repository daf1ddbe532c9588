package query

import (
	"motcua/directory"
	"motcua/node/dossier"
)

// allowUndoing judges taking a step back by that step, not by the step at hand.
func (dk *Desk) allowUndoing(v *Dossier, a directory.Account, s dossier.State, pl dossier.Plan) {
	u := dossier.LastUndoable(s)
	if v.Undoable = u.Step; u.Step == "" {
		return
	}
	v.dropAction(u.By)
	for _, x := range dossier.Allowed(s, pl, dk.actFor(a, u.By, s, pl)) {
		if x.Kind == u.By {
			v.Allowed = append(v.Allowed, x)
		}
	}
}
