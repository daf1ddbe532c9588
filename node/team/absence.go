package team

import (
	"context"

	"motcua/directory"
	"motcua/node/ledger"
	"motcua/node/store"
)

// Absence hands an officer's queue to a deputy for some days. The queue comes back by itself. It lends no role: that
// takes a delegation, which the directory records.
type Absence struct {
	Officer directory.AccountID `cbor:"1,keyasint"`
	Deputy  directory.AccountID `cbor:"2,keyasint"`
	Days    directory.Period    `cbor:"3,keyasint"`
	By      directory.AccountID `cbor:"4,keyasint"` // who recorded it
}

// absences has the last absence of each officer.
const absences store.Book[Absence] = "team/absences"

// maxAway is in how many days an absence must end.
const maxAway = 366

// Away records an absence in the place of the officer's last one. Who leads may do it for a colleague.
func (tm *Team) Away(ctx context.Context, actor directory.Account, a Absence, token string) error {
	return tm.once("away", token, func(token string) error {
		if err := tm.requireSelfOrLeader(actor, a.Officer); err != nil {
			return err
		}
		ro, err := tm.Roster()
		switch today := tm.Today(); {
		case err != nil:
			return err
		case a.Officer == a.Deputy || ro.Member(a.Officer) == nil || ro.Member(a.Deputy) == nil:
			return ErrMember
		case a.Days.To < max(today, a.Days.From) || a.Days.To > today.AddDays(maxAway):
			return ErrDays
		}
		a.By = actor.ID
		return tm.commit(ctx, token, func(t *store.Tx) error { return absences.Put(t, string(a.Officer), a) })
	})
}

// Back ends an officer's absence, or calls a planned one off.
func (tm *Team) Back(ctx context.Context, actor directory.Account, officer directory.AccountID, token string) error {
	return tm.once("back", token, func(token string) error {
		if err := tm.requireSelfOrLeader(actor, officer); err != nil {
			return err
		}
		ro, err := tm.Roster()
		if err != nil {
			return err
		}
		if _, away := ro.AbsenceOf(officer); !away {
			return nil
		}
		ended := Absence{Officer: officer, By: actor.ID}
		return tm.commit(ctx, token, func(t *store.Tx) error { return absences.Put(t, string(officer), ended) })
	})
}

func (tm *Team) requireSelfOrLeader(actor directory.Account, officer directory.AccountID) error {
	if actor.ID != officer && !tm.Rights.Leads(actor) {
		return ErrLeader
	}
	return tm.RequireStaff("hand over queue", actor)
}

// Load is how much somebody holds.
type Load struct {
	Open, Late int
	// Uncovered counts what the officer could work on, but the deputy of a present or planned absence may not.
	Uncovered int
}

// Loads counts the work in progress by its holders. The common queue is under "".
func (tm *Team) Loads(ro *Roster) (map[directory.AccountID]Load, error) {
	rows, err := tm.Ledger.InProgress()
	out, now := map[directory.AccountID]Load{}, tm.Now()
	for _, r := range rows {
		var id directory.AccountID
		if holder := ro.Holder(r); holder != nil {
			id = holder.ID
		}
		l := out[id]
		if l.Open++; ledger.Late(r, now) {
			l.Late++
		}
		out[id] = l
		if ro.uncovered(r) {
			l = out[r.Handling.Officer]
			l.Uncovered++
			out[r.Handling.Officer] = l
		}
	}
	return out, err
}

func (ro *Roster) uncovered(r *store.Row) bool {
	may := func(id directory.AccountID) bool { m := ro.Member(id); return m != nil && ro.worksOn(*m, *r) }
	a, away := ro.AbsenceOf(r.Handling.Officer)
	return away && may(a.Officer) && !may(a.Deputy)
}
