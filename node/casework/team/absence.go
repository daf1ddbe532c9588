package team

import (
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Absence hands an officer's queue to a deputy for some days. The queue comes back by itself. It lends no role: that
// takes a delegation, which the directory records.
type Absence struct {
	Officer directory.AccountID `cbor:"1,keyasint"`
	Deputy  directory.AccountID `cbor:"2,keyasint"`
	Days    directory.Period    `cbor:"3,keyasint"`
	By      directory.AccountID `cbor:"4,keyasint"` // who recorded it
}

// absences has the absences by officer and first day. Releases up to 0.5 kept one for each officer, by the officer
// alone.
const absences store.Book[Absence] = "team/absences"

// The bounds of an officer's absences.
const (
	maxAway     = 366 // in how many days each must end
	maxAbsences = 20  // present and planned
)

// Refusals of an absence.
const (
	ErrOverlap  Refusal = "overlap"  // see [Absence.ConflictsWith]
	errAbsences Refusal = "absences" // the officer has maxAbsences
)

// ConflictsWith tells whether two absences of one officer share a day. An absence may only replace the other: with
// the same first day, or with all of its days and the same deputy.
func (a Absence) ConflictsWith(other Absence) bool {
	return a.Officer == other.Officer && a.overlaps(other) && !a.replaces(other)
}

// Shortens tells whether an absence replaces another that lasts longer.
func (a Absence) Shortens(other Absence) bool {
	return a.Officer == other.Officer && a.replaces(other) && a.Days.To < other.Days.To
}

func (a Absence) overlaps(b Absence) bool {
	return a.Days.From <= b.Days.To && b.Days.From <= a.Days.To
}

func (a Absence) replaces(b Absence) bool {
	prolongs := a.Deputy == b.Deputy && a.Days.From <= b.Days.From && b.Days.To <= a.Days.To
	return prolongs || a.Days.From == b.Days.From
}

// Away adds an absence to those of an officer, unless it conflicts with one. Who leads may do it for a colleague.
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
		return tm.commit(ctx, token, func(t *store.Tx) error { return addAbsence(t, a, tm.Today()) })
	})
}

// addAbsence also deletes the officer's absences that are over, or that the new one replaces.
func addAbsence(t *store.Tx, a Absence, today directory.Date) error {
	kept, err := dropAbsences(t, a.Officer, func(old Absence) bool { return old.Days.To < today || a.replaces(old) })
	switch {
	case err != nil:
		return err
	case slices.ContainsFunc(kept, a.ConflictsWith):
		return ErrOverlap
	case len(kept) >= maxAbsences:
		return errAbsences
	}
	return absences.Put(t, string(a.Officer)+"/"+string(a.Days.From), a)
}

// dropAbsences deletes some absences of an officer, and returns the others.
func dropAbsences(t *store.Tx, officer directory.AccountID, drop func(Absence) bool) (kept []Absence, err error) {
	var dropped []string
	err = absences.Each(t, string(officer), string(officer), func(name string, a Absence) (bool, error) {
		switch {
		case a.Officer != officer: // whose id begins alike
		case drop(a):
			dropped = append(dropped, name)
		default:
			kept = append(kept, a)
		}
		return true, nil
	})

	for _, name := range dropped {
		err = errors.Join(err, absences.Delete(t, name))
	}
	return kept, err
}

// Back ends an officer's present absence, or else calls the next one off.
func (tm *Team) Back(ctx context.Context, actor directory.Account, officer directory.AccountID, token string) error {
	return tm.BackFrom(ctx, actor, officer, "", token)
}

// BackFrom is [Team.Back] for the absence with a first day. The officer's other absences stay.
func (tm *Team) BackFrom(
	ctx context.Context, actor directory.Account, officer directory.AccountID, first directory.Date, token string,
) error {
	return tm.once("back", token, func(token string) error {
		if err := tm.requireSelfOrLeader(actor, officer); err != nil {
			return err
		}
		ro, err := tm.Roster()
		if err != nil {
			return err
		}
		if next, away := ro.AbsenceOf(officer); away && first == "" {
			first = next.Days.From
		}

		return tm.commit(ctx, token, func(t *store.Tx) error {
			_, err := dropAbsences(t, officer, func(a Absence) bool { return a.Days.From == first })
			return err
		})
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
	return slices.ContainsFunc(ro.Absences, func(a Absence) bool {
		return a.Officer == r.Handling.Officer && may(a.Officer) && !may(a.Deputy)
	})
}
