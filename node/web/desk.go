package web

import (
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/bridge"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/view"
)

// dossierPages show staff a dossier with its files.
type dossierPages struct {
	desk   *view.Desk
	branch *bridge.Branch
	slots  *deskSlots
	lookup *lookup
	team   *teamPages
	trails *trails
}

// dossierBar tells which dossier a page of the desk is about.
func dossierBar(c *call, v view.Dossier) page.Bar {
	phone := dossier.Contact(v.Applicant, v.Filer.Or(nil)).Phone
	b := page.Bar{
		Heading: c.l.T("label.dossier"), Code: v.Code, Procedure: c.in(v.Procedure.Name), Applicant: v.Applicant.Name,
		Detail: phone,
		Tag:    page.StateTag(c.l, v.Status), Due: v.Due.Time(),
	}
	switch {
	case v.IsChild:
		if v.Intake == nil || v.Intake.InCharge != string(c.here) {
			b.Heading = c.l.T("label.request")
		}
		if v.Cause != 0 {
			b.Tag = page.StateTag(c.l, dossier.StatusStopped)
		}
		if v.SentBack {
			b.Tag = page.Tag{Label: c.l.Act(act.SentBack), Tone: text.Quiet}
		}
		b.Detail = text.Address(phone, c.l.T("label.root")+": "+c.name(v.Office))
	case v.Accepted.IsZero():
		b.Heading, b.Code, b.Due = c.l.T("label.submission"), v.Alias, time.Time{}
		b.Detail = text.Address(phone, c.l.T("submission.from", c.name(v.Portal), c.l.Time(v.Submitted.Time())))
	}
	if !v.Ask.ID.IsZero() || v.Duty.From != 0 {
		b.Due = time.Time{} // the clock stands
	}
	if !b.Due.IsZero() && !ended(v.Status) {
		b.Left, b.Late = c.l.Left(v.Due.Time(), c.now()), c.now().After(v.Due.Time())
	}
	return b
}

// groups show the applicant, and what was filed.
func (h *dossierPages) groups(c *call, v view.Dossier) []page.Group {
	who := v.Applicant
	applicant := page.Group{
		Title: c.l.T("check.applicant"),
		Rows:  applicantRows(c.l, who.Name, who.Identity, who.Phone, who.Email, who.Address),
	}
	applicant.Rows = append(applicant.Rows, filledRows(c.l, "national.origin", h.branch.Origin(v.Alias))...)
	if v.Intake != nil || v.Filer != nil {
		applicant.Title = c.l.T("counter.subject")
	}
	return append([]page.Group{applicant}, filedGroups(c, v)...)
}

// deskFile links to a file of a chain where its bytes are here.
func deskFile(c *call, chain digest.Digest) func(digest.Digest) string {
	return func(d digest.Digest) string { return c.base() + "/desk/files/" + chain.String() + "/" + d.String() }
}

func (h *dossierPages) deskDossier(c *call, a directory.Account) error {
	v, err := h.load(c, a)
	if err != nil {
		return err
	}
	if !v.IsChild && v.Accepted.IsZero() && !v.Status.Ended() {
		return c.seeDone("/desk/submissions/"+v.Alias, c.done())
	}
	out := page.DeskDossier{
		Bar: dossierBar(c, v), Acts: h.acts(c, v), Steps: stepsOf(c, v), Groups: h.groups(c, v),
		Slots:   deskPapers(c, v),
		Results: resultRows(c.l, v, deskFile(c, v.Chain)), History: deskHistory(c, v), Due: dueOf(c, v),
		Forgotten: forgotten(c.l, v),
		Chain:     v.Chain.Short(), Evidence: c.base() + "/desk/evidence/" + v.Chain.String(), Forked: v.Forks > 0,
		Ask: wantedOf(c, v), Unseen: unseenWords(c, v), Told: toldOf(c.l, v.Told), Team: h.team.teamwork(c, a, v.Chain),
	}
	if len(v.Wished) > 0 && out.Ask == nil && !v.Status.Ended() {
		out.Wish = &page.Wish{From: wisher(c, v), Items: wantedItems(c, v.Procedure, v.Wished)}
	}
	if v.Status == dossier.StatusStopped || v.Status == dossier.StatusRefused || v.Outcome == dossier.Rejected {
		out.Reason = endReason(c.l, v)
	}
	if v.EndedAt.Code != "" {
		out.EndedAt = c.l.T("case.ended_at", c.name(v.EndedAt))
	}
	for _, s := range v.Sending {
		out.Pending = append(out.Pending,
			c.l.T("case.pending_line", parcelWords(c.l, s.Kind)+" – "+c.name(s.To), c.l.Time(s.Since)))
	}
	if err := h.slots.dossier.fill(c, dossierSlot[page.DeskDossier]{a, v, &out}); err != nil {
		return err
	}
	return c.show(out)
}

