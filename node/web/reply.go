package web

import (
	"errors"
	"net/http"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/view"
)

// replyPages let a citizen answer a request for a supplement, or withdraw.
type replyPages struct {
	drafts *office.Drafts
	portal *view.Portal
}

// What an applicant says about a dossier: the reply to what he is asked for, which is a draft until it is sent, and
// his wish to withdraw it.

// reply begins the reply to what an applicant is asked for.
func (h *replyPages) reply(c *call, who premises.Citizen) error {
	if _, err := c.post(); err != nil {
		return err
	}
	id, err := h.drafts.StartReply(c.r.Context(), who, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	return c.see("/drafts/" + id)
}

func (h *replyPages) withdraw(c *call, who premises.Citizen) error {
	return h.askWithdraw(c, who, "", nil)
}

func (h *replyPages) askWithdraw(c *call, who premises.Citizen, reason string, faults []page.Problem) error {
	v, err := h.portal.MyDossier(c.r.Context(), who, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	if !v.Withdrawable() {
		return &stop{http.StatusConflict, page.NewTrouble(c.l, http.StatusConflict)}
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("withdraw.title") + " " + c.r.PathValue("code"), Text: c.l.T("withdraw.text") + stopsElsewhere(c, v),
		Button: c.l.T("withdraw.do"), Danger: true,
		Back: c.base() + "/dossiers/" + c.r.PathValue("code"), Fields: []page.Field{page.WhyField(c.l, reason, true)},
	}, faults)
}

func (h *replyPages) withdrawDo(c *call, who premises.Citizen) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	code, reason := c.r.PathValue("code"), multiline(v, "reason")
	if faults := page.Overlong(c.l, page.WhyField(c.l, reason, true)); faults != nil {
		return h.askWithdraw(c, who, reason, faults)
	}
	err = h.drafts.Withdraw(c.r.Context(), who, code, reason, string(who.ID)+"/"+v.Get("once"))
	if rule, ok := errors.AsType[*dossier.Rule](err); ok && rule.Code == dossier.RuleText {
		return h.askWithdraw(c, who, reason, []page.Problem{{Field: "reason", Text: c.in(rule.Message)}})
	}
	if err != nil {
		return err
	}
	return c.seeDone("/dossiers/"+code, "withdrawn")
}

// draftSlots are the papers that a draft has places for.
func draftSlots(c *call, d view.Draft) (out []page.Slot) {
	link := func(blob digest.Digest) string {
		if slices.ContainsFunc(d.Had, func(f sheet.File) bool { return f.Blob == blob }) {
			return c.base() + "/dossiers/" + d.Code + "/files/" + blob.String()
		}
		return c.base() + "/drafts/" + d.ID + "/files/" + blob.String()
	}
	if d.Ask.ID.IsZero() {
		out = paperSlots(c, d.Procedure.Requirements, d.Papers, link)
		for i, s := range out {
			out[i].Typed = s.ID == formPaper && d.FormDone
		}
		return out
	}
	for i, it := range wantedItems(c, d.Procedure, d.Ask.Wants) {
		w := d.Ask.Wants[i]
		if w.Field != "" {
			continue
		}
		s := page.Slot{ID: view.Slot(i, w), Name: it.Name, Count: c.l.T("reply.fix", it.Reason)}
		for _, f := range d.Papers {
			if f.Requirement == s.ID {
				s.Files = append(s.Files, fileRow(c.l, f, link))
			}
		}
		out = append(out, s)
	}
	return out
}

// replyTasks are the parts of a reply.
func replyTasks(c *call, d view.Draft, at string) (out []page.Task) {
	slots := draftSlots(c, d)
	full := !slices.ContainsFunc(slots, func(s page.Slot) bool { return len(s.Files) == 0 })
	if len(slots) < len(d.Ask.Wants) {
		out = append(out, page.Task{
			Name: c.l.T("tasks.form"), URL: at + "/form", Tag: progressTag(c.l, d.Changed, false),
		})
	}
	if len(slots) > 0 {
		out = append(out, page.Task{
			Name: c.l.T("tasks.papers"), URL: at + "/papers", Tag: progressTag(c.l, full, len(d.Papers) > 0),
		})
	}
	return append(out, page.Task{Name: c.l.T("reply.check"), URL: at + "/check", Tag: progressTag(c.l, false, false)})
}

// checkReply shows a reply before it is sent.
func (dp *draftPages) checkReply(
	c *call, who premises.Citizen, d view.Draft, head page.Draft, faults []page.Problem,
) error {
	out := page.Check{
		Form: page.Form{Once: newOnce(), Problems: faults}, Draft: head, Ready: true, Seen: d.Mark,
		Slots: draftSlots(c, d),
	}
	f, err := form.Compile(d.Procedure.Form)
	if err != nil {
		return err
	}
	var rows []page.Row
	for _, r := range f.Show(d.Answers) {
		q, _ := f.Field(r.ID)
		wanted := func(id string) bool { return q.Under(id) || (form.Field{ID: id}).Under(q.ID) }
		if slices.ContainsFunc(wantedIDs(d.Ask.Wants), wanted) {
			rows = append(rows, page.Row{Label: c.in(q.FullLabel()), Value: c.in(r.Value)})
		}
	}
	if len(rows) > 0 {
		change := c.base() + "/drafts/" + d.ID + "/form?back=check"
		out.Groups = []page.Group{{Title: c.l.T("tasks.form"), Change: change, Rows: rows}}
	}
	for _, item := range wantedItems(c, d.Procedure, d.Left) {
		out.Warnings = append(out.Warnings, c.l.T("reply.left", item.Name))
		out.Why = new(page.LackField(c.l, d.Note).With(faults))
	}
	return dp.showCheck(c, who, d, out)
}
