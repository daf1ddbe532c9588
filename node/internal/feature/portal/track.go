package portal

import (
	"errors"
	"net/url"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/present"
	"motcua/node/ledger"
	"motcua/node/session"
	"motcua/node/stamp"
	"motcua/node/text"
	"motcua/node/view"
)

// trackPages tell how far a dossier is to whoever has its code and a proof.
type trackPages struct {
	slots *Slots

	auth    *site.Auth
	limiter *session.Limiter
	lookup  *site.Lookup
	portal  *view.Portal
}

func (h *trackPages) track(c *site.Request) error {
	h.auth.Greet(c)
	code := site.Typed(c.R.URL.Query(), "code")
	return c.Show(Track{Form: ui.Form{Once: site.NewOnce()}, Fields: ui.TrackFields(c.Lang, code, "")})
}

// trackDo shows where a dossier is. It changes nothing, so it answers by itself: the four digits belong in no address.
func (h *trackPages) trackDo(c *site.Request) error {
	h.auth.Greet(c)
	v, err := c.Post()
	if err != nil {
		return err
	}
	other := &OtherCode{Code: stamp.CodeIn(site.Typed(v, "code"))}
	if err := h.slots.OtherCode.Fill(c, other); err != nil {
		return err
	}
	if other.Path != "" {
		return c.Redirect(other.Path)
	}
	code, last, faults := TypedProof(c.Lang, v)
	alias, mayBeEarlier := dossier.EarlierAlias(code)
	var misshapen []ui.Problem // said only if the system before did not give this code either
	if mayBeEarlier && len(faults) == 1 && faults[0].Field == "code" {
		misshapen, faults = append(faults, ui.Problem{Field: "last", Text: c.Lang.T("earlier.check")}), nil
	}
	if len(faults) == 0 && h.limiter.Ask(c.Address()) > 0 {
		faults = []ui.Problem{{Text: c.Lang.T("fault.too_many")}}
	}
	var t view.Track
	if len(faults) == 0 {
		t, err = h.portal.Track(c.R.Context(), code, last)
		if misshapen != nil && directory.CodeOf(err) == directory.Denied {
			faults = misshapen
		} else if err != nil {
			if faults, err = TrackFault(c.Lang, err); err != nil {
				return err
			}
			faults = append(faults, misshapen...)
		}
	}
	if len(faults) > 0 {
		return c.Show(Track{
			Form:   ui.Form{Once: site.NewOnce(), Problems: faults},
			Fields: ui.Beside(ui.TrackFields(c.Lang, code, last), faults),
		})
	}
	if v.Has("calendar") {
		return sendCalendar(c, t, h.lookup)
	}
	out := h.tracked(c, t)
	if t.Alias == alias && t.Code != input.Code(code) {
		out.Earlier, code = input.Code(code), t.Code
	}
	if out.Contacts = h.lookup.Contacts(c, t.Office, t.Holder); hasDate(t) {
		out.Calendar, out.Once = []ui.Row{{Label: "code", Value: code}, {Label: "last", Value: last}}, site.NewOnce()
	}
	if err := h.slots.Tracked.Fill(c, TrackedSlot{code, t, &out}); err != nil {
		return err
	}
	if phase := t.Summary().Phase; phase.Ended() && !phase.Replaced() {
		out.Rate, out.Once = []ui.Row{{Label: "code", Value: code}, {Label: "last", Value: last}}, site.NewOnce()
	}
	return c.Show(out)
}

// TypedProof reads a code and the digits that go with it.
func TypedProof(l text.Lang, v url.Values) (code, last string, faults []ui.Problem) {
	code = stamp.CodeIn(site.Typed(v, "code"))
	last, four := site.LastFour(site.Typed(v, "last"))
	if _, ok := dossier.NormalCode(code); !ok {
		faults = append(faults, ui.Problem{Field: "code", Text: l.T("fault.code")})
	}
	if !four {
		faults = append(faults, ui.Problem{Field: "last", Text: l.T("fault.last")})
	}
	return code, last, faults
}

// TrackFault words an answer that is no dossier; the error is one that is no answer.
func TrackFault(l text.Lang, err error) ([]ui.Problem, error) {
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
	return []ui.Problem{{Text: l.T(key)}}, nil
}

func (h *trackPages) tracked(c *site.Request, t view.Track) Tracked {
	summary := t.Summary()
	holder := present.HolderName(c, summary, t.Holder)
	untold := c.Lang.T("track.see_slip")
	if summary.Phase.Ended() {
		holder = ""
		untold = ""
	}

	standing := present.StatusWords(c, summary)
	due := present.DueIn(c, summary)
	if due == nil && summary.Phase == status.Waiting {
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

	var do ui.Link
	if summary.Phase.Asked() {
		do = ui.Link{URL: openURL(c, t.Code), Label: c.Lang.T("track.reply")}
	}
	short := ""
	if p, ok := h.portal.Catalogue.Procedure(t.ProcCode, t.ProcVersion); ok {
		short = c.Short(p)
	}
	return Tracked{
		Short: short, Do: do, Steps: TrackedSteps(c, t), Untold: untold,
		Code: t.Code, Procedure: c.In(t.Procedure), Root: c.OfficeName(t.Office), Holder: holder,
		Standing: standing,
		Due:      due, AsOf: t.AsOf, Fresh: t.Fresh, Corrected: t.Corrected,
		Closed: h.lookup.ClosedElsewhere(c, t.Office.Code),
	}
}

// mayWaitForTax reports whether a dossier is waiting, and its procedure is unknown or can have a financial duty.
func (h *trackPages) mayWaitForTax(c *site.Request, t view.Track) bool {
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
func withLateAdvice(l text.Lang, standing text.StateWords, due *ui.Due) text.StateWords {
	if due != nil && due.Late {
		standing.Do = l.T("track.late")
	}
	return standing
}

// TrackedSteps are the stages that every dossier goes through: its state tells no more. There are none for a dossier
// that has ended without a result, or whose state this node does not know.
func TrackedSteps(c *site.Request, t view.Track) []ui.Step {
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
	case summary.Phase.ToReturn():
		done = 2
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
