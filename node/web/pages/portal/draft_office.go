package portal

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/inbox"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/terms"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// changeOffice shows the offices that a draft may go to, and saves the choice.
func (h *StartPages) changeOffice(c *site.Request, who env.Citizen) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	d, head, err := h.draftPages.OpenDraft(c, who)
	if err != nil {
		return err
	}

	at := "/drafts/" + d.ID
	p, inForce := inbox.Offered(h.drafts.Env, d.Procedure.Code)
	if !inForce || d.Code != "" {
		return c.Redirect(at)
	}

	chosen := directory.OfficeCode(v.Get("office"))
	if slices.ContainsFunc(h.portalPages.InCharge(c, p), func(o directory.Office) bool { return o.Code == chosen }) {
		if err := h.drafts.SetOffice(c.R.Context(), who, d.ID, chosen); err != nil {
			return err
		}
		if d.FormDone {
			at += "/check"
		}
		return c.RedirectDone(at, "saved")
	}

	out := h.officeChoice(c, p, site.FaultIf(v != nil, "office", c.Lang.T("fault.office")))
	out.Draft = head
	present := h.draftPages.factsAt(c, who, d, d.Office.Code)
	for i := range out.Offices.Options {
		option := &out.Offices.Options[i]
		code := directory.OfficeCode(option.Value)
		option.Chosen = code == d.Office.Code || len(out.Offices.Options) == 1
		option.Hint = withChanges(option.Hint, changesOf(c.Lang, present, h.draftPages.factsAt(c, who, d, code),
			"start.instead", "start.there"))
	}
	return c.Show(out)
}

// factsAt words the terms that a draft would have at an office, without that office's name.
func (dp *draftPages) factsAt(c *site.Request, who env.Citizen, d query.Draft, at directory.OfficeCode) []fact {
	_, filer := d.For.People(who)
	t := c.Routes.Terms(directory.Procedure{Code: d.Procedure.Code, Version: d.Procedure.Version}, terms.Situation{
		Day: c.Date(), Channel: dossier.Online, Office: string(at), Chosen: d.Case, Answers: d.Answers, Filer: filer,
	})
	return dp.factsOf(c, t, overview.Ref{Code: at})[1:]
}

func withChanges(hint string, changes []ui.Row) string {
	for _, row := range changes {
		hint += ". " + row.Label + ": " + strings.ReplaceAll(row.Value, "\n", "; ")
	}
	return strings.TrimPrefix(hint, ". ")
}

// begunOf lists those of some drafts that are submissions of a procedure.
func begunOf(c *site.Request, all []query.Draft, procedure string) (out []Begun) {
	for _, d := range all {
		if d.Procedure.Code != procedure || d.Code != "" {
			continue
		}

		begun := Begun{ID: d.ID, Procedure: c.Short(d.Procedure), Office: c.OfficeName(d.Office), At: d.Updated}
		if d.For != nil && d.For.Subject.Name != "" {
			begun.Procedure += " – " + d.For.Subject.Name
		}
		out = append(out, begun)
	}
	return out
}
