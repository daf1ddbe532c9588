package counter

import (
	"slices"

	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/web/ui"
)

// warn returns the warnings of the visits. The form is stored only once it has shown them. Missing documents stand in
// the form's own list of documents, and have their own confirmation. A missing name is an empty field.
func (g *Form) warn(p directory.Procedure, visits ...counter.Visit) ui.Warnings {
	var all warning.List
	for _, v := range visits {
		found := warnings.OfSubmission(g.Call.R.Context(), g.reception.Ledger, g.actor, dossier.Submission{
			Procedure: p.Code, ProcVersion: p.Version, At: g.Call.Now().UnixMilli(),
			Applicant: v.Applicant, Answers: v.Answers, Intake: &v.Intake, Chosen: v.Chosen,
		})
		all = append(all, found.Except(all.IDs())...)
	}
	g.shown = &warnings.Shown{IDs: all.IDs(), Waives: g.Values.Get("waived") != ""}
	all = slices.DeleteFunc(all, func(w warning.Warning) bool {
		return w.Kind == warnings.MissingDocument || w.Kind == warnings.NoDocument || w.Kind == warnings.Unnamed
	})
	if g.Posts && !g.Again && len(all.Except(ui.WarningsShown(g.Values))) > 0 {
		g.Grew = true
	}
	return ui.WarningsOf(g.Lang, all)
}
