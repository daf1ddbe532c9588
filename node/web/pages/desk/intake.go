package desk

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/query"
	"motcua/node/casework/warnings"
	"motcua/node/catalogue/entered"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/localterms"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/store/peer"
	"motcua/node/web/pages/account"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// intakePages let the desk accept or refuse a submission.
type intakePages struct {
	*DossierPages
	behalf *account.BehalfPages
	acts   *office.Acts
}

func submissionPath(code string) string { return "/desk/submissions/" + url.PathEscape(code) }

// undecided loads the submission of the address for a page.
func (h *intakePages) undecided(show func(*site.Request, directory.Account, query.Dossier) error) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		v, err := h.desk.Submission(c.R.Context(), a, c.R.PathValue("code"))
		if directory.CodeOf(err) == directory.Conflict {
			return h.settled(c, a)
		}
		if err != nil {
			return err
		}
		h.trails.enter(c, a, v.Chain)
		return show(c, a, v)
	}
}

// settled goes from a submission that was accepted or refused meanwhile to its dossier.
func (h *intakePages) settled(c *site.Request, a directory.Account) error {
	p, err := h.lists.List(c.R.Context(), a, query.Filter{Search: c.R.PathValue("code")})
	if err != nil || len(p.Lines) == 0 {
		return site.ErrNotFound
	}
	return c.RedirectDone("/desk/dossiers/"+p.Lines[0].Chain.String(), c.Notice())
}

// addAcceptance turns the page of a dossier into that of a submission.
func addAcceptance(c *site.Request, v query.Dossier, out *DeskDossier) {
	out.Evidence, out.Due = "", c.Due(v.Due.Time(), present.ExplainDue(c.Lang, v.Due.Time(), v.Explanation), false)
	if out.Due != nil {
		out.Due.Label = c.Lang.T("submission.due")
	}
	if len(v.Steps) == 0 { // it has no chain yet
		for _, s := range v.Procedure.Route {
			out.Steps = append(out.Steps, ui.Step{Title: c.In(s.Name), State: ui.StepTodo})
		}
	}
	if len(out.Steps) > 0 && out.Team.InProgress {
		out.Steps[0].Label = "" // the line names who holds it
	}
	if revisions(v) > 0 {
		out.Warnings = append(out.Warnings, c.Lang.T("correct.desk"))
	}
	at := c.Base() + submissionPath(v.Alias)
	wait, _ := Allowed(v, action.Accepted)
	deny, _ := Allowed(v, action.Refused)
	if why := cmp.Or(deny, wait); why != nil {
		out.Unaccepted = c.Lang.T("submission.barred", c.In(why.Message))
	} else {
		out.Accept = &Acceptance{Once: site.NewOnce(), Action: at + "/accept", Revisions: revisions(v), Due: out.Due}
		addEnteredTerms(c, &v, out.Accept)
	}
	if deny == nil {
		out.Acts = append(out.Acts, ui.Act{Label: c.Lang.T("act.refuse"), URL: at + "/refuse"})
	}
}

// addEnteredTerms shows what a filing without terms would be accepted under, or where to enter that.
func addEnteredTerms(c *site.Request, v *query.Dossier, out *Acceptance) {
	if v.ProcVersion != localterms.Unentered {
		return
	}
	out.Enter = c.Base() + "/desk/counter/enter?" + url.Values{"code": {v.ProcCode}, "submission": {v.Alias}}.Encode()

	p, has := termsAt(c, nil, string(c.Here), v.ProcCode)
	if !has {
		return
	}

	out.Terms, out.Version = present.EnteredRows(c, &p), p.Version
	if !localterms.IsVersion(p.Version) { // the catalogue has it by now
		out.Enter = ""
	} else if due, why, err := c.Routes.Env.Due(c.Now(), p.Limit); err == nil {
		out.Due = c.Due(due, present.ExplainDue(c.Lang, due, why), false)
	}
}

// termsAt returns the procedure under which an office would accept a filing without terms today, false for none.
// Only another office needs the asker.
func termsAt(c *site.Request, asker *peer.Asker, office, code string) (directory.Procedure, bool) {
	memory := entered.Memory{Env: c.Routes.Env, Asker: asker}
	if p, inForce := memory.Catalogue.Current(code, c.Date()); inForce {
		return p, true
	}

	r, has := memory.Of(c.R.Context(), office, code)
	return r.Entry.Procedure(), has
}

