package web

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/rectify"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/proposal"
	"motcua/node/sheet"
	"motcua/node/view"
)

// correctionPages let staff correct the details of a dossier.
type correctionPages struct {
	corrections *rectify.Corrections
	dossiers    *dossierPages
}

// rectify shows the details of a dossier as a form, and corrects what was changed in it.
func (h *correctionPages) rectify(c *call, a directory.Account) (err error) {
	typed := url.Values{}
	if c.r.Method == http.MethodPost {
		if typed, err = c.post(); err != nil {
			return err
		}
	}
	v, err := h.dossiers.load(c, a)
	if err != nil {
		return err
	}
	why, offered := allowed(v, act.Rectified)
	switch {
	case !offered:
		return errNotFound
	case why != nil:
		return why
	}
	f := newDetailsForm(c, v, typed)
	if f.ask(); f.stores() {
		e := rectify.Edit{Was: v.Details(), Now: f.now, Reason: multiline(typed, "reason")}
		if err = h.corrections.Correct(c.r.Context(), a, v.Chain, e, c.token(a, typed)); err == nil {
			return c.seeDone(deskPath(v), rectifiedNotice(v))
		}
		if f.refused(err, func(dossier.RuleCode) string { return "" }); f.err != nil {
			return f.err
		}
	}
	form := f.finish("")
	out := page.Rectify{
		Form: page.Form{Once: newOnce(), Problems: form.Problems}, Hidden: form.Hidden,
		Parts: f.parts, Bar: dossierBar(c, v), Lead: c.l.T("rectify.lead"),
		Back: c.base() + deskPath(v), Action: c.base() + actPath(v, act.Rectified),
	}
	if v.IsChild {
		out.Lead = c.l.T("rectify.lead_child", c.name(v.Office))
	}
	if len(v.Results) > 0 {
		out.Warnings = append(out.Warnings, c.l.T("rectify.has_result"))
	}
	sent, err := h.sentCorrection(c, v)
	if err != nil {
		return err
	}
	out.Warnings = append(out.Warnings, sent...)
	viewPapers(c, v)
	return c.show(out)
}

func rectifiedNotice(v view.Dossier) string {
	if v.IsChild {
		return "rectify_sent"
	}
	return act.Of(act.Rectified).Name
}

// sentCorrection says that a correction of this office waits for the root, or was not recorded there.
func (h *correctionPages) sentCorrection(c *call, v view.Dossier) ([]string, error) {
	if !v.IsChild {
		return nil, nil
	}
	r, err := h.corrections.Open(v.Chain)
	if err != nil || r.At == 0 {
		return nil, err
	}
	at := c.l.Time(premises.Millis(r.At))
	words := c.l.T("rectify.declined", at, c.in(r.Declined))
	if r.Waits() {
		words = c.l.T("rectify.waits", at, c.name(v.Office))
	}
	var values []string
	for _, row := range changeRows(c, rectify.Changes(c.l, v.Procedure, r.Correction.Was, r.Correction.Now)) {
		values = append(values, row.Label+": "+row.Value)
	}
	return []string{words + " " + strings.Join(values, "; ") + "."}, nil
}

// detailWarnings are what an officer must know of the details of a dossier before working on it.
func (h *correctionPages) detailWarnings(c *call, v view.Dossier) ([]string, error) {
	out, err := h.sentCorrection(c, v)
	if isEmpty(v) && !v.Status.Ended() {
		out = append(out, c.l.T("rectify.empty"))
	}
	if correctedAfterResult(c, v) {
		out = append(out, c.l.T("rectify.after_result"))
	} else if mayHaveCrossedResult(c, v) {
		out = append(out, c.l.T("rectify.crossed_result"))
	}
	return out, err
}

// isEmpty tells that a dossier has no paper, no file and no answer.
func isEmpty(v view.Dossier) bool {
	answers := strings.Trim(string(v.Answers), "{} ")
	return len(v.Papers)+len(v.Details().Papers) == 0 && answers == ""
}

// lastResult is the event that gave the last result; zero for none.
func lastResult(v view.Dossier) (given sheet.Event) {
	for _, e := range v.History {
		gives := e.Kind == act.Registered || len(v.Results) > 0 && (e.Kind == act.Decided || e.Kind == act.Corrected)
		if gives && e.At >= given.At {
			given = e
		}
	}
	return given
}

