package portal

import (
	"maps"
	"slices"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/dossier/wizard"
	"motcua/node/office"
	"motcua/node/store/env"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui/formfield"
)

// begin starts the drafts of an event, and names them in its address. A step that was begun under earlier answers
// keeps its draft.
func (h *lifePages) begin(
	c *site.Request, who env.Citizen, k catalogue.LifeCase, parts []wizard.Part, drafts []office.NewDraft,
) error {
	var fresh []office.NewDraft
	for _, d := range drafts {
		d.Case = k.CaseFor(d.Procedure, k.Answers)
		part := parts[slices.IndexFunc(parts, func(p wizard.Part) bool { return p.Procedure.Code == d.Procedure })]
		if d.Case[filesOneself] == "" && !part.ForAnother() && who.Agent == nil {
			d.Case[filesOneself] = yesOrNo(true)
		}

		id := k.Query.Get(catalogue.EarlierPrefix + d.Procedure)
		k.Query.Del(catalogue.EarlierPrefix + d.Procedure)
		switch kept, err := h.adapt(c, who, id, part, d); {
		case err != nil:
			return err
		case kept:
			k.Query.Set(catalogue.DraftPrefix+d.Procedure, id)
		default:
			fresh = append(fresh, d)
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	ids, err := h.drafts.StartAll(c.R.Context(), who, fresh)
	for i, id := range ids {
		k.Query.Set(catalogue.DraftPrefix+fresh[i].Procedure, id)
	}
	return err
}

// adapt gives an earlier draft the office and the answers of the event. It returns false if there is no such draft.
func (h *lifePages) adapt(
	c *site.Request, who env.Citizen, id string, part wizard.Part, to office.NewDraft,
) (bool, error) {
	if id == "" || !isPaged(c) {
		return false, nil
	}
	ctx := c.R.Context()
	d, err := h.drafts.View(ctx, who, id)
	if err != nil && directory.CodeOf(err) != directory.NotFound {
		return false, err
	}
	if err != nil || d.Procedure.Code != to.Procedure || d.Procedure.Version != part.Procedure.Version || d.Code != "" {
		return false, nil
	}
	pager := formfield.NewPager(part.Form(), d.Answers)
	pager.Ticks = d.Ticks
	whole := pager.Without(nil)
	fixed := part.Values(nil)
	for _, q := range part.Form().Fields() {
		asked := slices.ContainsFunc(part.Asks, func(own form.Field) bool { return own.ID == part.Name(q.ID) })
		if !asked && !part.Shares(q.ID) {
			whole.Set(q.ID, fixed[q.ID])
		}
	}
	if _, err := h.drafts.SaveAnswers(ctx, who, id, whole); err != nil { // its own pages show its problems
		return false, err
	}
	answers := map[string]string{}
	maps.Copy(answers, d.Case)
	maps.Copy(answers, to.Case)
	if err := h.drafts.SaveCase(ctx, who, id, answers); err != nil {
		return false, err
	}
	return true, h.drafts.SetOffice(ctx, who, id, to.Office)
}
