package people

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
)

// DeskSteps limit the role of the desk to what the manual gives it: it receives and returns. Who has both also serves
// applicants in between, and finishes no check.
func DeskSteps() []string {
	return []string{string(directory.StepAccept), string(directory.StepReturn)}
}

// addDeskDuty gives the role of the desk, but for checks, to whoever receives and returns the dossiers of some work.
func addDeskDuty(rt *Rights, out *dossier.Act, a directory.Account, w directory.Work) {
	const desk = directory.DeskOfficer
	acting := func(x dossier.Acting) bool { return x.Role == desk }
	if slices.Contains(out.Roles, desk) || slices.ContainsFunc(out.Acting, acting) {
		return
	}
	w.Step, w.Kind = "", directory.StepAccept
	by, ok := a.May(rt.Code, desk, w, rt.Today())
	switch {
	case !ok || !slices.Contains(by.Grant.Steps, string(directory.StepReturn)):
	case by.Delegation == nil:
		out.Roles, out.DeskAside = append(out.Roles, desk), true
	case rt.trusted(by.Delegation):
		out.Acting = append(out.Acting, dossier.Acting{Role: desk, For: rt.principal(*by.Delegation)})
		out.DeskAside = true
	}
}
