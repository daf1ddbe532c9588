package publish

import (
	"cmp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// partOf counts the part of a month that is signed. It replays the late dossiers once for each version.
func (s *Service) partOf(t tally) (Part, error) {
	held, err := s.Held()
	if err != nil {
		return Part{}, err
	}
	days, err := s.Days()
	if err != nil {
		return Part{}, err
	}
	n := s.countRequests(t, days)
	p := Part{OnTime: n[indicator.Timely], Late: n[indicator.Late], InTime: n[indicator.InTime],
		Overdue: n[indicator.Overdue]}
	if p.Requests() > 0 && p.Requests() < published.MinGroup {
		p = Part{Withheld: true}
	}
	own := held.Offices[s.Code]
	v, _ := own.Latest(t.month)
	p.Version = v.ID
	if before := own.parts.Months[t.month]; before.Version == v.ID && s.trusts(own.parts) {
		p.Elsewhere = before.Elsewhere
		return p, nil
	}
	p.Elsewhere = s.lateElsewhere(t, v.Figures, days)
	return p, nil
}

// countRequests gives each request the whole budget of its steps. One that was forwarded late is due sooner, with its
// dossier: that delay is the sender's. Nor is the time at an outside body the office's.
func (s *Service) countRequests(t tally, days *deadline.Calendar) (n indicator.Count) {
	period := t.month.Period(t.at)
	for chain, item := range t.requests {
		if end := min(item.Settled, period.Until); item.Due < end {
			behind := days.Left(time.UnixMilli(item.Due), time.UnixMilli(end))
			if cut := s.timeCut(chain, days, end); cut >= time.Minute && behind <= cut {
				item.Due = indicator.Never
				item.Marks &^= indicator.Tardy
			}
		}
		n.Add(period.Cells(item))
	}
	return n
}

// timeCut is the working time by which a request was due before its budget ended, with its [timeOutside] until a
// moment; 0 if it cannot be read.
func (s *Service) timeCut(request digest.Digest, days *deadline.Calendar, at int64) time.Duration {
	row, err := lifecycle.View(s.Store, func(t *store.Tx) (store.Row, error) { return t.Rows().Get(request) })
	if err != nil {
		return 0
	}
	tree, err := s.Ledger.ReadTree("publish", row.Parent)
	if err != nil {
		return 0
	}
	for _, asked := range tree.Requests() {
		if asked.ID == request {
			course, _ := s.Figures.CourseOf(request) // one that cannot be read has no time outside
			_, own, _ := s.Ledger.ChainHere(request)
			early := days.Left(time.Unix(asked.Due, 0), budgetEnd(tree.Plan, asked, days))
			return max(0, early) + timeOutside(own.Referrals, tree.Plan, course.Legs, days, at)
		}
	}
	return 0
}

// budgetEnd is when the budget of a request's steps ends. Without a budget, that is when it was made.
func budgetEnd(pl dossier.Plan, asked dossier.Child, days *deadline.Calendar) time.Time {
	index := func(id string) int {
		return slices.IndexFunc(pl.Procedure.Route, func(s directory.Step) bool { return s.ID == id })
	}
	at, first, last := time.UnixMilli(asked.At), index(asked.First), index(asked.Last)
	if asked.Consults() || first < 0 || last < first {
		return at
	}
	return days.AddTime(at, pl.Time(first, last))
}

// lateElsewhere looks only at dossiers that the figures show as late or overdue, so it tells nothing that they
// withhold. A dossier that cannot be read stays the office's own.
func (s *Service) lateElsewhere(t tally, f published.Figures, days *deadline.Calendar) (n int) {
	period := t.month.Period(t.at)
	for i, item := range t.items {
		cells := period.Cells(item)
		shown := cells.Has(indicator.Late) && f.Late > 0 || cells.Has(indicator.Overdue) && f.Overdue > 0
		if !shown {
			continue
		}
		course, err := s.Figures.CourseOf(t.chains[i])
		if err != nil {
			continue
		}
		tree, err := s.Ledger.ReadTree("publish", t.chains[i])
		if err == nil && delayedByOthers(tree, course.Legs, days, item.Due, min(item.Settled, period.Until)) {
			n++
		}
	}
	return n
}

// timeOutside is the working time until a moment in which a chain has waited for bodies outside the federation, beyond
// the budgets of their steps. What a letter allows them does not count: the dossier's limit may have no room for it.
func timeOutside(
	letters []dossier.Referral, pl dossier.Plan, legs []indicator.Leg, days *deadline.Calendar, at int64,
) (excess time.Duration) {
	var counted int64 // letters that are out together count once
	for _, r := range letters {
		from, to := max(r.At, counted), min(cmp.Or(r.ClosedAt, at), at)
		counted = max(counted, to)

		var waited time.Duration
		for _, l := range legs {
			begin, end := max(l.From, from), min(l.To, to)
			if l.Counts && l.Party != indicator.Another && begin < end {
				waited += days.Left(time.UnixMilli(begin), time.UnixMilli(end))
			}
		}
		if i := status.StepIndex(pl.Procedure.Route, r.Step); i >= 0 {
			sent := time.UnixMilli(r.At)
			waited -= days.Left(sent, days.AddTime(sent, pl.Time(i, i)))
		}
		excess += max(0, waited)
	}
	return excess
}

// delayedByOthers tells whether others have exceeded their time by as much as a dossier is behind at a moment.
// Where it lay when it fell due does not decide: it may have been forwarded late.
func delayedByOthers(d ledger.Tree, legs []indicator.Leg, days *deadline.Calendar, due, at int64) bool {
	type task struct{ office, step string }
	over := map[task]time.Duration{}
	budgets := map[task]time.Duration{}
	for _, asked := range d.Requests() {
		budgets[task{asked.To, asked.First}] += days.Left(time.UnixMilli(asked.At), budgetEnd(d.Plan, asked, days))
	}
	for _, l := range legs {
		if l.Party != indicator.Another || !l.Counts || l.From >= at {
			continue
		}
		key := task{l.Name, l.Step}
		if _, begun := over[key]; !begun {
			over[key] = -max(l.Allowed, budgets[key])
		}
		over[key] += days.Left(time.UnixMilli(l.From), time.UnixMilli(min(l.To, at)))
	}
	excess := timeOutside(d.Root.Referrals, d.Plan, legs, days, at)
	for _, by := range over {
		excess += max(0, by)
	}
	behind := days.Left(time.UnixMilli(due), time.UnixMilli(at))
	return excess > 0 && excess+time.Minute >= behind // due dates are to the minute
}
