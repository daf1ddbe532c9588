package present

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/resultkind"
	"motcua/node/dossier/status"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// ActorName names who did something, and on whose behalf.
func ActorName(l i18n.Lang, actor, behalf string) string {
	if behalf == "" {
		return actor
	}
	return l.T("case.behalf", actor, behalf)
}

// CauseWords names the cause for which a dossier was stopped.
func CauseWords(l i18n.Lang, c dossier.Cause) string { return l.T("act.cause_" + strconv.Itoa(int(c))) }

// StopsElsewhere warns that a stop depends on another office; "" where it does not.
func StopsElsewhere(c *site.Request, v query.Dossier) string {
	if v.Holder.Code == v.Office.Code || v.Status.Ended() {
		return ""
	}
	return " " + c.Lang.T("ending.elsewhere", c.OfficeName(v.Holder))
}

// StepsOf returns the progress of a dossier: its acceptance, then the steps of its route.
func StepsOf(c *site.Request, v query.Dossier) []ui.Step {
	var out []ui.Step
	for _, e := range v.History {
		if e.Kind != action.Accepted && e.Kind != action.Refused || e.Child {
			continue
		}
		s := ui.Step{
			Title: EventTitle(c.Lang, v, e), Where: c.OfficeName(e.Office), State: ui.StepDone, At: e.At.Time(),
			By: ActorName(c.Lang, e.Actor, e.For),
		}
		if e.Kind == action.Refused {
			return []ui.Step{
				{Title: s.Title, Where: s.Where, State: ui.StepBad, At: s.At, By: s.By,
					Label: ui.PhaseTag(c.Lang, status.Refused).Label},
			}
		}
		out = append(out, s)
	}
	if len(out) == 0 {
		out = admissionByState(c, v)
	}
	for i, s := range v.Steps {
		if s.State == overview.StepSkipped {
			continue
		}
		if awaitsEarlierStep(v, i) || s.State == overview.StepCurrent && awaitsPenBefore(v, s) {
			s.State = overview.StepAhead
		}
		out = append(out, StepOf(c, v, s))
	}
	out = withTakeovers(c, out, v)
	if v.Code == "" && len(out) > 1 {
		for i := range out[1:] {
			out[i+1].State = ui.StepTodo
		}
	}
	return out
}

// awaitsEarlierStep tells whether step i was asked for together with the step before it, which is not done.
func awaitsEarlierStep(v query.Dossier, i int) bool {
	s := v.Steps[i]
	if i == 0 || s.State != overview.StepSent || s.Body != "" {
		return false
	}

	before := v.Steps[i-1].State
	ownRequest := slices.ContainsFunc(v.History, func(e overview.Event) bool {
		return e.Kind == action.Requested && e.StepID == s.Step.ID
	})
	return !ownRequest && (before == overview.StepSent || before == overview.StepCurrent)
}

// awaitsPenBefore tells whether a step is the return of a result that nobody has signed yet.
func awaitsPenBefore(v query.Dossier, s overview.Step) bool {
	return s.Step.Kind == directory.StepReturn && v.Summary().Phase == status.Unsigned
}

// openAgain says why a step that an event has done is not over, "" if it is.
func openAgain(l i18n.Lang, v query.Dossier, s overview.Step) string {
	awaitsPen := func(f overview.File) bool { return f.AwaitsSignature() && (f.Step == "" || f.Step == s.Step.ID) }
	summary := v.Summary()
	switch {
	case s.Step.Kind == directory.StepDecide && slices.ContainsFunc(v.Results, awaitsPen):
		return l.T("by_hand.row")
	case s.Step.Kind == directory.StepReturn && summary.Post != "":
		return l.T(summary.Words().Label)
	}
	return ""
}

// admissionByState derives the first step from the code and the status, where the history lacks it.
func admissionByState(c *site.Request, v query.Dossier) []ui.Step {
	switch {
	case v.Code != "":
		return []ui.Step{{Title: label.Act(c.Lang, action.Accepted), State: ui.StepDone}}
	case v.Summary().Phase == status.Refused:
		return []ui.Step{{Title: label.Act(c.Lang, action.Refused), State: ui.StepBad,
			Label: StatusTag(c, v.Summary()).Label}}
	case v.Status.Ended():
		return nil
	}
	return []ui.Step{
		{Title: label.Act(c.Lang, action.Accepted), Where: c.OfficeName(v.Office), State: ui.StepNow,
			Label: c.Lang.T("step.todo")},
	}
}

// UnseenWords warns that the dossier may be further than the page shows. It returns "" if all steps are known.
func UnseenWords(c *site.Request, v query.Dossier) string {
	if !v.LastStateOnly {
		return ""
	}
	return c.Lang.T("step.unseen", c.OfficeName(v.Office))
}

// withTakeovers adds the changes of the office in charge, each before what was done after it.
func withTakeovers(c *site.Request, out []ui.Step, v query.Dossier) []ui.Step {
	for _, e := range v.History {
		if e.Kind != action.Taken || e.Child {
			continue
		}
		i := slices.IndexFunc(out, func(s ui.Step) bool { return s.At.IsZero() || s.At.After(e.At.Time()) })
		if i < 0 {
			i = len(out)
		}
		out = slices.Insert(out, i, ui.Step{
			Title: label.Act(c.Lang, e.Kind), Where: c.OfficeName(e.Office), State: ui.StepDone, At: e.At.Time(),
		})
	}
	return out
}

