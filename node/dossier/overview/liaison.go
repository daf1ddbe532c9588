package overview

import (
	"cmp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/status"
)

// Exchange is a question to another office or an outside body, with what became of it.
type Exchange struct {
	ID       digest.Digest   `cbor:"1,keyasint"`
	Asker    digest.Digest   `cbor:"2,keyasint"`           // the chain that asked
	Office   Ref             `cbor:"3,keyasint,omitzero"`  // who is asked,
	Body     string          `cbor:"4,keyasint,omitempty"` // or which outside body
	Question string          `cbor:"5,keyasint"`
	Asked    Millis          `cbor:"6,keyasint"`
	Due      Seconds         `cbor:"7,keyasint"`
	Silence  string          `cbor:"8,keyasint,omitempty"` // the legal basis by which it is consent
	Closed   Millis          `cbor:"9,keyasint,omitempty"`
	Opinion  dossier.Opinion `cbor:"10,keyasint,omitzero"`
	Lapsed   bool            `cbor:"11,keyasint,omitempty"`
	Consents bool            `cbor:"12,keyasint,omitempty"`
	Duty     bool            `cbor:"13,keyasint,omitempty"`
	// Answerable says that the answer of an outside body can be recorded.
	Answerable bool `cbor:"14,keyasint,omitempty"`
}

// Part is one of several results, with its own due date.
type Part struct {
	Part dossier.Part `cbor:"1,keyasint"`
	Due  Seconds      `cbor:"2,keyasint,omitempty"`
}

// Parts are the results of a dossier that has several. None is due after the dossier.
func Parts(s dossier.State, pl dossier.Plan, days *deadline.Calendar) (out []Part) {
	for _, p := range pl.Parts(s) {
		due, own := partDue(s, pl, p.Step, days)
		due = AfterPauses(s, pl.Procedure.Limit, due, days)
		if !own || s.Extended {
			due = time.Unix(s.Due, 0)
		}
		out = append(out, Part{p, min(SecondsOf(due), Seconds(s.Due))})
	}
	return out
}

// AfterPauses moves a due date by the pauses and outages of a dossier that are over.
func AfterPauses(s dossier.State, limit directory.Limit, due time.Time, days *deadline.Calendar) time.Time {
	return status.Deadline{Days: days, Limit: limit}.AfterAll(due, dossier.Uncounted(s))
}

// partDue is when the result of a step is due if the clock never stands: by the case, or else by the budgets of the
// steps. It is false where neither says.
func partDue(s dossier.State, pl dossier.Plan, step string, days *deadline.Calendar) (time.Time, bool) {
	start := time.UnixMilli(s.ClockFrom())
	if s.Case != nil {
		if limit, ok := s.Case.Parts[step]; ok {
			due, _, err := days.Due(start, limit)
			return due, err == nil
		}
	}

	last := slices.IndexFunc(pl.Procedure.Route, func(st directory.Step) bool { return st.ID == step })
	budget := pl.Course.Time(pl.Procedure.Route[:last+1])
	return days.AddTime(start, budget), budget > 0
}

// statesOf folds the chains of a dossier that are at hand, each behind its asker.
func statesOf(root dossier.State, kids map[digest.Digest][]dossier.Signed) []dossier.State {
	out := []dossier.State{root}
	for _, c := range dossier.Requests(root, kids) {
		if s, err := dossier.Replay(kids[c.ID]); err == nil {
			out = append(out, s)
		}
	}
	return out
}

// exchangesOf lists the questions of some chains, the oldest first. The end of a chain closes what it had open.
func exchangesOf(states []dossier.State) (out []Exchange) {
	for _, s := range states {
		for _, c := range s.Children {
			if c.Consults() {
				out = append(out, Exchange{
					ID: c.ID, Asker: s.Chain, Office: RefTo(c.To), Question: c.Question, Asked: Millis(c.At),
					Due: Seconds(c.Due), Silence: c.Silence, Closed: Millis(cmp.Or(c.NotedAt, s.EndedAt)),
					Opinion: c.Opinion, Lapsed: c.Lapsed, Consents: c.Consents,
				})
			}
		}
		for _, r := range s.Referrals {
			out = append(out, Exchange{
				ID: r.ID, Asker: s.Chain, Body: r.Body, Question: r.Question, Asked: Millis(r.At),
				Due: Seconds(r.Due), Silence: r.Silence, Closed: Millis(cmp.Or(r.ClosedAt, s.EndedAt)),
				Opinion: r.Answer.Opinion, Lapsed: r.Lapsed, Consents: r.Consents, Duty: r.Duty,
				Answerable: r.Answerable(),
			})
		}
	}
	sorting.SortStableFunc(out, func(a, b Exchange) int { return cmp.Compare(a.Asked, b.Asked) })
	return out
}

// markOutside names the outside bodies at the steps that they were asked for.
func markOutside(steps []Step, pl dossier.Plan, states []dossier.State) {
	for _, s := range states {
		for _, r := range s.Referrals {
			i := slices.IndexFunc(pl.Procedure.Route, func(st directory.Step) bool { return st.ID == r.Step })
			if i < 0 {
				continue
			}
			steps[i].Body, steps[i].Due = r.Body, Seconds(r.Due)
			for covered := pl.FirstStepOf(s, r); covered < i; covered++ {
				planned := steps[covered]
				if planned.State == StepSent || planned.State == StepSkipped {
					steps[covered] = steps[i]
					steps[covered].Note = ""
				}
				if planned.State == StepSent { // one letter may go on through several offices without a node
					steps[covered].Office = planned.Office
				}
			}
		}
	}
}
