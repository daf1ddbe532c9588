package account

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
)

// DeskSteps limit the role of the desk to what the manual gives it: it receives and returns. Who has both also serves
// applicants in between, and finishes only the desk's own check.
func DeskSteps() []string {
	return []string{string(directory.StepAccept), string(directory.StepReturn)}
}

// addDeskDuty gives the role of the desk, but for others' checks, to whoever receives and returns such dossiers.
func addDeskDuty(rt *Rights, out *dossier.Act, a directory.Account, w directory.Work) {
	const desk = directory.DeskOfficer
	acting := func(x dossier.Acting) bool { return x.Role == desk }
	if slices.Contains(out.Roles, desk) || slices.ContainsFunc(out.Acting, acting) {
		return
	}

	p, _ := rt.Catalogue.Current(w.Procedure, rt.Today())
	own := slices.ContainsFunc(p.Route, func(st directory.Step) bool {
		return st.ID == w.Step && dossier.IsDeskCheck(st)
	})

	w.Step, w.Kind = "", directory.StepAccept
	by, ok := a.May(rt.Code, desk, w, rt.Today())
	switch {
	case !ok || !slices.Contains(by.Grant.Steps, string(directory.StepReturn)):
	case by.Delegation == nil:
		out.Roles, out.DeskAside = append(out.Roles, desk), !own
	case rt.trusted(by.Delegation):
		out.Acting = append(out.Acting, dossier.Acting{Role: desk, For: rt.principal(*by.Delegation)})
		out.DeskAside = !own
	}
}
