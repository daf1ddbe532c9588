package counter

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/wizard"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/ui"
)

// casePrefix begins the name of the control of a question about the case.
const casePrefix = catalogue.AnswerPrefix

// readCase finds the terms for what was chosen and typed.
func (f *visitForm) readCase(d terms.Definition) {
	chosen := wizard.Answers{}
	for _, q := range d.Questions {
		chosen[q.ID] = f.Values.Get(casePrefix + q.ID)
	}

	situation := terms.Situation{
		Day: f.Call.Date(), Channel: f.visit.Intake.Channel, Office: string(f.visit.InCharge),
		Chosen: chosen, Answers: f.visit.Answers,
	}
	if f.wrong != nil {
		situation.FeeDay = directory.DateOf(time.UnixMilli(f.wrong.State.AcceptedAt()))
		d.Tariffs = f.Call.Routes.Tariffs(situation.FeeDay)
	}

	f.terms = terms.Of(d, situation)
	f.procedure = f.terms.Procedure
	f.visit.Chosen = f.terms.Chosen()

	var needs []string
	if f.terms.Case != nil {
		needs = f.terms.Case.Needs
	}
	if f.changed("needs", strings.Join(needs, " ")) {
		f.unseen = needs
	}
}

// askBindingCase asks the questions on which the due date or a fee depends. The first open one gets the focus.
func (f *visitForm) askBindingCase() {
	fields := f.caseFields(true)
	if len(fields) == 0 {
		return
	}

	f.Begin("")
	f.Add(fields...)

	open := slices.IndexFunc(fields, func(field ui.Field) bool { return field.Value == "" })
	if f.another && open >= 0 {
		f.rest = cmp.Or(f.rest, fields[open].Name)
	}
}

func (f *visitForm) caseFields(binding bool) (fields []ui.Field) {
	for _, q := range f.terms.Questions {
		byForm := q.ByForm != "" || q.InForm && f.needsWholeForm() || q.ID == terms.Plot && f.plotInForm
		matters := q.Open || q.Chosen != ""
		if q.Binds != binding || byForm || !matters {
			continue
		}

		field := catalogue.QuestionField(f.Call, q.Question, q.Chosen)
		field.Hint, field.Value = "", q.Chosen
		fields = append(fields, field)
	}
	return fields
}

// noteOpenCase says below the due date and the fee that they depend on a question without an answer.
func (f *visitForm) noteOpenCase() {
	if f.terms.Unsure() && f.accepts() {
		f.Begin("")
		f.Tell(i18n.Wait, "counter.unsure")
	}
}
