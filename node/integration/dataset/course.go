package dataset

import (
	"slices"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
)

// course is how far a dossier has come. An office that was asked has the root chain only up to that request, so its
// own parts say the rest.
type course struct {
	summary   status.Summary
	outcome   dossier.Outcome
	reason    string
	decidedAt int64          // Unix milliseconds
	promised  int64          // the due date, Unix seconds
	figure    indicator.Item // zero before the acceptance
}

// courseOf takes the root as [ledger.Ledger.AsCounted] gives it. It needs days only for a dossier that was accepted.
func courseOf(d ledger.Tree, r dossier.State, own []ledger.OwnPart, days *deadline.Calendar) course {
	if len(own) > 0 && r.OnItsWay() {
		r = arrived(d, days)
	}

	c := course{summary: d.Summary(), outcome: r.Outcome, reason: r.Reason, decidedAt: r.DecidedAt, promised: r.Due}
	if c.summary.Phase.LacksCertification() { // it has no decision and no return; the code of its state stays
		c.outcome = 0
		c.decidedAt = 0
	}
	if c.summary.Phase.Uncounted() { // the right dossier counts in its place
		c.reason = label.Continuation(i18n.VI, c.summary)
		c.promised = 0
		return c
	}

	if r.Code != "" {
		c.figure = indicator.OfDossier(r, d.Plan, days)
	}
	if c.summary.Phase.Replaced() { // only the other system knows when it is settled
		c.figure.Settled = indicator.Never
		c.figure.Due = indicator.Never
		return c
	}
	if len(own) == 0 {
		return c
	}
	atHand := own[len(own)-1]
	for _, p := range own {
		if p.State.Outcome != 0 && p.State.Outcome >= c.outcome { // no approval lifts a rejection
			c.outcome, c.reason, c.decidedAt = p.State.Outcome, p.State.Reason, p.State.DecidedAt
		}
		if !p.State.Ended() {
			atHand = p
		}
	}
	c.putState(atHand, d.Plan)
	c.putClock(r, atHand, d.Plan, days)
	return c
}

// arrived is the root of a dossier that was received for another office, with the due date that its arrival gives.
func arrived(d ledger.Tree, days *deadline.Calendar) dossier.State {
	r, request := d.Root, d.Root.Children[0]
	chain := d.Kids[request.ID]
	if len(chain) == 0 {
		return r
	}
	first, _ := dossier.Replay(chain[:1]) // the whole chain was replayed when it was read
	r.ArrivedAt, r.Due = first.Begun/1000*1000, first.Due
	if !lastBeforeReturn(request, d.Plan) { // the receiving office has steps too, and so more time
		if due, _, err := days.Due(time.UnixMilli(r.ArrivedAt), d.Plan.Procedure.Limit); err == nil {
			r.Due = max(r.Due, due.Unix())
		}
	}
	return r
}

func lastBeforeReturn(c dossier.Child, pl dossier.Plan) bool {
	route := pl.Procedure.Route
	return len(route) > 1 && route[len(route)-2].ID == c.Last
}

// putState takes the state of the part, as the office's desk shows it.
func (c *course) putState(p ledger.OwnPart, pl dossier.Plan) {
	part, holder := p.State, c.summary.Holder
	c.summary = status.OfRequest(p.Asked)
	if part.Length > 0 {
		c.summary = status.OfChain(&part, &pl)
	}

	switch {
	case c.summary.Phase.WithoutResult():
		c.summary.Code = dossier.Status(status.Stopped)
		c.reason = part.Reason
	case c.summary.Phase == status.SentBack:
		var reasons []string
		for _, w := range part.Wished {
			reasons = append(reasons, w.Reason)
		}
		c.reason = strings.Join(reasons, "; ")
	case p.Asked.Consults() && !part.Ended(): // an office that gives an opinion does not hold the dossier
		c.summary.Holder = holder
	}
}

// putClock settles the dossier where the end of the part does. After any other end the dossier goes on elsewhere, and
// this office cannot tell when it is late.
func (c *course) putClock(r dossier.State, p ledger.OwnPart, pl dossier.Plan, days *deadline.Calendar) {
	part := p.State
	stopped := part.Cause != 0
	finished := c.summary.Phase == status.Reported && p.Serial() &&
		(part.Outcome == dossier.Rejected || lastBeforeReturn(p.Asked, pl))
	if stopped || finished {
		r.Children, r.Referrals = nil, nil
		r.Stood, r.Down = slices.Concat(r.Stood, part.Stood), slices.Concat(r.Down, part.Down)
		r.Status, r.DoneAt = dossier.StatusDone, part.EndedAt
		if stopped {
			r.Status, r.EndedAt = dossier.StatusStopped, part.EndedAt
		}
		c.figure = indicator.OfDossier(r, pl, days)
	} else if part.Ended() {
		c.figure.Due = indicator.Never
	}
	if len(dossier.Duties(part))+len(part.Down) > 0 { // its clock stands, or stood
		own := indicator.OfRequest(dossier.State{}, p.Asked, part, days)
		c.promised, c.figure.Due = max(c.promised, part.Due), max(c.figure.Due, own.Due)
		c.figure.Marks &^= indicator.Tardy | indicator.Early
		c.figure = c.figure.Judged()
	}
}
