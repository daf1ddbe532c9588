package counter

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/web/pages/payment"
	"motcua/node/web/ui"
)

// officesInCharge lists those with a node, and then those that would get the dossier on paper. What is done while the
// person waits does not travel on paper.
func (f *visitForm) officesInCharge() []directory.Office {
	if _, only := f.Call.Routes.Heirs().InCharge(f.procedure); only != "" { // the plot selects among its branches
		return nil
	}

	onPaper := func(o directory.Office) bool { return !f.Call.Lookup.Enrolled(f.Call, o.Code) }
	withNode := slices.DeleteFunc(f.services.InCharge(f.Call, f.procedure), onPaper)
	if dossier.AtOnce(f.procedure) {
		return withNode
	}

	var others []directory.Office
	for _, o := range f.offices.Offices(f.Call.Date()) {
		if onPaper(o) && f.reception.Drafts.InCharge(f.procedure, o.Code) {
			others = append(others, o)
		}
	}
	normalize.Sort(others, func(o directory.Office) string { return o.NameOn(f.Call.Date()).VI })
	return slices.Concat(withNode, others)
}

// followPlot insists on the commune of the plot where that selects an office, and names the office in charge.
func followPlot(f *visitForm, d terms.Definition) {
	if !d.AsksPlot() {
		return
	}

	if f.visit.Chosen[terms.Plot] == "" {
		control := casePrefix + terms.Plot
		if f.plotInForm || f.needsWholeForm() && d.PlotField != "" {
			control = payment.FormPrefix + d.PlotField
		}
		f.Need(f.Values.Get("outcome") != "refuse", control, "counter.no_plot")
		return
	}

	if office := f.terms.InCharge(); office != "" {
		f.visit.InCharge = f.Call.Routes.StandsFor(office)
		f.Tell(i18n.Info, "counter.branch", f.Call.Lookup.OfficeName(f.Call, f.visit.InCharge))
	}
	f.noteOffice()
}

// noteOffice says, as soon as the procedure is chosen, that it cannot be received or that it will go on paper.
func (f *visitForm) noteOffice() {
	to := f.visit.InCharge
	if why, ok := errors.AsType[*dossier.Rule](f.reception.Refuses(f.actor, f.procedure, to)); ok {
		f.Note(ui.Tag{Label: f.Call.In(why.Message), Tone: i18n.Bad})
	} else if to != "" && !f.Call.Lookup.Enrolled(f.Call, to) {
		f.Tell(i18n.Wait, "counter.by_paper", i18n.Upper(f.Call.Lookup.OfficeName(f.Call, to)))
	}
}