// wisher is the office that has sent its part back last.
func wisher(c *call, v view.Dossier) string {
	for _, e := range slices.Backward(v.History) {
		if e.Kind == act.SentBack {
			return c.name(e.Office)
		}
	}
	return c.name(v.Office)
}

// load reads the dossier of the address.
func (h *dossierPages) load(c *call, a directory.Account) (view.Dossier, error) {
	chain, err := digest.Parse(c.r.PathValue("chain"))
	if err != nil {
		return view.Dossier{}, errNotFound
	}
	v, err := h.desk.Dossier(c.r.Context(), a, chain)
	if err == nil {
		h.trails.enter(c, a, chain)
	}
	return v, err
}

func deskHistory(c *call, v view.Dossier) (out []page.Step) {
	for _, e := range v.History {
		s := page.Step{
			Title: eventTitle(c.l, v, e), Where: c.name(e.Office), At: e.At.Time(),
			By: actorName(c.l, e.Actor, e.For), Note: e.Note,
		}
		switch detail := act.Of(e.Kind).Detail; {
		case e.Kind == act.Noted && e.Cause != 0:
			s.Title = c.l.T("act.noted_off")
		case detail == act.ToOffice, e.Kind == act.DeliveryChosen && e.To.Code != "":
			s.Title = c.l.Act(e.Kind) + ": " + c.name(e.To)
		case liaisonDetail(c, e) != "":
			s.Title += ": " + liaisonDetail(c, e)
		case e.Outcome != 0:
			s.Title += ": " + c.l.Outcome(e.Outcome)
		case e.Kind.OfFee() && e.Amount > 0:
			s.Title += ": " + moneyWords(c.l, e)
		case e.Method != "":
			s.Title += ": " + c.l.T("method."+e.Method)
		case detail == act.StepName:
			s.Title += ": " + c.in(e.Step)
		case e.Cause != 0:
			s.Title += ": " + causeWords(c.l, e.Cause)
		case detail == act.DueDate:
			s.Title += ": " + c.l.Time(e.Due.Time())
		}
		if e.Kind == act.Noted && len(e.Wants) > 0 {
			s.Title, e.Wants = c.l.T("act.noted_back"), nil // they stand with the event of the other office
		}
		for _, it := range wantedItems(c, v.Procedure, e.Wants) {
			s.Note = strings.TrimSpace(s.Note + "\n" + it.Name + ": " + it.Reason)
		}
		if e.Actor == "" {
			s.By = c.l.Role("system")
		}
		if e.Decision != "" {
			s.By += " – " + c.l.T("case.decision", e.Decision)
		}
		out = append(out, s)
	}
	return out
}

// actorName names who did something, and on whose behalf.
func actorName(l text.Lang, actor, behalf string) string {
	if behalf == "" {
		return actor
	}
	return l.T("case.behalf", actor, behalf)
}

func (h *dossierPages) officeFile(c *call, a directory.Account) error {
	chain, b, err := fileOfPath(c)
	if err != nil {
		return err
	}
	info, body, err := h.desk.File(c.r.Context(), a, chain, b)
	if err != nil {
		return err
	}
	defer body.Close()
	return sendFile(c, b, info, body)
}