// correctedInSubstance tells whether some of the corrections have changed something that a result can bear.
func correctedInSubstance(c *call, v view.Dossier, counts func(dossier.Correction) bool) bool {
	some := slices.DeleteFunc(slices.Clone(v.Corrections), func(k dossier.Correction) bool { return !counts(k) })
	return slices.ContainsFunc(rectify.Net(c.l, v.Procedure, some), rectify.Change.OfSubstance)
}

// correctedAfterResult tells that something which a result can bear was corrected since the last one was given.
func correctedAfterResult(c *call, v view.Dossier) bool {
	given := int64(lastResult(v).At)
	return given > 0 && correctedInSubstance(c, v, func(k dossier.Correction) bool { return k.At >= given })
}

// mayHaveCrossedResult tells of such a correction that was made elsewhere while the deciding office had the dossier.
// No chain says when it arrived there: a cut line or a node that waits for its upgrade holds it up.
func mayHaveCrossedResult(c *call, v view.Dossier) bool {
	given, asked := lastResult(v), int64(0)
	for _, e := range v.History {
		if e.Kind == act.Requested && e.To.Code == given.Office.Code && e.At <= given.At {
			asked = int64(e.At)
		}
	}
	return given.Child && !v.Status.Ended() && correctedInSubstance(c, v, func(k dossier.Correction) bool {
		return k.At >= asked && k.From.Office != string(given.Office.Code)
	})
}

// correctionGroups show each correction with its reason, and its values before and after.
func correctionGroups(c *call, v view.Dossier) (out []page.Group) {
	for _, k := range v.Corrections {
		by := k.By
		if k.From.Office != "" {
			by += ", " + c.lookup.officeName(c, directory.OfficeCode(k.From.Office))
		}
		rows := filledRows(c.l, "rectify.by", by, "rectify.reason", k.Reason)
		out = append(out, page.Group{
			Title: c.l.T("rectify.title", c.l.Time(premises.Millis(k.At))),
			Rows:  append(rows, historyRows(c, rectify.Changes(c.l, v.Procedure, k.Was, k.Now))...),
		})
	}
	return out
}

// historyRows count the answers of a form that was entered later, if they are many: the page shows that form above.
func historyRows(c *call, all []rectify.Change) []page.Row {
	const mostListed = 12
	rest := slices.DeleteFunc(slices.Clone(all), func(ch rectify.Change) bool { return ch.OfAnswer() && ch.Was == "" })
	if added := len(all) - len(rest); added > mostListed {
		count := page.Row{Label: c.l.T("counter.form"), Value: c.l.T("rectify.entered", added)}
		return append(changeRows(c, rest), count)
	}
	return changeRows(c, all)
}

func changeRows(c *call, all []rectify.Change) (out []page.Row) {
	for _, ch := range all {
		out = append(out, page.Row{Label: ch.Label, Value: ch.Words(c.l)})
	}
	return out
}

// draftCorrections tell specialist and signatory what was corrected since a draft was made, with both values.
func draftCorrections(c *call, k *proposal.Case) (out []string) {
	for _, row := range changeRows(c, k.Corrected(c.l)) {
		out = append(out, c.l.T("rectify.draft", row.Label, row.Value))
	}
	if len(out) > 0 && k.Proposal.Stage == proposal.Outdated {
		out = slices.Insert(out, 0, c.l.T("rectify.draft_do"))
	}
	if len(out) > maxDraftCorrections+1 {
		out = append(out[:maxDraftCorrections], c.l.T("rectify.draft_more", len(out)-maxDraftCorrections))
	}
	return out
}

// maxDraftCorrections bounds the lines above a draft: entering a whole form corrects dozens of values.
const maxDraftCorrections = 12

// correctionNews tells an applicant of the last correction.
func correctionNews(c *call, v view.Dossier) []string {
	if n := len(v.Corrections); n > 0 {
		return []string{c.l.T("rectify.mine", c.l.Time(premises.Millis(v.Corrections[n-1].At)))}
	}
	return nil
}

// onPaperField asks whether a paper that was asked for was brought on paper. Nothing is chosen in advance.
func onPaperField(x *actCall, slot, name string, w dossier.Want) page.Field {
	f := page.Field{
		Name: office.OnPaper + slot, Label: x.l.T("rectify.on_paper", name), Kind: page.SelectField, Optional: true,
	}
	kinds := office.PaperKinds(x.shown.Procedure, w)
	for _, kind := range append(countNames[:], "shown") {
		f.Options = append(f.Options, page.Option{
			Value: kind, Label: handedWords(x.l, kinds[kind]), Chosen: x.typed.Get(f.Name) == kind,
		})
	}
	return f
}
