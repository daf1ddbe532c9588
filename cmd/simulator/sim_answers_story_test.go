package simulator_test

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory"
	"motcua/node/dossier"
)

// This file tells the model what has happened to a dossier. Forms and outages come from the record.
// The history says only which actions have reached the keeper, and at which second. See [turn.checkTimes].

// A stampedLine is a line of a history with its time.
type stampedLine struct {
	Event  string
	Step   string
	At     time.Time
	Actor  string
	Office directory.OfficeCode
}

// clockSlack is how far a history's time may be from the record's. A clerk confirms the time only to the minute.
const clockSlack = 90 * time.Second

// A toldOutage is one that is over, and whose time does not count by a head's order.
type toldOutage struct {
	told
	model.Span
	field     string // of work, or "*"
	connected bool   // the order could reach every counter at once
}

// An expectation is what the model says of a dossier. Nobody sees the moment at which a transfer arrives, so the model
// is asked for the earliest and for the latest.
type expectation struct {
	earliest, latest model.Dossier
	onItsWay         bool   // to the office in charge
	inBooks          string // why the record does not know its entries, or ""
}

// unknown says why the model cannot tell the due date, or is "".
func (e expectation) unknown() string { return cmp.Or(e.earliest.Unknown, e.latest.Unknown) }

// unjudged says why the model cannot tell whether the dossier was on time, or is "".
func (e expectation) unjudged() string { return cmp.Or(e.unknown(), e.inBooks) }

// timeOf is when an event first happened, or zero.
func (v chainView) timeOf(event string) time.Time {
	for _, line := range v.timeline {
		if line.Event == event {
			return line.At
		}
	}
	return time.Time{}
}

// lastOf is when any of some events last happened, or zero.
func (v chainView) lastOf(events ...string) time.Time {
	for _, line := range slices.Backward(v.timeline) {
		if slices.Contains(events, line.Event) {
			return line.At
		}
	}
	return time.Time{}
}

// settledAt is when the work on a dossier ended, or zero.
func (v chainView) settledAt() time.Time {
	switch v.Status {
	case dossier.StatusStopped:
		return v.lastOf("stopped", "discontinued", "procedure_changed")
	case dossier.StatusDone, dossier.StatusReturned:
		stepsDone := v.lastOf("accepted", "step_done", "decided", "noted", "answered", "lapsed", "duty_settled", "served")
		return v.history().SolvedAt(stepsDone)
	}
	return time.Time{}
}

// officeInCharge also tells whether that is another office with a node than the one which accepted the dossier.
func (s *simulation) officeInCharge(d *toldDossier) (_ directory.OfficeCode, isOtherNode bool) {
	code := directory.OfficeCode(s.filingOf(d).Office)
	fromCounter := d.channel != online && code != d.office && s.hasNode(code)
	return code, fromCounter || d.cameByInbox()
}

// expect asks the model about an accepted dossier.
func (t *turn) expect(d *toldDossier, v chainView) (e expectation) {
	accepted := v.timeOf("accepted")
	first, last := accepted, accepted

	_, travels := t.officeInCharge(d)
	atOwnCounter := d.cameByInbox() || d.office == centre && t.termsOf(d).Office != ""
	if travels && !atOwnCounter && d.replaces == nil {
		e.onItsWay = v.count("arrived") == 0
		first = cmp.Or(v.timeOf("received"), accepted).Truncate(time.Second)
		last = cmp.Or(v.timeOf("received"), v.timeOf("arrived"), time.Now())
	}

	e.earliest = t.replay(d, v, first, -clockSlack)
	e.latest = t.replay(d, v, last, clockSlack)
	e.latest.Unknown = cmp.Or(t.whyUnknown(d, v), e.latest.Unknown)

	if v.count("served") > 0 {
		var entries []model.Entry
		entries, e.inBooks = t.entriesOf(d, v)
		e.earliest.Certify(entries)
		e.latest.Certify(entries)
	}
	return e
}

// replay runs the model's clock from a start. Slack is added to the time at which a reply was sent.
func (t *turn) replay(d *toldDossier, v chainView, start time.Time, slack time.Duration) model.Dossier {
	m := model.Dossier{Online: d.alias != "", Accepted: v.timeOf("accepted"), Settled: v.settledAt(),
		Clock: t.published().Start(t.filingOf(d), start)}
	if d.replaces != nil {
		wrong := t.expect(d.replaces, d.replaces.seen).latest
		m.Online = wrong.Online
		m.Accepted = wrong.Accepted
		m.Clock = t.published().Start(t.filingOf(d), wrong.Accepted)
		m.Replace(wrong.Clock, start)
	}

	actions := d.actionsIn(v, slack)
	for _, o := range t.outagesOf(d, v) {
		actions = append(actions, model.Action{At: o.at, Event: "interrupted", Outage: o.Span})
	}
	slices.SortStableFunc(actions, func(a, b model.Action) int { return a.At.Compare(b.At) })

	for _, a := range actions {
		m.Apply(a)
	}
	return m
}

