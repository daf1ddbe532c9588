package portal

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/payment/unpaid"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (h *myPages) dossier(c *site.Request, who env.Citizen) error {
	if _, ok := dossier.NormalCode(c.R.PathValue("code")); !ok {
		return site.ErrNotFound
	}
	v, err := h.portal.MyDossier(c.R.Context(), who, c.R.PathValue("code"))
	if directory.CodeOf(err) == directory.NoLeader {
		return site.Unreached(c)
	}
	if isUnknown(err) && !who.Local {
		return &site.Refusal{Code: http.StatusNotFound, Page: notInAccount(c)}
	}
	if err != nil {
		return err
	}

	head, err := h.headlineOf(c, who, v)
	if err != nil {
		return err
	}
	v.Reason = cmp.Or(v.Reason, rejectionReason(v))
	present.TranslateReasons(c, &v)

	out := h.dossierPage(c, who, v)
	out.Headline, out.kind = present.HeadlineTag(c, head), head.Kind
	if out.Unheard, err = h.unheard(c, who, v); err != nil {
		return err
	}
	if err := h.slots.Dossier.Fill(c, DossierSlot{who, v, &out}); err != nil {
		return err
	}
	h.fillCard(c, v, &out)
	return c.Show(out)
}

// headlineOf is the headline of a dossier, with what this portal knows before its office does.
func (h *myPages) headlineOf(c *site.Request, who env.Citizen, v query.Dossier) (_ headline.Headline, err error) {
	facts := v.HeadlineFacts()
	if facts.Summary.Phase.Asked() {
		facts.Replied, err = h.drafts.ReplyStands(who, v.Chain, v.Ask.ID)
	}
	if err == nil {
		err = h.slots.Headline.Fill(c, HeadlineSlot{v, &facts})
	}
	return headline.Of(facts, c.Now()), err
}

// rejectionReason is the reason of the last rejection. The sheet has none where another office has decided.
func rejectionReason(v query.Dossier) string {
	for _, e := range slices.Backward(v.History) {
		if e.Outcome == dossier.Rejected && e.Note != "" && v.Cause == 0 {
			return e.Note
		}
	}
	return ""
}

// dossierPage has what does not depend on the headline.
func (h *myPages) dossierPage(c *site.Request, who env.Citizen, v query.Dossier) Dossier {
	code, summary := cmp.Or(v.Code, v.Alias), v.Summary()
	out := Dossier{
		Code: code, Procedure: TitleOf(c, who, v), Root: c.OfficeName(v.Office),
		Accepted:  v.Code != "" && v.Code != v.Alias,
		Submitted: v.Submitted.Time(), AcceptedAt: v.Accepted.Time(), AsOf: v.AsOf, Fresh: v.Fresh,

		Due: present.DueOf(c, v), Over: summary.Clock == status.Over, Ask: present.WantedOf(c, v),
		Steps: applicantsSteps(c, v), Unseen: present.UnseenWords(c, v), Forgotten: present.Forgotten(c.Lang, v),
		Groups: append(caseGroups(c, v.Terms, ""), present.FiledGroups(c, v)...),
		Papers: namedPapers(c, v), Results: resultFiles(c, who, v),

		Contacts: c.Lookup.Contacts(c, v.Office, v.Holder), Closed: c.Lookup.ClosedElsewhere(c, v.Office.Code),
		Hours:  c.Lookup.ThisOffice(c).Hours,
		Onward: onward(c, v), Rate: summary.Phase.Ended() && !summary.Phase.Replaced(),
	}
	out.RateNext = summary.Phase == status.Ready && slices.ContainsFunc(v.Results, func(f overview.File) bool {
		return v.ReturnsByDownload(f.Blob)
	})
	out.Standing = withLateAdvice(c.Lang, present.StatusWords(c, summary), out.Due)
	out.Faulted = faulted(out.Papers, v.Ask.Wants)

	if !strings.Contains(out.Procedure, v.Applicant.Name) {
		out.Name = v.Applicant.Name
	}
	if !summary.Phase.Ended() {
		out.Holder = present.HolderName(c, summary, v.Holder)
	}
	if !v.Status.Ended() && v.Outcome != dossier.Rejected {
		out.InPerson = c.In(v.Terms.Delivery.Visit())
	}
	wasFound := v.Status != "" && len(v.Steps)+len(v.Papers) > 0 // more than where it is
	isUntold := v.Decided != 0 && v.Outcome == 0                 // its signed events would tell
	if wasFound && !isUntold && dossier.OwnFrom(v.Corrections) == 0 {
		out.Evidence = DossierURL(c, v) + "/evidence"
	}
	if v.Withdrawable() && who.May(directory.MaySend) == nil {
		out.Withdraw = DossierURL(c, v) + "/withdraw"
	}
	if out.Ask != nil {
		out.Ask.Once, out.Ask.Begin = site.NewOnce(), DossierURL(c, v)+"/reply"
	}

	v.Looks, out.LookPages = site.Paged(c, "/dossiers/"+code, "looks", v.Looks)
	for _, l := range v.Looks {
		out.Looks = append(out.Looks, Look{
			At: env.Millis(l.At), Where: c.OfficeName(l.ShownBy),
			By: present.WhoLooked(c, l), Why: present.WhyLooked(c, l),
		})
	}
	return out
}

