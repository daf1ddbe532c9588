package team

import (
	"cmp"
	"math"
	"reflect"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/sorting"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Team is the staff of an office at work. It is safe for concurrent use.
type Team struct {
	*env.Env
	Ledger   *ledger.Ledger
	Rights   *account.Rights
	Staff    *account.Staff
	Presence Presence
}

// Roster is who works here today, and who is away. Use it for one request or one round, on one goroutine.
type Roster struct {
	Members  []directory.Account // by name
	Absences []Absence           // present and planned, the earliest first
	// Divisions are the fields of work of each head of division, also of one who is away or gone.
	Divisions map[directory.AccountID][]string

	today   directory.Date
	rights  *account.Rights
	holders map[directory.AccountID]standIn  // by the assigned officer
	heads   map[string][]directory.AccountID // of division today, by field
}

// standIn is who works an officer's queue today, nil for nobody, and on which rows he or she may.
type standIn struct {
	*directory.Account
	may func(*store.Row) bool
}

// Roster reads the roster.
func (tm *Team) Roster() (*Roster, error) {
	members, err := tm.Staff.Colleagues(directory.Account{})
	if err != nil {
		return nil, err
	}
	ro := &Roster{Members: members, today: tm.Today(), rights: tm.Rights, holders: map[directory.AccountID]standIn{}}
	err = tm.Store.View(func(t *store.Tx) error {
		if ro.Divisions, err = readHeads(t); err != nil {
			return err
		}
		ro.Absences, err = absences.List(t, "", math.MaxInt)
		return err
	})
	ro.Absences = slices.DeleteFunc(ro.Absences, func(a Absence) bool { return a.Days.To < ro.today })
	sorting.SortStableFunc(ro.Absences, func(a, b Absence) int { return cmp.Compare(a.Days.From, b.Days.From) })
	ro.findHeads()
	return ro, err
}

// Member finds a member, nil for none.
func (ro *Roster) Member(id directory.AccountID) *directory.Account {
	for i := range ro.Members {
		if ro.Members[i].ID == id {
			return &ro.Members[i]
		}
	}
	return nil
}

// Holder is who has to do the next thing for a row: the assigned officer, or the deputy of one who is away. It is nil
// for a row in the common queue.
func (ro *Roster) Holder(r *store.Row) *directory.Account {
	if r.Handling.Officer == "" {
		return nil
	}
	if s := ro.standIn(r.Handling.Officer); s.Account != nil && s.may(r) {
		return s.Account
	}
	return nil
}

// Holds tells whether somebody is the Holder of a row.
func (ro *Roster) Holds(id directory.AccountID, r *store.Row) bool {
	s := ro.standIn(r.Handling.Officer)
	return s.Account != nil && s.ID == id && s.may(r)
}

func (ro *Roster) standIn(officer directory.AccountID) standIn {
	s, known := ro.holders[officer]
	if !known {
		a := ro.present(officer)
		s = standIn{a, PerTask(func(r store.Row) bool { return ro.worksOn(*a, r) })}
		for _, other := range ro.holders {
			if sameRights(a, other.Account) {
				s.may = other.may // with the answers that it has
			}
		}
		ro.holders[officer] = s
	}
	return s
}

func sameRights(a, b *directory.Account) bool {
	return a != nil && b != nil && a.Disabled == b.Disabled && len(a.Acting)+len(b.Acting) == 0 &&
		reflect.DeepEqual(a.Grants, b.Grants)
}

// present follows deputies to the first who is here today, nil if none is.
func (ro *Roster) present(id directory.AccountID) *directory.Account {
	for range len(ro.Absences) + 1 {
		a, planned := ro.AbsenceOf(id)
		if !planned || !a.Days.Contains(ro.today) {
			return ro.Member(id)
		}
		id = a.Deputy
	}
	return nil // they have named each other
}

// AbsenceOf is the present absence of an officer, or else the next.
func (ro *Roster) AbsenceOf(id directory.AccountID) (Absence, bool) {
	if i := slices.IndexFunc(ro.Absences, func(a Absence) bool { return a.Officer == id }); i >= 0 {
		return ro.Absences[i], true
	}
	return Absence{}, false
}

// Mine returns a test for the work of an officer: what he or she holds, or may take from the common queue.
func (ro *Roster) Mine(a directory.Account) func(*store.Row) bool {
	may := PerTask(func(r store.Row) bool { return ro.worksOn(a, r) })
	leaves := PerTask(func(r store.Row) bool { return ro.leavesToSpecialists(a, r) })
	return ro.withHeads(a, func(r *store.Row) bool {
		return may(r) && (ro.Holds(a.ID, r) || ro.Holder(r) == nil && !leaves(r))
	})
}

// leavesToSpecialists tells that a signatory without another role could do the check of a row, but need not: a
// specialist who may is here today.
func (ro *Roster) leavesToSpecialists(a directory.Account, r store.Row) bool {
	p, _ := ro.rights.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	has := func(a directory.Account, role directory.Role) bool {
		return slices.Contains(ro.rights.Roles(a.In(p.Field)), role)
	}
	onlySigns := has(a, directory.Signatory) && !has(a, directory.Specialist) && !has(a, directory.DeskOfficer)
	if !onlySigns || r.Proposed() || ro.rights.NextAct(r) != action.StepDone {
		return false
	}

	return slices.ContainsFunc(ro.Members, func(m directory.Account) bool {
		here := ro.present(m.ID)
		return here != nil && here.ID == m.ID && has(m, directory.Specialist) && ro.worksOn(m, r)
	})
}

// task is what decides, beside its procedure, who may work on a row.
type task struct {
	version             uint32
	kind                store.RowKind
	sentBack, elsewhere bool
	proposed            bool
	bucket, step        string
}

// PerTask asks a question about rights only once for rows that are at the same step of one procedure.
func PerTask(ask func(store.Row) bool) func(*store.Row) bool {
	type answer struct {
		task
		yes bool
	}
	answers := map[string][]answer{} // a procedure has few tasks: comparing them is faster than hashing them
	return func(r *store.Row) bool {
		k := task{r.ProcVersion, r.Kind, r.SentBack(), r.Elsewhere, r.Proposed(), r.Bucket, r.Step}
		known := answers[r.Procedure]
		for i := range known {
			if known[i].task == k {
				return known[i].yes
			}
		}
		yes := ask(*r)
		answers[r.Procedure] = append(known, answer{k, yes})
		return yes
	}
}
