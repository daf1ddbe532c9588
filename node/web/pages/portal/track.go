package portal

import (
	"errors"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// trackPages are the one way to a dossier for whoever has its code. Four digits show how far it is. Its secret opens
// it, and so does a one-time code, for which the whole telephone number asks.
type trackPages struct {
	*guestPages
	slots *Slots

	portal *query.Portal
}

func (h *trackPages) track(c *site.Request) error {
	h.auth.Greet(c)
	code := signedqr.CodeIn(site.Typed(c.R.URL.Query(), "code"))
	if code == "" {
		return askCode(c, "", "", nil)
	}

	path, err := h.pathOf(c, code, true)
	if err != nil {
		return err
	}
	if path != "" {
		return c.Redirect(path)
	}
	return askCode(c, code, "", nil)
}

func askCode(c *site.Request, code, proof string, faults []ui.Problem) error {
	c.OwnPath = "/track"
	if code != "" {
		c.OwnPath += "?code=" + url.QueryEscape(code)
	}

	fields := ui.TrackFields(c.Lang, code, "")
	fields[1] = ProofField(c.Lang, "last", proof)
	fields[1].Hint = c.Lang.T("track.proof_hint")
	fields[1].Focus = code != "" && len(faults) == 0
	return c.Show(Track{Form: site.NewForm(faults...), Fields: ui.Beside(fields, faults)})
}

// pathOf is where a code leads without a proof, "" for nowhere: to a booking, complaint or offer, or to one of the
// reader's own dossiers.
func (h *trackPages) pathOf(c *site.Request, typed string, orOwn bool) (string, error) {
	other := &OtherCode{Code: typed}
	if err := h.slots.OtherCode.Fill(c, other); err != nil || other.Path != "" || !orOwn {
		return other.Path, err
	}

	code, _ := dossier.NormalCode(typed)
	who, known := h.auth.SignedIn(c)
	if visit, visiting := h.auth.Guest(c); visiting {
		who, known = h.guests.OwnerOfDossier(c.R.Context(), visit, code), true
	}
	if !known || code == "" {
		return "", nil
	}

	own, _, err := h.portal.MyDossiers(c.R.Context(), who)
	if slices.ContainsFunc(own, func(t query.Track) bool { return t.Code == code || t.Alias == code }) {
		return "/dossiers/" + code, nil
	}
	return "", err
}

// trackDo shows where a dossier is. It answers by itself: the four digits belong in no address.
func (h *trackPages) trackDo(c *site.Request) error {
	h.auth.Greet(c)
	v, err := c.Post()
	if err != nil {
		return err
	}

	typed := site.Typed(v, "last")
	code, last, faults := TypedProof(c.Lang, v)
	if i := len(faults) - 1; i >= 0 && faults[i].Field == "last" {
		faults[i].Text = c.Lang.T("track.no_proof")
	}

	path, err := h.pathOf(c, code, typed == "")
	switch {
	case err != nil:
		return err
	case path != "":
		return c.Redirect(path)
	case slip.IsSecret(typed) && len(faults) > 0:
		return h.openBy(c, url.Values{"code": {code}, "secret": {typed}, "once": v["once"]})
	}

	var misshapen []ui.Problem // said only if the system before did not give this code either
	if _, mayBeEarlier := dossier.EarlierAlias(code); mayBeEarlier && len(faults) == 1 && faults[0].Field == "code" {
		misshapen = append(faults, ui.FaultAt(c.Lang, "last", "earlier.check")...)
	} else if len(faults) > 0 {
		return askCode(c, code, typed, faults)
	}

	var t query.Track
	var opens bool
	err = site.Guess(c, h.limiter, site.FourDigits, code, func() (err error) {
		t, err = h.portal.Track(c.R.Context(), code, last)
		opens, err = h.openByPhone(c, url.Values{"code": {code}, "phone": {typed}, "once": v["once"]}, err)
		return err
	})

	switch {
	case opens:
		return h.sayRefusal(c, code, typed, err)
	case misshapen != nil && directory.CodeOf(err) == directory.Denied:
		return askCode(c, code, typed, misshapen)
	case err != nil:
		if faults, err = TrackFault(c.Lang, err); err != nil {
			return err
		}
		return askCode(c, code, typed, append(faults, misshapen...))
	case v.Has("calendar"):
		return sendCalendar(c, t)
	}
	return h.show(c, t, code, last)
}

// openByPhone goes on with a whole telephone number, after tracking has ended with an error or without. It opens a
// draft, or asks for a dossier's one-time code. Where it does neither, it returns false and that error.
func (h *trackPages) openByPhone(c *site.Request, v url.Values, tracking error) (opens bool, _ error) {
	proof, faults := typedProof(c.Lang, v)
	if len(faults) > 0 || proof.Phone == "" {
		return false, tracking
	}

	if tracking == nil {
		return h.find(c, proof, v.Get("once")) == nil, nil
	}

	_, notOfDraft := dossier.ParseSubmissionCode(proof.Code)
	unknown := directory.CodeOf(tracking) == directory.Denied || env.OutOfReach(tracking)
	if !unknown || notOfDraft != nil {
		return false, tracking
	}
	return true, h.find(c, proof, v.Get("once"))
}

func (h *trackPages) show(c *site.Request, t query.Track, code, last string) error {
	out := h.tracked(c, t)
	out.Once = site.NewOnce()
	out.Contacts = c.Lookup.Contacts(c, t.Office, t.Holder)
	if alias, _ := dossier.EarlierAlias(code); t.Alias == alias && t.Code != input.Code(code) {
		out.Earlier, code = input.Code(code), t.Code
	}

	if t.Summary().Phase != status.InError { // nothing opens that any more
		secret := ProofField(c.Lang, "phone", "")
		secret.Label, secret.Hint = c.Lang.T("open.secret"), c.Lang.T("open.secret_hint")
		out.Open = []ui.Field{secret}
	}
	out.Typed = code
	if hasDate(t) {
		out.Calendar = []ui.Row{{Label: "code", Value: code}, {Label: "last", Value: last}}
	}

	if err := h.slots.Tracked.Fill(c, TrackedSlot{code, t, &out}); err != nil {
		return err
	}
	return c.Show(out)
}

// TypedProof reads a code and the digits that go with it.
func TypedProof(l i18n.Lang, v url.Values) (code, last string, faults []ui.Problem) {
	code = signedqr.CodeIn(site.Typed(v, "code"))
	last, four := site.LastFour(site.Typed(v, "last"))
	if _, ok := dossier.NormalCode(code); !ok {
		faults = append(faults, ui.FaultAt(l, "code", "fault.code")...)
	}
	if !four {
		faults = append(faults, ui.FaultAt(l, "last", "fault.last")...)
	}
	return code, last, faults
}

// TrackFault words an answer that is no dossier; the error is one that is no answer.
func TrackFault(l i18n.Lang, err error) ([]ui.Problem, error) {
	if errors.As(err, new(*ledger.DossierLost)) || errors.As(err, new(*ledger.DossierDestroyed)) {
		return nil, err
	}
	key := ""
	switch directory.CodeOf(err) {
	case directory.NotFound, directory.Denied:
		key = "fault.track"
	case directory.NoLeader:
		key = "fault.track_cut"
	case directory.Exhausted:
		key = "fault.too_many"
	default:
		return nil, err
	}
	return ui.FaultAt(l, "", key), nil
}

func (h *trackPages) tracked(c *site.Request, t query.Track) Tracked {
	summary := t.Summary()
	holder := present.HolderName(c, summary, t.Holder)
	untold := c.Lang.T("track.see_slip")
	if summary.Phase.Ended() {
		holder = ""
		untold = ""
	}

	standing := present.StatusWords(c, summary)
	due := present.DueIn(c, summary)
	if due == nil && summary.Phase == status.Waiting && !summary.AwaitsDuty() {
		due = &ui.Due{Promise: c.Lang.T("due.not_running", c.OfficeName(t.Holder))}
		standing.Do = c.Lang.T("track.if_taxed") // a track does not tell whether there is a tax notice
	}
	if summary.Phase.WithoutResult() {
		due = nil
	}

	standing = withLateAdvice(c.Lang, standing, due)
	late := due != nil && due.Late
	if late && h.mayWaitForTax(c, t) { // a tax that begins after the due date leaves that date in the track
		standing.Do += " " + c.Lang.T("track.if_taxed")
	}

	if summary.Phase == status.Ready { // a track does not tell how it is returned
		standing.Do += " " + c.Lang.T("track.if_sent")
	}

	return Tracked{
		Steps: TrackedSteps(c, t), Untold: untold,
		Code: t.Code, Root: c.OfficeName(t.Office), Holder: holder,
		Standing: standing, Due: due, AsOf: t.AsOf, Fresh: t.Fresh, Corrected: t.Corrected,
		Closed: c.Lookup.ClosedElsewhere(c, t.Office.Code),
	}
}

// mayWaitForTax reports whether a dossier is waiting, and its procedure is unknown or can have a financial duty.
func (h *trackPages) mayWaitForTax(c *site.Request, t query.Track) bool {
	if t.Summary().Phase != status.Waiting {
		return false
	}

	p, known := h.portal.Catalogue.Procedure(t.ProcCode, t.ProcVersion)
	if !known {
		return true
	}

	plan := dossier.Plan{Course: c.Routes.Course(p, directory.DateOf(c.Now()))}
	return plan.MayOweDuty()
}

// withLateAdvice replaces the advice to wait, once the due date has passed.
func withLateAdvice(l i18n.Lang, standing i18n.StateWords, due *ui.Due) i18n.StateWords {
	if due != nil && due.Late {
		standing.Do = l.T("track.late")
	}
	return standing
}

// TrackedSteps are the stages that every dossier goes through: its state tells no more. There are none for a dossier
// that has ended without a result, or whose state this node does not know.
func TrackedSteps(c *site.Request, t query.Track) []ui.Step {
	steps := []ui.Step{
		{Title: c.Lang.T("stage.accept"), Where: c.OfficeName(t.Office)}, {Title: c.Lang.T("stage.work")},
		{Title: c.Lang.T("stage.return")},
	}
	done := 0
	switch summary := t.Summary(); {
	case !summary.Phase.Known():
		return nil
	case summary.Phase.Filed():
	case summary.Phase.Asked():
		_, err := dossier.ParseCode(t.Code)
		done = present.OneIf(err == nil)
		steps[done].Label = c.Lang.T("step.waits")
	case summary.Phase.InProgress():
		done, steps[1].Where = 1, present.HolderName(c, summary, t.Holder)
		if summary.AwaitsDuty() {
			steps[done].Label = c.Lang.T(summary.Words().Label)
		}
	case summary.Phase.ToReturn():
		done = 2
	case summary.Phase == status.Returned && summary.Post != "":
		done = 2
		steps[done].Label = c.Lang.T(summary.Words().Label)
	case summary.Phase == status.Returned:
		done = 3
	default:
		return nil
	}
	for i := range steps {
		switch {
		case i < done:
			steps[i].State = ui.StepDone
		case i == done:
			steps[i].State = ui.StepNow
		default:
			steps[i].State = ui.StepTodo
		}
	}
	return steps
}