// fillCard makes the card below the heading say what goes with the headline, and nothing against it.
func (h *myPages) fillCard(c *site.Request, v query.Dossier, out *Dossier) {
	summary := v.Summary()
	if moves := present.DueMoves(c.Lang, v); len(v.Moves) > 0 && len(moves) > 0 {
		out.Moved = moves[len(moves)-1]
	}

	switch out.kind {
	case headline.Send:
		out.Desk = c.Lookup.Contacts(c, v.Office)
	case headline.Replied:
		showAsReplied(c, v, out)
	case headline.Pay:
		out.Desk = c.Lookup.Contacts(c, v.Office)
		if !summary.Phase.Ended() { // its words say to wait, or to fetch the result
			out.Standing.Means, out.Standing.Do = "", ""
		}
	case headline.InProgress, headline.Late:
		if hasJustReplied(v) {
			out.Standing.Means = c.Lang.T("told.completed.means")
		}
	case headline.PayDuty:
		out.Standing.Means = ""
		out.Desk = c.Lookup.Contacts(c, v.Office)
	case headline.Undelivered:
		out.Desk = c.Lookup.Contacts(c, v.Office)
	case headline.Granted, headline.PartlyGranted, headline.Result:
		out.Main = downloadOf(c, v, out.Results)
		wish := v.Delivery.Wished(v.Applicant, v.Intake)
		if summary.Phase == status.Ready && wish.Method == dossier.AtDesk {
			out.Desk = c.Lookup.Contacts(c, overview.RefTo(cmp.Or(wish.Desk, string(v.Office.Code))))
		}
		if summary.Phase == status.Ready && unpaid.OfSheet(&v.Overview).Unset { // its words say to fetch the result
			out.Standing.Means, out.Standing.Do = "", ""
		}
	case headline.NotGranted:
		if v.Bill != nil && v.Bill.Owed() > 0 || summary.Phase == status.Ready && v.OnPaper() {
			out.Desk = c.Lookup.Contacts(c, v.Office)
		}
		if summary.Post == "" {
			out.Standing.Label, out.Standing.Means, out.Standing.Do = "", "", ""
		}
	case headline.Recalled:
		if !summary.Phase.Ended() {
			break
		}
		out.Desk = c.Lookup.Contacts(c, v.Office)
		if summary.Post != status.PostVoid { // its words say that the result was handed over
			out.Standing = i18n.StateWords{Do: c.Lang.T("state.recalled.ask")}
		}
	}

	out.Onward.Failed = summary.Phase.Failed() || out.kind == headline.NotGranted
	if out.Onward.Failed || out.kind == headline.PartlyGranted {
		out.Reason = present.EndReason(c.Lang, v)
	}
	out.Onward.Withdrawn = v.Cause == dossier.Withdrawn
	if out.Onward.Withdrawn {
		out.Standing.Label = out.Headline.Label
	}
	if summary.Phase.Failed() && out.Reason != "" { // it says more
		out.Standing.Means = ""
	}
	if out.Onward.Failed && len(out.Results) == 0 {
		out.Notice = lastNotice(out.Prints)
	}
}

// hasJustReplied tells whether no step was done since the office has recorded the applicant's reply.
func hasJustReplied(v query.Dossier) bool {
	for _, e := range slices.Backward(v.History) {
		if e.Kind == action.Supplemented || e.StepID != "" {
			return e.Kind == action.Supplemented
		}
	}
	return false
}

// downloadOf leads to the first result that holds and grants something. The print of a paper original is none.
func downloadOf(c *site.Request, v query.Dossier, results []ui.Download) ui.Link {
	for _, f := range results {
		usable := f.Amended.IsZero() && !f.Lost && f.Requirement != dossier.PaperPrint
		if usable && (f.Step == "" || !headline.Rejects(&v.Overview, f.Step)) {
			return ui.Link{URL: f.URL, Label: c.Lang.T("dossier.download")}
		}
	}
	return ui.Link{}
}

// lastNotice is the last letter that says why a dossier has failed, nil for none.
func lastNotice(letters []ui.Print) *ui.Print {
	kinds := []letter.Kind{letter.Refuse, letter.Reject, letter.Stop, letter.Discontinue}
	for _, p := range slices.Backward(letters) {
		isIt := func(k letter.Kind) bool { return strings.Contains(p.A4, "/sheets/"+string(k)+"?") }
		if slices.ContainsFunc(kinds, isIt) {
			return &p
		}
	}
	return nil
}

// showAsReplied keeps a dossier's page from asking for a reply that is on its way.
func showAsReplied(c *site.Request, v query.Dossier, page *Dossier) {
	if page.Ask != nil {
		page.Ask.Sent = c.Lang.T("ask.sent", c.OfficeName(v.Office))
	}
	for i, step := range page.Steps {
		if step.State == ui.StepNow {
			page.Steps[i].Label = page.Headline.Label
		}
	}
}
