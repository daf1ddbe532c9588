package terms

import (
	"cmp"
	"maps"
	"slices"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/terms/branch"
	"motcua/node/dossier/wizard"
)

// Plot is the id of the question for the commune of the plot. A procedure has it where branches do some of its steps.
// Its options are the codes of the communes that they serve, and otherCommune.
const Plot = "plot_commune"

const otherCommune = "other"

// AsksPlot tells whether the commune of the plot selects an office.
func (d Definition) AsksPlot() bool { return len(d.areas) > 0 }

// addPlot adds the question [Plot] where it is needed, and lets the form answer it.
func (d *Definition) addPlot(m branch.Map) {
	d.branches = m
	d.areas = m.Areas(m.For(d.Procedure))
	if !d.AsksPlot() {
		return
	}
	d.PlotField = d.plotField()

	q := wizard.Question{ID: Plot, Text: directory.Text{VI: "Thửa đất ở xã, phường nào?", EN: "Where is the plot?"}}
	var readings []Reading
	add := func(option string, name directory.Text, answers ...string) {
		q.Options = append(q.Options, wizard.Option{ID: option, Text: name})
		readings = append(readings, Reading{Option: option, When: map[string][]string{d.PlotField: answers}})
	}
	for _, a := range d.areas {
		add(unitOf(a), cmp.Or(a.Commune.PlaceOn(m.On), a.Commune.NameOn(m.On)), a.Units...)
	}
	normalize.Sort(q.Options, func(o wizard.Option) string { return o.Text.VI })
	add(otherCommune, directory.Text{VI: "Nơi không có chi nhánh", EN: "A place without a branch"}, Any)
	d.Questions = append(d.Questions, q)

	if d.PlotField != "" {
		fromForm := map[string][]Reading{Plot: readings}
		maps.Copy(fromForm, d.Rules.FromForm)
		d.Rules.FromForm = fromForm
	}
}

func unitOf(a branch.Area) string { return cmp.Or(a.Commune.Unit, string(a.Commune.Code)) }

// plotField finds the form's question for the commune of the plot: by its meaning, or as a [Longer] names it.
func (d Definition) plotField() string {
	f := d.form()
	if f == nil {
		return ""
	}

	if q, ok := find(f.Fields(), func(q form.Field) bool { return meaning.Is(q.ID, meaning.PlotCommune) }); ok {
		return q.ID
	}
	for _, l := range d.Rules.Longer {
		if _, asked := f.Field(l.Field); asked && l.Field != "" {
			return l.Field
		}
	}
	return ""
}

// officesOf places the steps for the commune of a plot. It returns nil where that selects nothing.
func (d Definition) officesOf(commune string) map[string]directory.OfficeCode {
	if commune == "" || !d.AsksPlot() {
		return nil
	}

	p := d.Procedure
	area, served := find(d.areas, func(a branch.Area) bool { return unitOf(a) == commune })
	offices := map[string]directory.OfficeCode{}
	for _, s := range p.Route {
		ofOfficeInCharge := !s.Elsewhere() && s.Kind != directory.StepReturn
		switch {
		case served && d.branches.Does(area.Branch, p, s):
			offices[s.ID] = d.branches.Heir(area.Branch.Office)
		case ofOfficeInCharge && p.Office != "": // also if a branch has accepted the dossier
			offices[s.ID] = p.Office
		}
	}

	if len(offices) == 0 {
		return nil
	}
	return offices
}

// InCharge is the office in charge that the commune of the plot selects, "" for none. It may have closed.
func (t Terms) InCharge() directory.OfficeCode {
	if len(t.Procedure.Route) == 0 {
		return ""
	}
	return t.Case.OfficeOf(t.Procedure.Route[0].ID)
}

// SameOffices tells whether other terms of the procedure place every step alike.
func (t Terms) SameOffices(other Terms) bool {
	return !slices.ContainsFunc(t.Procedure.Route, func(s directory.Step) bool {
		return t.Case.OfficeOf(s.ID) != other.Case.OfficeOf(s.ID)
	})
}