// StepOf words one step of a dossier's route.
func StepOf(c *site.Request, v query.Dossier, s overview.Step) ui.Step {
	out := ui.Step{
		Title: c.In(s.Step.Name), Where: c.OfficeName(s.Office), At: s.At.Time(), By: ActorName(c.Lang, s.By, s.For),
		Note: s.Note, State: ui.StepTodo,
	}
	if s.Unknown {
		out.State = ui.StepUnknown
		return out
	}
	switch s.State {
	case overview.StepDone:
		out.State = ui.StepDone
		if v.Earlier != nil && s.At.IsZero() && s.Step.Kind != directory.StepReturn {
			out.Label = c.Lang.T("earlier.done")
		} else if s.Step.Kind == directory.StepDecide {
			decision := decisionOf(v, s)
			out.Label = label.Outcome(c.Lang, decision.Outcome)
			if resultkind.IsRecorded(decision.Kind, decision.Role) {
				s.Body = c.Lang.T("step.ministry")
			}
		}
		if out.Label == label.Outcome(c.Lang, dossier.Rejected) {
			out.State = ui.StepBad
		}
		if why := openAgain(c.Lang, v, s); why != "" {
			out.State = ui.StepNow
			out.Label = why
		}
	case overview.StepCurrent:
		out.State = ui.StepNow
		if awaitsSending(v, s) {
			out.Label = c.Lang.T("step.todo")
		} else if s.Office.Code != v.Office.Code && v.Summary().Phase == status.Waiting { // that office has told it
			out.Label = c.Lang.T("step.now")
			_, out.Due = askedWords(c.Lang, v, s)
		}
	case overview.StepSent:
		out.State = ui.StepNow
		out.Label, out.Due = askedWords(c.Lang, v, s)
		if s.Body != "" {
			out.Label, out.Due = c.Lang.T("liaison.waits"), s.Due.Time()
		}
	}
	if out.State == ui.StepNow && v.Summary().AwaitsDuty() {
		out.Label, out.Due = c.Lang.T("state.duty"), time.Time{}
	}

	out.Where = cmp.Or(s.Body, out.Where)
	if s.Body != "" && s.By != "" {
		out.By = c.Lang.T("step.recorded_by", out.By)
	}
	return out
}

// awaitsSending tells whether the step at hand belongs to another office, which does not have the dossier yet.
func awaitsSending(v query.Dossier, s overview.Step) bool {
	if s.Office.Code == v.Office.Code || v.Status.Ended() {
		return false
	}

	asked := slices.ContainsFunc(v.History, func(e overview.Event) bool {
		return e.Kind == action.Requested && e.To.Code == s.Office.Code
	})
	return !asked || v.Holder.Code == v.Office.Code
}

// decisionOf is the event that has decided a step, zero for none.
func decisionOf(v query.Dossier, s overview.Step) overview.Event {
	for _, e := range slices.Backward(v.History) {
		if e.Outcome != 0 && e.Step == s.Step.Name {
			return e
		}
	}
	return overview.Event{}
}

// askedWords says how far the office is that was asked for a step: the last request of the history, and whether it was
// received.
func askedWords(l i18n.Lang, v query.Dossier, s overview.Step) (label string, due time.Time) {
	label = l.T("step.todo") // of a nested step, until its office is asked
	if slices.ContainsFunc(v.History, func(e overview.Event) bool { return e.To.Code == s.Office.Code }) {
		label = ui.PhaseTag(l, status.Requested).Label
	}
	// The date in the first request to the office in charge is no promise: the clock starts on arrival.
	onArrival := v.ForAnother() != ""
	var first directory.OfficeCode
	for _, e := range v.History {
		switch {
		case e.Kind == action.Requested && onArrival:
			onArrival, first = false, e.To.Code
		case e.Kind == action.Arrived && first == s.Office.Code:
			label = l.T("step.now")
		case e.Kind == action.Requested && e.To.Code == s.Office.Code:
			due = e.Due.Time()
		case e.Kind == action.Received && e.Office.Code == s.Office.Code:
			label = l.T("step.now")
		}
	}
	return label, due
}

// Forgotten warns of what a dossier has lost because the office's data was restored from an old copy.
func Forgotten(l i18n.Lang, v query.Dossier) (out []string) {
	if v.ActsLost {
		out = append(out, l.T("forgotten.acts"))
	}
	if v.CodeDoubled {
		out = append(out, l.T("forgotten.code", v.Alias))
	}
	return out
}

// EventTitle names an event. The acceptance of a dossier from the previous system is named as its import.
func EventTitle(l i18n.Lang, v query.Dossier, e overview.Event) string {
	if e.Kind == action.Accepted && v.Earlier != nil {
		return l.T("earlier.moved", v.Earlier.Code)
	}
	if e.Kind == action.DutyAsked && !dossier.IsSent(e.Note) && !dossier.CorrectsAnswer(e.Note) {
		return l.T("liaison.tax_relayed")
	}
	if e.Cause == dossier.EnteredElsewhere {
		return ui.PhaseTag(l, status.Continued).Label
	}
	return label.Act(l, e.Kind)
}