// otherTerms warns if a department has entered other terms for its counter than the centre, under whose entry a filing
// without terms is accepted.
func (h *DossierPages) otherTerms(c *site.Request, v *query.Dossier) []string {
	if v.ProcVersion != localterms.Unentered || v.InCharge == "" {
		return nil
	}

	office := c.Routes.StandsFor(directory.OfficeCode(v.InCharge))
	own, has := termsAt(c, h.asker, string(office), v.ProcCode)
	if !has {
		return nil
	}
	centres, has := termsAt(c, h.asker, string(v.Office.Code), v.ProcCode)
	if has && slices.Equal(present.EnteredRows(c, &own), present.EnteredRows(c, &centres)) {
		return nil
	}

	limit, fee, documents := present.EnteredTerms(c, &own)
	return []string{c.Lang.T("inbox.other_terms",
		c.Lookup.OfficeName(c, office), limit, fee, strings.Join(documents, "; "), c.OfficeName(v.Office))}
}

// termsChanged tells whether an office would accept under other terms than the officer's page has shown.
func termsChanged(c *site.Request, asker *peer.Asker, office, code string, posted url.Values) bool {
	if !posted.Has("terms") {
		return false
	}
	p, _ := termsAt(c, asker, office, code)
	return posted.Get("terms") != fmt.Sprint(p.Version)
}

func (h *intakePages) askRefusal(c *site.Request, a directory.Account, v query.Dossier) error {
	if why, _ := Allowed(v, action.Refused); why != nil {
		return why
	}
	return h.showRefusal(c, a, v, nil, nil)
}

func (h *intakePages) showRefusal(
	c *site.Request, a directory.Account, v query.Dossier, typed url.Values, faults []ui.Problem,
) error {
	fields := append(GroundFields(c, action.Refused, v, typed.Get("standard")),
		ui.ReasonField(c.Lang, site.Multiline(typed, "reason")))
	form := NewDo(c, v, c.Base()+submissionPath(v.Alias)+"/refuse", faults, fields...)
	form.Heading, form.Button, form.Danger = c.Lang.T("act.refuse"), c.Lang.T("act.refuse_do"), true
	form.Hidden = ui.Hidden("revisions", strconv.Itoa(revisions(v)))
	return h.ShowBeside(c, a, v, PapersTab, form)
}

func (h *intakePages) accept(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if notice := h.changedSince(c, a, v); notice != "" {
		return c.RedirectDone(submissionPath(c.R.PathValue("code")), notice)
	}

	demands := waitingTerms(c, h.acts.Ledger, c.R.PathValue("code"))
	fee, faults := h.slots.Fee.Read(c.Lang, demands.Procedure, v, "")
	if faults != nil {
		return h.askFeeAgain(c, a, demands, v, faults)
	}

	code, err := h.acceptConfirmed(c, a, v, fee)
	if faults := feeFaults(c, err); faults != nil {
		return h.askFeeAgain(c, a, demands, v, faults)
	}
	if errors.Is(err, account.ErrAsked) {
		return nil
	}
	if warnings.Arrived(err) {
		return h.undecided(h.showArrived)(c, a)
	}
	if err != nil {
		return err
	}
	p, err := h.lists.List(c.R.Context(), a, query.Filter{Search: code})
	if err != nil || len(p.Lines) == 0 {
		return c.RedirectDone("/desk", action.Of(action.Accepted).Name)
	}
	return h.afterAcceptance(c, a, p.Lines[0].Chain)
}

// acceptConfirmed asks for a confirmation if the officer has sent the offer by whose code the submission was filed.
func (h *intakePages) acceptConfirmed(
	c *site.Request, a directory.Account, v url.Values, fee payment.Choice,
) (code string, err error) {
	alias := c.R.PathValue("code")
	accept := func() (err error) {
		code, err = h.acts.AcceptWithFee(Showing(c, a, v), a, alias, fee, c.Token(a, v))
		return err
	}
	var sender string
	w, err := h.acts.Ledger.LoadUndecided("accept", alias)
	if err == nil { // otherwise Accept refuses, or answers a repeat
		if sender, err = h.behalf.Service.OfferSender(w.Submission, w.State.Corrections); err != nil {
			return "", err
		}
	}
	if sender != a.Name {
		err = accept()
		return code, err
	}
	if err := h.acts.Rights.RequireSight("accept", a, w.Procedure, w.ProcVersion); err != nil {
		return "", err
	}
	who := w.Submission.Applicant
	action := dualcontrol.Action{Kind: dualcontrol.AnswerOffer, Name: who.Name, Identity: who.Identity, Detail: w.Exact}
	err = h.behalf.Do(c, a, action, accept)
	return code, err
}

