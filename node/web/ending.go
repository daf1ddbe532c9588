package web

import (
	"context"
	"slices"
	"strconv"

	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/view"
)

func causeWords(l text.Lang, c dossier.Cause) string { return l.T("act.cause_" + strconv.Itoa(int(c))) }

func stopGroundFields(x *actCall) []page.Field {
	f := page.Field{Name: "cause", Label: x.l.T("act.cause"), Kind: page.RadioField}
	for _, g := range dossier.Grounds() {
		n := strconv.Itoa(int(g))
		f.Options = append(f.Options,
			page.Option{Value: n, Label: text.Upper(causeWords(x.l, g)), Chosen: x.typed.Get("cause") == n})
	}
	return []page.Field{f}
}

func readStopGround(x *actCall) []page.Problem {
	n, _ := strconv.ParseUint(x.typed.Get("cause"), 10, 8)
	x.got.cause = dossier.Cause(n)
	return x.faultUnless(slices.Contains(dossier.Grounds(), x.got.cause), "cause", "fault.cause")
}

func (h *deliveryPages) discontinue(ctx context.Context, x *actCall, token string) error {
	return h.endings.Discontinue(ctx, x.actor, x.shown.Chain, x.got.cause, x.got.reason, token)
}

func reopenFields(x *actCall) []page.Field {
	f, from := page.Field{Name: "from", Label: x.l.T("ending.from"), Kind: page.RadioField}, x.typed.Get("from")
	if x.shown.Status.Ended() {
		f.Options = []page.Option{{Label: x.l.T("ending.from_end"), Chosen: from == ""}}
	}
	for _, s := range x.shown.Repeatable {
		f.Options = append(f.Options,
			page.Option{Value: s.ID, Label: x.l.T("ending.from_step", x.in(s.Name)), Chosen: from == s.ID})
	}
	return []page.Field{f}
}

func (h *deliveryPages) reopen(ctx context.Context, x *actCall, token string) error {
	return h.endings.Reopen(ctx, x.actor, x.shown.Chain, x.typed.Get("from"), x.got.reason, token)
}

// stopsElsewhere warns that a stop depends on another office; "" where it does not.
func stopsElsewhere(c *call, v view.Dossier) string {
	if v.Holder.Code == v.Office.Code || v.Status.Ended() {
		return ""
	}
	return " " + c.l.T("ending.elsewhere", c.name(v.Holder))
}

// endingNews says, to desk and applicant alike, how the last stop or reopening of a dossier stands.
func endingNews(c *call, v view.Dossier) []string {
	if v.IsChild && v.Cause != 0 {
		return []string{c.l.T("ending.called_off", causeWords(c.l, v.Cause))}
	}
	for _, e := range slices.Backward(v.History) {
		switch at := c.l.Time(e.At.Time()); {
		case e.Child || v.Status.Ended():
		case e.Kind == act.StopAsked:
			return []string{c.l.T("ending.waits", at)}
		case e.Kind == act.StopDeclined:
			return []string{c.l.T("ending.declined")}
		case e.Kind == act.Reopened:
			return []string{c.l.T("ending.reopened", at, e.Note)}
		case e.Kind == act.PartReturned:
			return nil
		case e.Kind == act.Collected && e.To.Code != e.Office.Code:
			return []string{c.l.T("delivery.stale", c.name(e.To))}
		}
	}
	return nil
}

// endReason is why a dossier has no result: the office's ground, if it stopped it, and the words that were given.
func endReason(l text.Lang, v view.Dossier) string {
	if slices.Contains(dossier.Grounds(), v.Cause) {
		return text.Upper(causeWords(l, v.Cause)) + ". " + v.Reason
	}
	return v.Reason
}
