package query

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
)

// addLiaison adds what the desk sees of a chain's work with others. Its acts are judged by their own work: the desk
// hands out a part and takes in a letter whatever step is at hand.
func (dk *Desk) addLiaison(v *Dossier, a directory.Account, s dossier.State, pl dossier.Plan) {
	v.Duty, v.Wished, v.OutsideAct = dossier.OpenDuty(s), s.Wished, pl.OutsideAct(s)
	if first, _, ok := pl.DispatchSteps(s); ok {
		v.DispatchTo = dk.Ref(pl.Places[first], dk.Today())
		v.OutsideAct = 0
	}
	if days, err := dk.Days(); err == nil {
		if posted, ok := dossier.Posted(s, pl, dossier.Act{Working: days.Working}); ok {
			i, _ := pl.Next(s)
			v.Posted, v.Remarks = posted, dossier.RemarksOn(s, pl.Procedure.Route[i].ID)
		}
	}
	for i, x := range v.Allowed {
		if x.Kind.OfLiaison() && x.Why != nil && x.Why.Code == dossier.RuleRole {
			all := dossier.Allowed(s, pl, dk.actFor(a, x.Kind, s, pl))
			if slices.Contains(all, dossier.Action{Kind: x.Kind}) {
				v.Allowed[i].Why = nil
			}
		}
	}
	if i := slices.IndexFunc(v.Exchanges, func(x overview.Exchange) bool { return x.ID == s.Chain }); i >= 0 {
		x := &v.Exchanges[i] // the asker's copy here ends before this office's answer
		x.Opinion, x.Closed = s.Opinion, overview.Millis(s.EndedAt)
	}
}