// showArrived shows a submission again, with a warning that its page lacked.
func (h *intakePages) showArrived(c *site.Request, a directory.Account, v query.Dossier) error {
	p, err := h.Page(c, a, v)
	if err != nil {
		return err
	}
	p.Warnings = append(p.Warnings, c.Lang.T("warning.arrived"))
	c.OwnPath = submissionPath(v.Alias)
	c.Status = http.StatusConflict
	return c.Show(p)
}

func (h *intakePages) refuse(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if notice := h.changedSince(c, a, v); notice != "" {
		return c.RedirectDone(submissionPath(c.R.PathValue("code")), notice)
	}
	reason := WithGround(v, site.Multiline(v, "reason"))
	if reason == "" {
		return h.refuseAgain(c, a, v, c.Lang.T("fault.reason"))
	}
	if faults := ui.Overlong(c.Lang, ui.ReasonField(c.Lang, reason)); faults != nil {
		return h.refuseAgain(c, a, v, faults[0].Text)
	}
	err = h.acts.Refuse(c.R.Context(), a, c.R.PathValue("code"), reason, c.Token(a, v))
	if rule, ok := errors.AsType[*dossier.Rule](err); ok &&
		(rule.Code == dossier.RuleReason || rule.Code == dossier.RuleText) {
		return h.refuseAgain(c, a, v, c.In(rule.Message))
	}
	if err != nil {
		return err
	}
	return h.afterRefusal(c, a)
}

// refuseAgain shows the submission with what is wrong with the reason beside it.
func (h *intakePages) refuseAgain(c *site.Request, a directory.Account, typed url.Values, fault string) error {
	s, err := h.desk.Submission(c.R.Context(), a, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	h.trails.enter(c, a, s.Chain)
	return h.showRefusal(c, a, s, typed, []ui.Problem{{Field: "reason", Text: fault}})
}

// afterAcceptance is where an acceptance leads: to the dossier.
func (h *intakePages) afterAcceptance(c *site.Request, a directory.Account, chain digest.Digest) error {
	done := action.Of(action.Accepted).Name
	v, err := h.desk.Dossier(c.R.Context(), a, chain)
	if err != nil {
		return c.RedirectDone("/desk/dossiers/"+chain.String(), done)
	}
	return h.trails.SeeDone(c, a, v, done)
}

// afterRefusal leads to the first page, or to the next submission where that is asked for.
func (h *intakePages) afterRefusal(c *site.Request, a directory.Account) error {
	done := action.Of(action.Refused).Name
	p, err := h.lists.List(c.R.Context(), a, query.Filter{Search: c.R.PathValue("code")})
	if err != nil || len(p.Lines) != 1 || !goesOnward(c) {
		return c.RedirectDone("/desk", done)
	}
	var v query.Dossier
	v.Chain, v.Alias = p.Lines[0].Chain, p.Lines[0].Code
	return h.trails.SeeDone(c, a, v, done)
}

func revisions(v query.Dossier) (n int) {
	for _, e := range v.History {
		if e.Kind == action.Revised {
			n++
		}
	}
	return n
}

// changedSince names what has changed in a submission since the officer's page of it was shown, "" for nothing.
func (h *intakePages) changedSince(c *site.Request, a directory.Account, v url.Values) (notice string) {
	s, err := h.desk.Submission(c.R.Context(), a, c.R.PathValue("code"))
	switch {
	case err != nil:
		return ""
	case v.Has("revisions") && v.Get("revisions") != strconv.Itoa(revisions(s)):
		return "corrected_since"
	case termsChanged(c, nil, string(c.Here), s.ProcCode, v):
		return "terms_since"
	}
	return ""
}
