package dossieraudit

import (
	"context"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/team"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
)

// checkActors checks that somebody can move each open dossier on. Whether they do is the matter of package escalation.
func (c Checks) checkActors(_ context.Context, _ consistency.Scope, f *consistency.Findings) error {
	handingOver, err := c.isHandingOver()
	if err != nil || handingOver {
		return err
	}
	staff, err := c.staff()
	if err != nil {
		return err
	}
	return c.eachOpen(func(t *store.Tx, r store.Row) error {
		f.Compared++
		if why, stuck := c.lacksOfficer(staff, &r); stuck {
			f.Add(why.of(r.Chain, ledger.LineCode(r)))
		}
		for _, child := range awaited(t, r) {
			switch stranded, err := c.IsStranded(t, child); {
			case err != nil:
				return err
			case stranded && child.Consults():
				f.Add(questionStranded.of(r.Chain, ledger.LineCode(r)))
			case stranded:
				f.Add(requestStranded.of(r.Chain, ledger.LineCode(r)))
			}
		}
		return nil
	})
}

// isHandingOver tells whether the node by itself gives all open work to a successor.
func (c Checks) isHandingOver() (bool, error) {
	closure, _, err := c.Giver.Closure()
	decided := closure.Planned || closure.Ordered.Code != ""
	hasNode := slices.ContainsFunc(closure.To, func(to overview.Ref) bool { return c.Routes.Receives(string(to.Code)) })
	return closure.Past && decided && hasNode && closure.Hindrance == "", err
}

// officer has a role here today, also by delegation.
type officer struct {
	mayWorkOn func(*store.Row) bool
	awayUntil directory.Date // empty for one who is present
}

func (c Checks) staff() (all []officer, err error) {
	roster, err := c.Team.Roster()
	if err != nil {
		return nil, err
	}
	accounts, err := c.Team.Rights.Staff()
	for _, a := range accounts {
		o := officer{mayWorkOn: team.PerTask(func(r store.Row) bool { return c.Team.Rights.WorksOn(a, r) })}
		if absence, planned := roster.AbsenceOf(a.ID); planned && absence.Days.Contains(c.Today()) {
			o.awayUntil = absence.Days.To
		}
		all = append(all, o)
	}
	return all, err
}

// lacksOfficer tells why nobody can work on a row. Leave is no reason if the officer is back by the due date.
func (c Checks) lacksOfficer(staff []officer, r *store.Row) (why kind, stuck bool) {
	neededBy := c.Today()
	if ledger.ClockRuns(r) {
		neededBy = max(neededBy, directory.DateOf(time.Unix(r.Due, 0)))
	}
	why = nobodyMay
	for _, o := range staff {
		if !o.mayWorkOn(r) {
			continue
		}
		if o.awayUntil < neededBy || c.Team.Rights.NextAct(*r) == 0 {
			return kind{}, false
		}
		why = allAway
	}
	switch {
	case c.HasClosed():
		why = notHandedOver
	case why == nobodyMay:
		why.remedy.VI += c.neededRole(i18n.VI, r)
		why.remedy.EN += c.neededRole(i18n.EN, r)
	}
	return why, true
}

// neededRole names a role that allows the next step of a row, with the procedure and step that a grant must cover.
func (c Checks) neededRole(l i18n.Lang, r *store.Row) string {
	role := directory.DeskOfficer
	if k := c.Team.Rights.NextAct(*r); k != 0 {
		role = action.Of(k).Roles[0]
	}
	return l.Role(role) + " (" + i18n.Address(r.Procedure, r.Step) + ")."
}
