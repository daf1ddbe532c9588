package query

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store/ledger"
)

// allowAmending judges the acts on a chain's results by the steps that gave them, not by the step at hand.
func (dk *Desk) allowAmending(v *Dossier, a directory.Account, s dossier.State, pl dossier.Plan) {
	dk.allowUndoing(v, a, s, pl)
	given := slices.DeleteFunc(slices.Clone(s.Issues), func(is dossier.Issue) bool { return is.Undone })
	if v.Given = SafeNames(overview.Results(given)); len(v.Given) == 0 {
		return
	}
	v.Allowed = slices.DeleteFunc(v.Allowed, func(x dossier.Action) bool { return x.Kind.Amends() })
	for _, x := range dossier.Allowed(s, pl, dk.actFor(a, action.Recalled, s, pl)) {
		if x.Kind.Amends() {
			x.Why = cmp.Or(x.Why, dk.FeeClosed(x.Kind, s))
			v.Allowed = append(v.Allowed, x)
		}
	}
}

// allowEnding judges stopping on the office's grounds, reopening and the entry in a register by the whole route, not
// by the step at hand.
func (dk *Desk) allowEnding(v *Dossier, a directory.Account, s dossier.State, pl dossier.Plan) {
	v.Repeatable = pl.Repeatable(s)
	for _, x := range dossier.Allowed(s, pl, dk.actFor(a, action.Reopened, s, pl)) {
		i := slices.IndexFunc(v.Allowed, func(y dossier.Action) bool { return y.Kind == x.Kind })
		if i >= 0 && x.Why == nil && (x.Kind == action.Reopened || x.Kind == action.Discontinued ||
			x.Kind == action.Registered) {
			v.Allowed[i].Why = dk.FeeClosed(x.Kind, s)
		}
	}
}

// forbidEmptyReturn says why a dossier whose results are all recalled is not returned.
func forbidEmptyReturn(v *Dossier, d ledger.Tree) {
	for i, x := range v.Allowed {
		if x.Kind == action.Returned && x.Why == nil && d.AllRecalled() {
			v.Allowed[i].Why = dossier.NothingToReturn()
		}
	}
}

// allowRectifying judges a correction by the whole route: whoever has a step of it may have seen the mistake.
func (dk *Desk) allowRectifying(v *Dossier, a directory.Account, s dossier.State, p directory.Procedure) {
	actor := dk.actFor(a, action.Rectified, s, dossier.Plan{Procedure: p})
	why := cmp.Or(dk.FeeClosed(action.Rectified, s), dossier.MayRectify(s, actor))
	for i, x := range v.Allowed {
		if x.Kind == action.Rectified {
			v.Allowed[i].Why = why
		}
	}
}
