package correction

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/correction"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/approval"
	"motcua/node/store/env"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// correctionPages let staff correct the details of a dossier.
type correctionPages struct {
	behalf      *account.BehalfPages
	corrections *correction.Corrections
	dossiers    *desk.DossierPages
	slot        *site.Slot[FormSlot]
}

// rectify shows the details of a dossier as a form, and corrects what was changed in it.
func (h *correctionPages) rectify(c *site.Request, a directory.Account) (err error) {
	typed := url.Values{}
	if c.R.Method == http.MethodPost {
		if typed, err = c.Post(); err != nil {
			return err
		}
	}
	v, err := h.dossiers.Load(c, a)
	if err != nil {
		return err
	}
	why, offered := desk.Allowed(v, action.Rectified)
	switch {
	case !offered:
		return site.ErrNotFound
	case why != nil:
		return why
	}
	taken := ui.Take(typed)
	f := newDetailsForm(c, v, typed)
	if taken != "" {
		f.Grew = true
		f.GoTo(taken)
	}
	if f.ask(); f.Stores() {
		e := correction.Edit{Was: v.Details(), Now: f.now, Reason: site.Multiline(typed, "reason")}
		if err = h.correct(c, a, v, e, c.Token(a, typed)); err == nil {
			return c.RedirectDone(desk.DossierPath(v), rectifiedNotice(v))
		}
		if errors.Is(err, account.ErrAsked) {
			return nil
		}
		if f.Refused(err, func(dossier.RuleCode) string { return "" }); f.Err != nil {
			return f.Err
		}
	}
	form := f.Finish("name")
	out := correctionPage{
		Form: site.NewForm(form.Problems...), Hidden: form.Hidden,
		Parts: f.Parts, Bar: desk.DossierBar(c, v), Lead: c.Lang.T("rectify.lead"),
		Back: c.DeskURL(v.Chain), Action: c.Base() + desk.ActPath(v, action.Rectified),
	}
	if v.IsChild {
		out.Lead = c.Lang.T("rectify.lead_child", c.OfficeName(v.Office))
	}
	if why, offered := desk.Allowed(v, action.EndedInError); offered && why == nil {
		out.InError = desk.ActURL(c, v, action.EndedInError)
	}
	if len(v.Results) > 0 {
		out.Warnings = append(out.Warnings, c.Lang.T("rectify.has_result"))
	}
	sent, err := h.sentCorrection(c, v)
	if err != nil {
		return err
	}
	out.Warnings = append(out.Warnings, sent...)
	slot := FormSlot{Dossier: v, Typed: typed, Filling: &out.Filling}
	for _, part := range out.Parts {
		slot.Fields = append(slot.Fields, part.Controls()...)
	}
	if err := h.slot.Fill(c, slot); err != nil {
		c.Log.Error("a correction is asked for without proposals", "err", err)
	}
	return h.dossiers.ShowBeside(c, a, v, desk.PapersTab, out)
}

func rectifiedNotice(v query.Dossier) string {
	if v.IsChild {
		return "rectify_sent"
	}
	return action.Of(action.Rectified).Name
}

// sentCorrection says that a correction of this office waits for the root, or was not recorded there.
func (h *correctionPages) sentCorrection(c *site.Request, v query.Dossier) ([]string, error) {
	if !v.IsChild {
		return nil, nil
	}
	r, err := h.corrections.Open(v.Chain)
	if err != nil || r.At == 0 {
		return nil, err
	}
	at := c.Lang.Time(env.Millis(r.At))
	words := c.Lang.T("rectify.declined", at, c.In(r.Declined))
	if r.Waits() {
		words = c.Lang.T("rectify.waits", at, c.OfficeName(v.Office))
	}
	var values []string
	for _, row := range present.ChangeRows(c,
		correction.Changes(c.Lang, v.Procedure, r.Correction.Was, r.Correction.Now)) {
		values = append(values, row.Label+": "+row.Value)
	}
	return []string{words + " " + strings.Join(values, "; ") + "."}, nil
}

// detailWarnings are what an officer must know of the details of a dossier before working on it.
func (h *correctionPages) detailWarnings(c *site.Request, v query.Dossier) ([]string, error) {
	out, err := h.sentCorrection(c, v)
	if isEmpty(v) && !v.Status.Ended() {
		out = append(out, c.Lang.T("rectify.empty"))
	}
	return out, err
}

// isEmpty tells that a dossier has no paper, no file and no answer.
func isEmpty(v query.Dossier) bool {
	answers := strings.Trim(string(v.Answers), "{} ")
	return len(v.Papers)+len(v.Details().Papers) == 0 && answers == ""
}

// DraftCorrections tell specialist and signatory what was corrected since a draft was made, with both values.
func DraftCorrections(c *site.Request, k *approval.Case) (out []string) {
	for _, row := range present.ChangeRows(c, k.Corrected(c.Lang)) {
		out = append(out, c.Lang.T("rectify.draft", row.Label, row.Value))
	}
	if len(out) > 0 && k.Proposal.Stage == approval.Outdated {
		out = slices.Insert(out, 0, c.Lang.T("rectify.draft_do"))
	}
	if len(out) > maxDraftCorrections+1 {
		out = append(out[:maxDraftCorrections], c.Lang.T("rectify.draft_more", len(out)-maxDraftCorrections))
	}
	return out
}

// maxDraftCorrections bounds the lines above a draft: entering a whole form corrects dozens of values.
const maxDraftCorrections = 12

// correctionNews tells an applicant of the last correction.
func correctionNews(c *site.Request, v query.Dossier) []string {
	if n := len(v.Corrections); n > 0 {
		return []string{c.Lang.T("rectify.mine", c.Lang.Time(env.Millis(v.Corrections[n-1].At)))}
	}
	return nil
}
