package account

import (
	"fmt"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/node/base/i18n"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// appointFaults word why the directory refuses a step of an appointment.
var appointFaults = map[directory.Code]string{
	directory.NotFound: "appoint.nobody",
	directory.Denied:   "appoint.denied",
	directory.Conflict: "appoint.conflict",
}

// appoint takes one step with the role of a signatory. A refusal is returned as a fault of the form.
func (mb *members) appoint(c *site.Request, a directory.Account, step command.Appoint) ([]ui.Problem, error) {
	err := mb.staff.Appoint(c.R.Context(), a, step)
	if key := appointFaults[directory.CodeOf(err)]; key != "" {
		return faultAt(c, "", key), nil
	}
	return changeFault(c, "", err)
}

// toConfirm counts the proposals that wait for a signatory.
func (mb *members) toConfirm(a directory.Account) (n int) {
	for _, p := range mb.staff.Appointments() {
		if slices.Contains(p.Confirmers, a.ID) {
			n++
		}
	}
	return n
}

// appointmentID names a proposal in a form. One that replaces it has another name.
func appointmentID(p command.Appointment) string {
	return fmt.Sprint(p.Account, "/", p.Proposal.Author.At)
}

// appointmentForms let a signatory confirm or decline each proposal that waits, and an admin withdraw it.
func (mb *members) appointmentForms(c *site.Request, a directory.Account) (parts []ui.Way, _ error) {
	staff, err := mb.staff.Rights.Staff()
	for _, p := range mb.staff.Appointments() {
		person := mb.staff.NameOf(p.Account)
		if i := slices.IndexFunc(staff, func(x directory.Account) bool { return x.ID == p.Account }); i >= 0 {
			person += " (" + staff[i].Login + ")" // an admin can make a namesake
		}

		part := ui.Way{Title: c.Lang.T("appoint.title"), Rows: ui.Rows(c.Lang,
			"staff.name", person,
			"staff.roles", c.Lookup.Grant(c, p.Grant),
			"appoint.decision", p.Proposal.Terms.Decision,
			"appoint.author", p.Proposal.Author.Name)}
		part.Hidden = []ui.Row{{Label: "appoint", Value: appointmentID(p)}}

		switch {
		case slices.Contains(p.Confirmers, a.ID):
			part.Text = c.Lang.T("appoint.check")
			part.Button = c.Lang.T("appoint.confirm")
			part.Decline = c.Lang.T("appoint.decline")
			parts = append(parts, part)
		case p.Proposal.State == directory.ProposalWaits && mb.staff.Rights.IsAdmin(a):
			part.Button = c.Lang.T("appoint.withdraw")
			part.Hidden = append(part.Hidden, ui.Row{Label: "decline", Value: "true"})
			parts = append(parts, part)
		}
	}
	return parts, err
}

// answerAppointment takes the post of one of those forms.
func (mb *members) answerAppointment(
	c *site.Request, a directory.Account, v url.Values,
) (faults []ui.Problem, done string, err error) {
	for _, p := range mb.staff.Appointments() {
		if appointmentID(p) != v.Get("appoint") {
			continue
		}

		step := command.Appoint{ID: p.Account, Act: directory.ActGranted, Grant: p.Grant, Reason: p.Proposal.Terms.Decision}
		if v.Has("decline") {
			step.Act = command.ActDeclined
		}

		faults, err = mb.appoint(c, a, step)
		return faults, string(step.Act), err
	}
	return faultAt(c, "", "behalf.gone"), "", nil
}

// appointmentActs tell the admin for whom a colleague's appointment waits, or who has declined it.
func (mb *members) appointmentActs(c *site.Request, id directory.AccountID) []ui.Act {
	for _, p := range mb.staff.Appointments() {
		if p.Account != id || p.Proposal.State == directory.ProposalPublished {
			continue
		}

		act := ui.Act{Label: c.Lang.T("appoint.title"), URL: c.Base() + confirmationsPath, Why: c.Lang.T("appoint.nobody")}
		var names []string
		for _, confirmer := range p.Confirmers {
			names = append(names, mb.staff.NameOf(confirmer))
		}
		if len(names) > 0 {
			act.Why = c.Lang.T("appoint.waits", i18n.Address(names...))
		}
		if p.Proposal.State == directory.ProposalReturned {
			act.URL = ""
			act.Why = c.Lang.T("appoint.declined", p.Proposal.Second.Name)
		}
		return []ui.Act{act}
	}
	return nil
}
