package desk

import (
	"cmp"
	"context"
	"slices"

	"motcua/node/casework/query"
	"motcua/node/casework/warnings/stated"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// addCase shows the case of a dossier, and the open questions on which its time limit or fee depends.
func (h *DossierPages) addCase(c *site.Request, v query.Dossier, out *DeskDossier) error {
	group := ui.Group{Title: c.Lang.T("submission.case"), Change: ActURL(c, v, action.CaseCorrected)}
	add := func(label, value string) { group.Rows = append(group.Rows, ui.Row{Label: label, Value: value}) }

	if v.Terms.Chosen() == nil {
		sent, err := stated.Of(h.desk.Store, v.Chain, string(v.Portal.Code))
		if err != nil {
			return err
		}
		for _, a := range sent.Answers {
			add(c.In(a.Question), c.In(a.Chosen))
		}
		for i, s := range out.Slots {
			out.Slots[i].Optional = s.Optional && !slices.Contains(sent.Needs, s.ID)
		}
	}

	if selected := v.Terms.Case; selected != nil {
		for _, a := range selected.Answers {
			add(c.In(a.Question), c.In(a.Chosen))
		}
		if selected.Place.VI != "" {
			add(c.Lang.T("submission.case_place"), c.In(selected.Place))
		}
	}
	for _, q := range v.Terms.Questions {
		if q.Open && q.Binds {
			add(c.In(q.Text), c.Lang.T("submission.case_open"))
		}
	}

	if len(group.Rows) > 0 {
		out.Groups = append(out.Groups, group)
	}
	return nil
}

// caseFields ask the questions about the case. One that the form answers offers only that answer.
func caseFields(x *ActRequest) (fields []ui.Field) {
	for _, q := range x.Dossier.Terms.Questions {
		chosen := cmp.Or(q.ByForm, x.Typed.Get(catalogue.AnswerPrefix+q.ID), q.Chosen)
		f := catalogue.QuestionField(x.Request, q.Question, chosen)
		f.Optional = q.Chosen == "" && q.ByForm == ""
		if q.ByForm != "" {
			f.Hint = x.Lang.T("act.case_by_form")
			f.Options = slices.DeleteFunc(f.Options, func(o ui.Option) bool { return !o.Chosen })
		}
		fields = append(fields, f)
	}
	return fields
}

func correctCase(ctx context.Context, x *ActRequest, token string) error {
	chosen := map[string]string{}
	for _, q := range x.Dossier.Terms.Questions {
		if option := x.Typed.Get(catalogue.AnswerPrefix + q.ID); option != "" {
			chosen[q.ID] = option
		}
	}
	return office.Batches{Acts: x.pages.acts}.CorrectCase(ctx, x.Actor, x.Dossier.Chain, chosen, x.Input.Reason, token)
}
