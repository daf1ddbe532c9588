package desk

import (
	"errors"
	"net/url"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/present"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/office"
	"motcua/node/view"
)

// intakePages let the desk accept or refuse a submission.
type intakePages struct {
	slots        *Slots
	team         *teamPages
	trails       *Trails
	acts         *office.Acts
	desk         *view.Desk
	dossierPages *DossierPages
	lists        *view.Lists
}

func (h *intakePages) submission(c *site.Request, a directory.Account) error {
	v, err := h.desk.Submission(c.R.Context(), a, c.R.PathValue("code"))
	if directory.CodeOf(err) == directory.Conflict {
		return h.settled(c, a)
	}
	if err != nil {
		return err
	}
	return h.showSubmission(c, a, v, "", nil)
}

// settled goes from a submission that was accepted or refused meanwhile to its dossier.
func (h *intakePages) settled(c *site.Request, a directory.Account) error {
	p, err := h.lists.List(c.R.Context(), a, view.Filter{Search: c.R.PathValue("code")})
	if err != nil || len(p.Lines) == 0 {
		return site.ErrNotFound
	}
	return c.RedirectDone("/desk/dossiers/"+p.Lines[0].Chain.String(), c.Notice())
}

func (h *intakePages) showSubmission(
	c *site.Request, a directory.Account, v view.Dossier, reason string, faults []ui.Problem,
) error {
	h.trails.enter(c, a, v.Chain)
	out := Submission{
		Form: ui.Form{Once: site.NewOnce(), Problems: faults}, OnceRefuse: site.NewOnce(), Bar: DossierBar(c, v),
		Groups: h.dossierPages.Groups(c, v), Team: h.team.teamwork(c, a, v.Chain),
		Slots: PapersOf(c, v), Today: c.Due(v.Due.Time(), present.ExplainDue(c.Lang, v.Due.Time(), v.Explanation), false),
		Reason: ui.ReasonField(c.Lang, reason).With(faults), Grounds: GroundFields(c, act.Refused, v, ""),
	}
	if out.Revisions = revisions(v); out.Revisions > 0 {
		out.Warnings = append(out.Warnings, c.Lang.T("correct.desk"))
	}
	for _, s := range out.Slots {
		if len(s.Files) == 0 && !s.Optional && !s.OnPaper {
			out.Warnings = append(out.Warnings, c.Lang.T("submission.short", s.Name))
		}
	}
	out.Ask, out.Told = present.WantedOf(c, v), present.ToldOf(c.Lang, v.Told)
	if why, _ := Allowed(v, act.Accepted); why != nil {
		out.Wait = c.In(why.Message)
	}
	if why, _ := Allowed(v, act.Refused); why != nil {
		out.Deny = c.In(why.Message)
	}
	for _, button := range h.dossierPages.acts(c, v) {
		if button.URL != "" {
			out.Acts = append(out.Acts, button)
		}
	}
	if err := h.slots.Submission.Fill(c, DossierSlot[Submission]{a, v, &out}); err != nil {
		return err
	}
	return c.Show(out)
}

func (h *intakePages) accept(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if h.correctedSince(c, a, v) {
		return c.RedirectDone("/desk/submissions/"+url.PathEscape(c.R.PathValue("code")), "corrected_since")
	}
	code, err := h.acts.Accept(c.R.Context(), a, c.R.PathValue("code"), c.Token(a, v))
	if err != nil {
		return err
	}
	p, err := h.lists.List(c.R.Context(), a, view.Filter{Search: code})
	if err != nil || len(p.Lines) == 0 {
		return c.RedirectDone("/desk", act.Of(act.Accepted).Name)
	}
	return h.afterAcceptance(c, a, p.Lines[0].Chain)
}

func (h *intakePages) refuse(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if h.correctedSince(c, a, v) {
		return c.RedirectDone("/desk/submissions/"+url.PathEscape(c.R.PathValue("code")), "corrected_since")
	}
	reason := WithGround(v, site.Multiline(v, "reason"))
	if reason == "" {
		return h.refuseAgain(c, a, reason, c.Lang.T("fault.reason"))
	}
	if faults := ui.Overlong(c.Lang, ui.ReasonField(c.Lang, reason)); faults != nil {
		return h.refuseAgain(c, a, reason, faults[0].Text)
	}
	err = h.acts.Refuse(c.R.Context(), a, c.R.PathValue("code"), reason, c.Token(a, v))
	if rule, ok := errors.AsType[*dossier.Rule](err); ok &&
		(rule.Code == dossier.RuleReason || rule.Code == dossier.RuleText) {
		return h.refuseAgain(c, a, reason, c.In(rule.Message))
	}
	if err != nil {
		return err
	}
	return h.afterRefusal(c, a)
}

// refuseAgain shows the submission with what is wrong with the reason beside it.
func (h *intakePages) refuseAgain(c *site.Request, a directory.Account, reason, fault string) error {
	s, err := h.desk.Submission(c.R.Context(), a, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	c.OwnPath = "/desk/submissions/" + url.PathEscape(c.R.PathValue("code"))
	return h.showSubmission(c, a, s, reason, []ui.Problem{{Field: "reason", Text: fault}})
}

// afterAcceptance is where an acceptance leads: to the fee where somebody has to say what it is, else to the dossier.
func (h *intakePages) afterAcceptance(c *site.Request, a directory.Account, chain digest.Digest) error {
	done := act.Of(act.Accepted).Name
	v, err := h.desk.Dossier(c.R.Context(), a, chain)
	if err != nil {
		return c.RedirectDone("/desk/dossiers/"+chain.String(), done)
	}
	if why, ok := Allowed(v, act.Charged); ok && why == nil && v.Bill != nil && !v.Bill.Said {
		return c.RedirectDone(ActPath(v, act.Charged), done)
	}
	return h.trails.SeeDone(c, a, v, done)
}

// afterRefusal leads to the first page, or to the next submission where that is asked for.
func (h *intakePages) afterRefusal(c *site.Request, a directory.Account) error {
	done := act.Of(act.Refused).Name
	p, err := h.lists.List(c.R.Context(), a, view.Filter{Search: c.R.PathValue("code")})
	if err != nil || len(p.Lines) != 1 || !goesOnward(c) {
		return c.RedirectDone("/desk", done)
	}
	var v view.Dossier
	v.Chain, v.Alias = p.Lines[0].Chain, p.Lines[0].Code
	return h.trails.SeeDone(c, a, v, done)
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
func (h *intakePages) correctedSince(c *site.Request, a directory.Account, v url.Values) bool {
	s, err := h.desk.Submission(c.R.Context(), a, c.R.PathValue("code"))
	return err == nil && v.Has("revisions") && v.Get("revisions") != strconv.Itoa(revisions(s))
}
