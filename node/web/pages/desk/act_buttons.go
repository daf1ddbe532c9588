package desk

import (
	"path"
	"slices"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// DossierPath is the address of a dossier at the desk, below the language.
func DossierPath(v query.Dossier) string { return "/desk/dossiers/" + v.Chain.String() }

// ActPath is the address of the form of an act, below the language.
func ActPath(v query.Dossier, k action.Kind) string { return DossierPath(v) + "/" + action.Of(k).Name }

// Allowed tells what forbids an act, and whether the dossier has such an act.
func Allowed(v query.Dossier, k action.Kind) (*dossier.Rule, bool) {
	for _, a := range v.Allowed {
		if a.Kind == k {
			return a.Why, true
		}
	}
	return nil, false
}

// May tells whether the reader may do an action on the dossier now.
func May(v query.Dossier, k action.Kind) bool {
	why, listed := Allowed(v, k)
	return listed && why == nil
}

// acts lists what may be done, first, then what may not and why.
func (h *DossierPages) acts(c *site.Request, v query.Dossier) []ui.Act {
	var may, not []ui.Act
	for _, a := range v.Allowed {
		e := action.Of(a.Kind)
		button := ui.Act{Label: c.Lang.T(e.Words().Label), Rare: isRare(v, e.Kind, c.Now())}
		switch {
		case !hasButton(e, a.Why):
		case a.Why != nil:
			button.Why = c.In(a.Why.Message)
			said := slices.ContainsFunc(not, func(x ui.Act) bool { return x.Why == button.Why })
			button.Rare = button.Rare || said || isOutOfTurn(a.Why)
			not = append(not, button)
		case h.unreachable(c, v, e):
			button.Why = i18n.Upper(c.Lang.T("act.absent", c.OfficeName(v.Forward)))
			not = append(not, button)
		default:
			if (e.Detail == action.StepName || e.Kind == v.OutsideAct) && v.Next != nil {
				button.Label += ": " + c.In(v.Next.Step.Name)
			}
			if e.Kind == action.Referred && GoesByLetter(v) {
				button.Label = c.Lang.T("act.by_letter", c.OfficeName(v.Forward))
			}
			button.URL = c.Base() + ActPath(v, e.Kind)
			at := len(may)
			if comesFirst(v, e.Kind) {
				at = 0
			}
			may = slices.Insert(may, at, button)
		}
	}
	if v.Status.Ended() || len(may) == 0 && v.Summary().Phase.StepsDone() {
		return may // amending a result is never the next thing to do
	}
	if len(may) > 0 {
		first, _ := action.Named(path.Base(may[0].URL))
		may[0].Main = !may[0].Rare && !first.Form.Danger && (comesFirst(v, first.Kind) || !holdsUp(first.Kind))
	}
	all := append(may, not...)
	if len(not) > 0 && !slices.ContainsFunc(all, func(a ui.Act) bool { return !a.Rare }) {
		all[len(may)].Rare = false // else the page says that nothing is left to do
	}
	return all
}

// isOutOfTurn tells whether a rule says only that another step is at hand, which the page shows anyway.
func isOutOfTurn(why *dossier.Rule) bool {
	return slices.Contains([]dossier.RuleCode{
		dossier.RuleHere, dossier.RuleElsewhere, dossier.RuleKind, dossier.RuleStepsLeft, dossier.RuleNoStep,
	}, why.Code)
}

// holdsUp tells whether an act makes the applicant wait. A page does not suggest one for want of anything else.
func holdsUp(k action.Kind) bool {
	return k == action.Asked || k == action.SentBack || k == action.MemoReturned
}

// isRare tells whether the button of an act is folded away: few dossiers need it, and this one does not call for it.
func isRare(v query.Dossier, k action.Kind, now time.Time) bool {
	switch k {
	case action.Consulted, action.Referred, action.DutyAsked:
		return !comesFirst(v, k)
	case action.Registered:
		return len(v.Entries) > 0 || v.Status.Ended()
	case action.Extended:
		forAnother := !v.IsChild && v.ForAnother() != ""
		return forAnother && v.Holder.Code != v.Office.Code || v.Due.Time().Sub(now) > 24*time.Hour
	case action.Stopped, action.Discontinued, action.Reopened, action.CaseCorrected, action.SlipRenewed,
		action.EndedInError:
		return true
	}
	return k.Amends() || k.Undoes()
}

// comesFirst tells whether an act that belongs to no step is what a dossier waits for.
func comesFirst(v query.Dossier, k action.Kind) bool {
	wished := (k == action.Asked || k == action.SentBack) && len(v.Wished) > 0
	return wished || k == action.PaperArrived || k == v.OutsideAct || k == action.DutySettled && v.Duty.NoticeAt != 0
}

// hasButton tells whether an act stands among the buttons of a dossier, with the rule that forbids it or nil.
func hasButton(e action.Entry, why *dossier.Rule) bool {
	if e.Kind == action.DeliveryChosen { // its link stands beside the choice
		return false
	}
	if e.Group == action.Aside {
		return why == nil || why.Code == dossier.RuleAgain || why.Code == dossier.RuleExtended
	}
	return e.Group == action.Route
}

// GoesByLetter tells whether the step at hand is that of an office without a node, and its letter is not out.
func GoesByLetter(v query.Dossier) bool {
	return v.OutsideAct == action.Referred && v.Forward.Code != ""
}

// unreachable tells whether an act is for the step of another office, and that office has no node.
func (h *DossierPages) unreachable(c *site.Request, v query.Dossier, e action.Entry) bool {
	return slices.Contains(e.Needs, action.StepElsewhere) && !c.Lookup.Enrolled(c, v.Forward.Code)
}

// ActURL is the address of an act's page, "" where the reader may not do it.
func ActURL(c *site.Request, v query.Dossier, k action.Kind) string {
	if !May(v, k) {
		return ""
	}
	return c.Base() + ActPath(v, k)
}

// Leading puts buttons before the others, of which none stays the main one.
func Leading(acts []ui.Act, first ...ui.Act) []ui.Act {
	for i := range acts {
		acts[i].Main = false
	}
	return slices.Insert(acts, 0, first...)
}