// actionsIn joins the lines of a history, from the acceptance on, with what was typed.
func (d *toldDossier) actionsIn(v chainView, slack time.Duration) (all []model.Action) {
	seen := map[string]int{}
	last := map[string]stampedLine{}
	for _, line := range v.timeline {
		a := model.Action{At: line.At, Event: line.Event, Form: d.formOf(v, line.Event, seen[line.Event])}
		seen[line.Event]++
		last[line.Event] = line

		endsPart := slices.Contains([]string{"called_off", "sent_back", "memo_returned"}, line.Event)
		switch {
		case seen["accepted"] == 0 || line.Event == "interrupted":
			continue
		case line.Event == "supplemented":
			a.At = d.replySent(last["asked"], line, slack)
		case endsPart && line.Office == last["duty_asked"].Office:
			a.Event = "duty_settled"
		}
		all = append(all, a)
	}
	return all
}

// recorded are the actions and requests of one kind.
func (d *toldDossier) recorded(event string) []toldAction {
	return slices.DeleteFunc(slices.Concat(d.requests, d.actions), func(a toldAction) bool {
		return a.event != event && (a.event != "apologised" || event != "extended")
	})
}

// formOf is what was typed for the nth line of an event. It is nil unless the record has just as many.
func (d *toldDossier) formOf(v chainView, event string, n int) url.Values {
	if all := d.recorded(event); len(all) == v.count(event) {
		return all[n].form
	}
	return nil
}

// replySent is when a pause ends: a reply at another office's portal counts from its sending.
func (d *toldDossier) replySent(asked, taken stampedLine, slack time.Duration) time.Time {
	for _, reply := range d.recorded("supplemented") {
		sent := reply.at.Add(slack)
		if reply.office != taken.Office && reply.at.After(asked.At) && sent.Before(taken.At) {
			return slices.MaxFunc([]time.Time{sent, asked.At}, time.Time.Compare)
		}
	}
	return taken.At
}

// outagesOf are those whose orders have met a dossier in progress.
func (t *turn) outagesOf(d *toldDossier, v chainView) (all []toldOutage) {
	inCharge, _ := t.officeInCharge(d)
	if !t.hasNode(inCharge) {
		inCharge = d.office // whose head gives the order in its place
	}

	settled := v.settledAt()
	for _, o := range t.answers.outages {
		ofField := o.field == "*" || o.field == t.termsOf(d).Field
		inProgress := o.at.After(v.timeOf("accepted")) && (settled.IsZero() || !settled.Before(o.at))
		if o.office == inCharge && ofField && inProgress {
			all = append(all, o)
		}
	}
	return all
}

// whyUnknown names what keeps the record from telling a dossier's story, or is "".
func (t *turn) whyUnknown(d *toldDossier, v chainView) string {
	_, travels := t.officeInCharge(d)
	mayBePartial := func(a toldAction) bool { return a.form.Get("keep-rest") != "" }
	isLostRequest := func(a toldAction) bool { return t.transferMayBeLost(a.at) }
	isLostOrder := func(o toldOutage) bool { return o.at.After(d.at) && t.transferMayBeLost(o.at) }
	isLaterOrder := func(o toldOutage) bool { return o.at.After(d.at) }
	switch {
	case travels && t.metReformOnItsWay(d, v):
		return "a reform may have changed the office in charge"
	case t.wasReformed(d) && slices.ContainsFunc(t.answers.outages, isLaterOrder):
		return "a reform may have changed who orders an outage"
	case travels && t.transferMayBeLost(d.at):
		return "an arrival may be lost"
	case slices.ContainsFunc(d.requests, isLostRequest) || slices.ContainsFunc(t.answers.outages, isLostOrder):
		return "an order or a reply may be lost"
	case slices.ContainsFunc(d.recorded("supplemented"), mayBePartial):
		return "a supplement may have come in part"
	}

	for _, o := range t.outagesOf(d, v) {
		orderHasArrived := o.connected && time.Since(o.at) >= time.Second
		decided := cmp.Or(v.timeOf("decided"), v.timeOf("answered"), time.Now())
		switch {
		case !decided.After(o.at) && !v.lastOf("reopened", "decision_undone", "step_undone").Before(o.at):
			return "it may have been settled at the end of an outage"
		case travels && !orderHasArrived:
			return "the counter may not have heard of an outage"
		}
	}
	return ""
}

// closingsOf are the plans that have closed, since its filing, an office that has received a dossier or is in charge
// of it. They may be taken back.
func (t *turn) closingsOf(d *toldDossier) []*toldPlan {
	inCharge, _ := t.officeInCharge(d)
	return slices.DeleteFunc(slices.Clone(t.reforms.plans), func(p *toldPlan) bool {
		concerned := p.office == d.office || p.office == inCharge
		return !concerned || p.isAhead() || p.on.Time().Before(d.at)
	})
}

func (t *turn) wasReformed(d *toldDossier) bool { return len(t.closingsOf(d)) > 0 }

// metReformOnItsWay tells whether an office closed before the counter had heard of a dossier's arrival.
func (t *turn) metReformOnItsWay(d *toldDossier, v chainView) bool {
	arrived := cmp.Or(v.timeOf("arrived"), time.Now())
	return slices.ContainsFunc(t.closingsOf(d), func(p *toldPlan) bool { return p.on.Time().Before(arrived) })
}
