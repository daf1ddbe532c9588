package account

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Accepting is the work before a route begins.
func Accepting(p directory.Procedure) directory.Work {
	return directory.Work{Field: p.Field, Procedure: p.Code, Kind: directory.StepAccept}
}

func workOn(p directory.Procedure, st directory.Step) directory.Work {
	return directory.Work{Field: p.Field, Procedure: p.Code, Step: st.ID, Kind: st.Kind}
}

// asking is the work of having another office do a step: to check what it is asked, whatever it will do.
func asking(p directory.Procedure, st directory.Step) directory.Work {
	w := workOn(p, st)
	w.Kind = directory.StepCheck
	return w
}

// WorkAt is the work that a chain of this office has come to.
func WorkAt(pl dossier.Plan, s dossier.State) directory.Work {
	p := pl.Procedure
	i, left := pl.Next(s)
	switch {
	case s.Length == 0 || s.Status == dossier.StatusSubmitted:
		return Accepting(p)
	case !left: // only to be reported
		return directory.Work{Field: p.Field, Procedure: p.Code, Step: s.Last, Kind: directory.StepCheck}
	case pl.Places[i] != s.Office, pl.How(i).Outside != "":
		return asking(p, p.Route[i])
	}
	return workOn(p, p.Route[i])
}

// Receiving is the work of taking a request in hand: like accepting, or the first step that is asked for.
func Receiving(p directory.Procedure, first string) []directory.Work {
	out := []directory.Work{Accepting(p)}
	if i := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == first }); i >= 0 {
		out = append(out, workOn(p, p.Route[i]))
	}
	return out
}

// The desk says what a dossier costs, takes the money, and takes a payment back. It belongs to no step: whoever
// accepts dossiers of a procedure or returns their results does it, whatever the route has come to.

// feeWork is the work of the desk that goes with money.
func feeWork(p directory.Procedure) []directory.Work {
	last := p.Route[max(0, len(p.Route)-1):]
	out := []directory.Work{Accepting(p)}
	for _, st := range last {
		out = append(out, workOn(p, st))
	}
	return out
}

// returning is the work of the last step, which returns the result.
func returning(p directory.Procedure) directory.Work {
	if len(p.Route) == 0 { // the catalogue lacks the procedure
		return workOn(p, directory.Step{Kind: directory.StepReturn})
	}
	return workOn(p, p.Route[len(p.Route)-1])
}

// WorksFor is the work that an act on a chain is part of.
func WorksFor(k action.Kind, pl dossier.Plan, s dossier.State) []directory.Work {
	if k.Corrects() || k.OfMessages() || k == action.MemoIssued {
		return routeWork(pl.Procedure)
	}
	if k.OfPapers() || k == action.SlipRenewed || k == action.EndedInError {
		return append(feeWork(pl.Procedure), WorkAt(pl, s))
	}
	if k == action.Reopened || k == action.Discontinued || k == action.Registered || k == action.HandSigned {
		return routeWork(pl.Procedure)
	}
	if k.OfLiaison() { // who checks may ask others about a decision too
		checking := WorkAt(pl, s)
		checking.Kind = directory.StepCheck
		return append(feeWork(pl.Procedure), WorkAt(pl, s), checking)
	}
	if k.OfFee() || k == action.DeliveryChosen || k == action.PaperArrived {
		return feeWork(pl.Procedure)
	}
	if k.OfPost() {
		return []directory.Work{returning(pl.Procedure)}
	}
	for _, st := range pl.Procedure.Route {
		if k.Undoes() && st.ID == dossier.LastUndoable(s).Step {
			return []directory.Work{workOn(pl.Procedure, st)}
		}
	}
	if k.Amends() && len(s.Issues) > 0 {
		return resultWork(pl.Procedure, s)
	}
	return []directory.Work{WorkAt(pl, s)}
}

// routeWork is the work of all steps: a signatory of any of them answers for the dossier as a whole.
func routeWork(p directory.Procedure) []directory.Work {
	out := []directory.Work{Accepting(p)}
	for _, st := range p.Route {
		out = append(out, workOn(p, st))
	}
	return out
}

// resultWork is the work of the last step that gave a result: who may decide there may correct and recall.
func resultWork(p directory.Procedure, s dossier.State) (out []directory.Work) {
	for _, st := range p.Route {
		if slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return is.Step == st.ID }) {
			out = []directory.Work{workOn(p, st)}
		}
	}
	return out
}
