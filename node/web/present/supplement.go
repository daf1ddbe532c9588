package present

import (
	"slices"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// WantedOf shows what the applicant is asked for; nil for nothing.
func WantedOf(c *site.Request, v query.Dossier) *ui.Asked {
	if v.Ask.ID.IsZero() {
		return nil
	}
	out := &ui.Asked{Until: v.Ask.Until.Time(), Items: WantedItems(c, v.Procedure, v.Ask.Wants), Note: v.Ask.Note}
	out.Passed = v.Summary().At(c.Now()).Phase == status.Unanswered
	if v.Summary().Phase.Asked() && !v.Accepted.IsZero() {
		out.Clock = c.Lang.T("ask.clock", c.Lang.Time(v.Ask.Since.Time()))
	}
	return out
}

// WantedItems names what is asked for in the words of the procedure.
func WantedItems(c *site.Request, p directory.Procedure, wants []dossier.Want) (out []ui.Item) {
	for i, name := range letter.Wanted(p, wants) {
		out = append(out, ui.Item{Name: c.In(name), Reason: wantReason(c.Lang, p, wants[i])})
	}
	return out
}

// WantedIDs are the ids of the questions and groups that are asked for.
func WantedIDs(wants []dossier.Want) (ids []string) {
	for _, w := range wants {
		if w.Field != "" {
			ids = append(ids, w.Field)
		}
	}
	return ids
}

// OnlyWanted narrows a form to what is asked for, each with its reason.
func OnlyWanted(c *site.Request, w formfield.Widget, wants []dossier.Want) formfield.Widget {
	ids := WantedIDs(wants)
	w.Asks = func(id string) bool { return slices.ContainsFunc(ids, form.Field{ID: id}.Under) }
	w.Notes = map[string]string{}
	for _, want := range wants {
		w.Notes[want.Field] = c.Lang.T("reply.fix", want.Reason)
	}
	return w
}
