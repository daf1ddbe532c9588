package query

import (
	"strings"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store/ledger"
)

// stepMark is in the Requirement of a result on a sheet, and is followed by the step that gave it. A result meets no
// requirement, and older nodes refuse a further key.
const stepMark = "step:"

// resultsOf lists the results for a sheet. Where the route has several decisions, each names its own.
func resultsOf(d ledger.Tree) (out []overview.File) {
	several := decidesSeveral(d.Plan.Procedure)
	for _, issue := range d.MarkPrints(d.Issues()) {
		for _, f := range overview.Results([]dossier.Issue{issue}) {
			if several && (f.Requirement == "" || f.OfSheet()) {
				f.Requirement += stepMark + issue.Step
			}
			out = append(out, f)
		}
	}
	return out
}

// putSteps reads what resultsOf has written.
func putSteps(results []overview.File) {
	for i, f := range results {
		if paper, step, marked := strings.Cut(f.Requirement, stepMark); marked {
			results[i].Step = step
			results[i].Requirement = paper
		}
	}
}

func decidesSeveral(p directory.Procedure) bool {
	decisions := 0
	for _, s := range p.Route {
		if s.Kind == directory.StepDecide {
			decisions++
		}
	}
	return decisions > 1
}

// ResultName is what the catalogue calls one of the results. It is zero for what may be a rejection, and where it is
// not known which of several decisions has given the file.
func (v Dossier) ResultName(f overview.File) directory.Text {
	if v.mayReject(f) {
		return directory.Text{}
	}
	if !decidesSeveral(v.Procedure) {
		return v.Procedure.Result
	}
	for _, p := range v.Parts {
		if p.Part.Step == f.Step {
			return p.Part.Name
		}
	}
	return overview.StepName(v.Procedure, f.Step)
}

// mayReject tells whether a file's decision is a rejection. For a file that does not hold, an earlier one counts too.
func (v Dossier) mayReject(f overview.File) bool {
	var ever, last bool
	for _, e := range v.History {
		ofFile := f.Step == "" || e.StepID == f.Step
		if ofFile && (e.Outcome == dossier.Approved || e.Outcome == dossier.Rejected) {
			last = e.Outcome == dossier.Rejected
			ever = ever || last
		}
	}
	return last || ever && !f.Amended.IsZero()
}
