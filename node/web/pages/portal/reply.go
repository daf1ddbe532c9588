package portal

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/overview"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// What an applicant says about a dossier: the reply to what he is asked for, which is a draft until it is sent, and
// his wish to withdraw it.

// reply begins the reply to what an applicant is asked for.
func (h *myPages) reply(c *site.Request, who env.Citizen) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	id, err := h.drafts.StartReply(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	return c.Redirect("/drafts/" + id)
}

func (h *myPages) withdraw(c *site.Request, who env.Citizen) error {
	return h.askWithdraw(c, who, "", nil)
}

func (h *myPages) askWithdraw(c *site.Request, who env.Citizen, reason string, faults []ui.Problem) error {
	v, err := h.portal.MyDossier(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	if !v.Withdrawable() {
		return c.Redirect("/dossiers/" + c.R.PathValue("code"))
	}
	why := ui.WhyField(c.Lang, reason, true)
	why.Hint = "" // it is for officers
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("withdraw.title") + " " + c.R.PathValue("code"), Text: c.Lang.T("withdraw.text") +
			present.StopsElsewhere(c, v),
		Button: c.Lang.T("withdraw.do"), Danger: true,
		Back: c.Base() + "/dossiers/" + c.R.PathValue("code"), Fields: []ui.Field{why},
	}, faults)
}

func (h *myPages) withdrawDo(c *site.Request, who env.Citizen) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	code, reason := c.R.PathValue("code"), site.Multiline(v, "reason")
	if faults := ui.Overlong(c.Lang, ui.WhyField(c.Lang, reason, true)); faults != nil {
		return h.askWithdraw(c, who, reason, faults)
	}
	err = h.drafts.Withdraw(c.R.Context(), who, code, reason, c.Token(who.Account, v))
	if rule, ok := errors.AsType[*dossier.Rule](err); ok && rule.Code == dossier.RuleText {
		return h.askWithdraw(c, who, reason, site.RefusedAt(c, err, "reason"))
	}
	if err != nil {
		return err
	}
	return c.RedirectDone("/dossiers/"+code, "withdrawn")
}

// draftSlots are the papers that a draft has places for.
func draftSlots(c *site.Request, d query.Draft) (out []ui.Slot) {
	link := func(blob digest.Digest) string {
		if slices.ContainsFunc(d.Had, func(f overview.File) bool { return f.Blob == blob }) {
			return c.Base() + "/dossiers/" + d.Code + "/files/" + blob.String()
		}
		return c.Base() + "/drafts/" + d.ID + "/files/" + blob.String()
	}
	if d.Ask.ID.IsZero() {
		return slotsOfCase(c, d, present.PaperSlots(c, d.Procedure.Requirements, d.Papers, link))
	}
	for i, it := range present.WantedItems(c, d.Procedure, d.Ask.Wants) {
		w := d.Ask.Wants[i]
		if w.Field != "" {
			continue
		}
		s := ui.Slot{ID: query.Slot(i, w), Name: it.Name, Count: c.Lang.T("reply.fix", it.Reason)}
		for _, f := range d.Papers {
			if f.Requirement == s.ID {
				s.Files = append(s.Files, present.FileRow(c, f, link))
			}
		}
		out = append(out, s)
	}
	return out
}

// replyTasks are the parts of a reply.
func replyTasks(c *site.Request, d query.Draft, at string) (out []ui.Task) {
	slots := draftSlots(c, d)
	full := !slices.ContainsFunc(slots, func(s ui.Slot) bool { return len(s.Files) == 0 })
	if len(slots) < len(d.Ask.Wants) {
		out = append(out, ui.Task{
			Name: c.Lang.T("tasks.form"), URL: at + "/form", Tag: ProgressTag(c.Lang, d.Changed, false),
		})
	}
	if len(slots) > 0 {
		out = append(out, ui.Task{
			Name: c.Lang.T("tasks.papers"), URL: at + "/papers", Tag: ProgressTag(c.Lang, full, len(d.Papers) > 0),
		})
	}
	return append(out, ui.Task{Name: c.Lang.T("reply.check"), URL: at + "/check", Tag: ProgressTag(c.Lang, false, false)})
}

// checkReply shows a reply before it is sent.
func (dp *draftPages) checkReply(
	c *site.Request, who env.Citizen, d query.Draft, head ui.Draft, faults []ui.Problem,
) error {
	out := Check{
		Form: site.NewForm(faults...), Draft: head, Ready: true, Seen: checkedMark(who, d),
		Slots: draftSlots(c, d),
	}
	f, err := form.Compile(d.Procedure.Form)
	if err != nil {
		return err
	}
	var rows []ui.Row
	for _, r := range f.Show(d.Answers) {
		q, _ := f.Field(r.ID)
		wanted := func(id string) bool { return q.Under(id) || (form.Field{ID: id}).Under(q.ID) }
		if slices.ContainsFunc(present.WantedIDs(d.Ask.Wants), wanted) {
			rows = append(rows, ui.Row{Label: c.In(q.FullLabel()), Value: c.In(r.Value)})
		}
	}
	if len(rows) > 0 {
		change := c.Base() + "/drafts/" + d.ID + "/form?back=check"
		out.Groups = []ui.Group{{Title: c.Lang.T("tasks.form"), Change: change, Rows: rows}}
	}
	for _, item := range present.WantedItems(c, d.Procedure, d.Left) {
		out.Warnings = append(out.Warnings, c.Lang.T("reply.left", item.Name))
		out.Why = new(LackField(c.Lang, d.Note).With(faults))
	}
	return dp.showCheck(c, who, d, out)
}
