package delivery

import (
	"context"
	"slices"
	"strconv"

	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func stopGroundFields(x *desk.ActRequest) []ui.Field {
	return desk.CauseChoice(x, dossier.Grounds()...)
}

func readStopGround(x *desk.ActRequest) []ui.Problem {
	n, _ := strconv.ParseUint(x.Typed.Get("cause"), 10, 8)
	x.Input.Cause = dossier.Cause(n)
	return x.FaultUnless(slices.Contains(dossier.Grounds(), x.Input.Cause), "cause", "fault.cause")
}

func (h *deliveryPages) discontinue(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.endings.Discontinue(ctx, x.Actor, x.Dossier.Chain, x.Input.Cause, x.Input.Reason, token)
}

func reopenFields(x *desk.ActRequest) []ui.Field {
	f, from := ui.Field{Name: "from", Label: x.Lang.T("ending.from"), Kind: ui.RadioField}, x.Typed.Get("from")
	if x.Dossier.Status.Ended() {
		f.Options = []ui.Option{{Label: x.Lang.T("ending.from_end"), Chosen: from == ""}}
	}
	for _, s := range x.Dossier.Repeatable {
		ui.Offer(&f, s.ID, x.Lang.T("ending.from_step", x.In(s.Name)), from)
	}
	return []ui.Field{f}
}

func (h *deliveryPages) reopen(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.endings.Reopen(ctx, x.Actor, x.Dossier.Chain, x.Typed.Get("from"), x.Input.Reason, token)
}

// endingNews says, to desk and applicant alike, how the last stop or reopening of a dossier stands.
func endingNews(c *site.Request, v query.Dossier) []string {
	if v.IsChild && v.Cause != 0 {
		return []string{c.Lang.T("ending.called_off", present.CauseWords(c.Lang, v.Cause))}
	}
	for _, e := range slices.Backward(v.History) {
		switch at := c.Lang.Time(e.At.Time()); {
		case e.Child || v.Status.Ended():
		case e.Kind == action.StopAsked:
			return []string{c.Lang.T("ending.waits", at)}
		case e.Kind == action.StopDeclined:
			return []string{c.Lang.T("ending.declined")}
		case e.Kind == action.Reopened:
			return []string{c.Lang.T("ending.reopened", at, e.Note)}
		case e.Kind == action.PartReturned:
			return nil
		case e.Kind == action.Collected && e.To.Code != e.Office.Code:
			return []string{c.Lang.T("delivery.stale", c.OfficeName(e.To))}
		}
	}
	return nil
}
