package web

import (
	"errors"
	"net/url"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/view"
)

// intakePages let the desk accept or refuse a submission.
type intakePages struct {
	slots        *deskSlots
	team         *teamPages
	trails       *trails
	acts         *office.Acts
	desk         *view.Desk
	dossierPages *dossierPages
	lists        *view.Lists
}

func (h *intakePages) submission(c *call, a directory.Account) error {
	v, err := h.desk.Submission(c.r.Context(), a, c.r.PathValue("code"))
	if directory.CodeOf(err) == directory.Conflict {
		return h.settled(c, a)
	}
	if err != nil {
		return err
	}
	return h.showSubmission(c, a, v, "", nil)
}

// settled goes from a submission that was accepted or refused meanwhile to its dossier.
func (h *intakePages) settled(c *call, a directory.Account) error {
	p, err := h.lists.List(c.r.Context(), a, view.Filter{Search: c.r.PathValue("code")})
	if err != nil || len(p.Lines) == 0 {
		return errNotFound
	}
	return c.seeDone("/desk/dossiers/"+p.Lines[0].Chain.String(), c.done())
}

func (h *intakePages) showSubmission(
	c *call, a directory.Account, v view.Dossier, reason string, faults []page.Problem,
) error {
	h.trails.enter(c, a, v.Chain)
	out := page.Submission{
		Form: page.Form{Once: newOnce(), Problems: faults}, OnceRefuse: newOnce(), Bar: dossierBar(c, v),
		Groups: h.dossierPages.groups(c, v), Team: h.team.teamwork(c, a, v.Chain),
		Slots: deskPapers(c, v), Today: c.due(v.Due.Time(), explainDue(c.l, v.Due.Time(), v.Explanation), false),
		Reason: page.ReasonField(c.l, reason).With(faults), Grounds: groundFields(c, act.Refused, v, ""),
	}
	if out.Revisions = revisions(v); out.Revisions > 0 {
		out.Warnings = append(out.Warnings, c.l.T("correct.desk"))
	}
	for _, s := range out.Slots {
		if len(s.Files) == 0 && !s.Optional && !s.OnPaper {
			out.Warnings = append(out.Warnings, c.l.T("submission.short", s.Name))
		}
	}
	out.Ask, out.Told = wantedOf(c, v), toldOf(c.l, v.Told)
	if why, _ := allowed(v, act.Accepted); why != nil {
		out.Wait = c.in(why.Message)
	}
	if why, _ := allowed(v, act.Refused); why != nil {
		out.Deny = c.in(why.Message)
	}
	for _, button := range h.dossierPages.acts(c, v) {
		if button.URL != "" {
			out.Acts = append(out.Acts, button)
		}
	}
	if err := h.slots.submission.fill(c, dossierSlot[page.Submission]{a, v, &out}); err != nil {
		return err
	}
	return c.show(out)
}

func (h *intakePages) accept(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	if h.correctedSince(c, a, v) {
		return c.seeDone("/desk/submissions/"+url.PathEscape(c.r.PathValue("code")), "corrected_since")
	}
	code, err := h.acts.Accept(c.r.Context(), a, c.r.PathValue("code"), c.token(a, v))
	if err != nil {
		return err
	}
	p, err := h.lists.List(c.r.Context(), a, view.Filter{Search: code})
	if err != nil || len(p.Lines) == 0 {
		return c.seeDone("/desk", act.Of(act.Accepted).Name)
	}
	return h.afterAcceptance(c, a, p.Lines[0].Chain)
}

func (h *intakePages) refuse(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	if h.correctedSince(c, a, v) {
		return c.seeDone("/desk/submissions/"+url.PathEscape(c.r.PathValue("code")), "corrected_since")
	}
	reason := withGround(v, multiline(v, "reason"))
	if reason == "" {
		return h.refuseAgain(c, a, reason, c.l.T("fault.reason"))
	}
	if faults := page.Overlong(c.l, page.ReasonField(c.l, reason)); faults != nil {
		return h.refuseAgain(c, a, reason, faults[0].Text)
	}
	err = h.acts.Refuse(c.r.Context(), a, c.r.PathValue("code"), reason, c.token(a, v))
	if rule, ok := errors.AsType[*dossier.Rule](err); ok &&
		(rule.Code == dossier.RuleReason || rule.Code == dossier.RuleText) {
		return h.refuseAgain(c, a, reason, c.in(rule.Message))
	}
	if err != nil {
		return err
	}
	return h.afterRefusal(c, a)
}

// refuseAgain shows the submission with what is wrong with the reason beside it.
func (h *intakePages) refuseAgain(c *call, a directory.Account, reason, fault string) error {
	s, err := h.desk.Submission(c.r.Context(), a, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	c.path = "/desk/submissions/" + url.PathEscape(c.r.PathValue("code"))
	return h.showSubmission(c, a, s, reason, []page.Problem{{Field: "reason", Text: fault}})
}

// afterAcceptance is where an acceptance leads: to the fee where somebody has to say what it is, else to the dossier.
func (h *intakePages) afterAcceptance(c *call, a directory.Account, chain digest.Digest) error {
	done := act.Of(act.Accepted).Name
	v, err := h.desk.Dossier(c.r.Context(), a, chain)
	if err != nil {
		return c.seeDone("/desk/dossiers/"+chain.String(), done)
	}
	if why, ok := allowed(v, act.Charged); ok && why == nil && v.Bill != nil && !v.Bill.Said {
		return c.seeDone(actPath(v, act.Charged), done)
	}
	return h.trails.seeDone(c, a, v, done)
}

// afterRefusal leads to the first page, or to the next submission where that is asked for.
func (h *intakePages) afterRefusal(c *call, a directory.Account) error {
	done := act.Of(act.Refused).Name
	p, err := h.lists.List(c.r.Context(), a, view.Filter{Search: c.r.PathValue("code")})
	if err != nil || len(p.Lines) != 1 || !goesOnward(c) {
		return c.seeDone("/desk", done)
	}
	var v view.Dossier
	v.Chain, v.Alias = p.Lines[0].Chain, p.Lines[0].Code
	return h.trails.seeDone(c, a, v, done)
}

func revisions(v view.Dossier) (n int) {
	for _, e := range v.History {
		if e.Kind == act.Revised {
			n++
		}
	}
	return n
}

// correctedSince tells whether the applicant has corrected a submission since the officer's page of it was shown.
func (h *intakePages) correctedSince(c *call, a directory.Account, v url.Values) bool {
	s, err := h.desk.Submission(c.r.Context(), a, c.r.PathValue("code"))
	return err == nil && v.Has("revisions") && v.Get("revisions") != strconv.Itoa(revisions(s))
}
