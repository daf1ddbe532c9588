package team

import (
	"math"
	"slices"

	"motcua/directory"
	"motcua/node/ledger"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/store"
)

// Team is the staff of an office at work. It is safe for concurrent use.
type Team struct {
	*premises.Premises
	Ledger   *ledger.Ledger
	Rights   *people.Rights
	Staff    *people.Staff
	Presence Presence
}

// Roster is who works here today, and who is away. Use it for one request or one round, on one goroutine.
type Roster struct {
	Members  []directory.Account // by name
	Absences []Absence           // present and planned

	today   directory.Date
	rights  *people.Rights
	holders map[task]*directory.Account
}

// task is all of a row that decides who may work on it, and who does.
type task struct {
	officer                 directory.AccountID
	bucket, procedure, step string
	version                 uint32
	kind                    store.RowKind
	sentBack                bool
}

func taskOf(r *store.Row) task {
	return task{r.Handling.Officer, r.Bucket, r.Procedure, r.Step, r.ProcVersion, r.Kind, r.SentBack()}
}

// Roster reads the roster.
func (tm *Team) Roster() (*Roster, error) {
	members, err := tm.Staff.Colleagues(directory.Account{})
	if err != nil {
		return nil, err
	}
	ro := &Roster{Members: members, today: tm.Today(), rights: tm.Rights, holders: map[task]*directory.Account{}}
	err = tm.Store.View(func(t *store.Tx) error { ro.Absences, err = absences.List(t, "", math.MaxInt); return err })
	ro.Absences = slices.DeleteFunc(ro.Absences, func(a Absence) bool { return a.Days.To < ro.today })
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
	holder, known := ro.holders[taskOf(r)]
	if !known {
		if holder = ro.standIn(r.Handling.Officer); holder != nil && !ro.rights.WorksOn(*holder, *r) {
			holder = nil
		}
		ro.holders[taskOf(r)] = holder
	}
	return holder
}

// standIn follows deputies to the first who is here today, nil if none is.
func (ro *Roster) standIn(id directory.AccountID) *directory.Account {
	for range len(ro.Absences) + 1 {
		a, planned := ro.AbsenceOf(id)
		if !planned || !a.Days.Contains(ro.today) {
			return ro.Member(id)
		}
		id = a.Deputy
	}
	return nil // they have named each other
}

// AbsenceOf is the present or planned absence of an officer.
func (ro *Roster) AbsenceOf(id directory.AccountID) (Absence, bool) {
	if i := slices.IndexFunc(ro.Absences, func(a Absence) bool { return a.Officer == id }); i >= 0 {
		return ro.Absences[i], true
	}
	return Absence{}, false
}

// Mine returns a test for the work of an officer: what he or she holds, or may take from the common queue.
func (ro *Roster) Mine(a directory.Account) func(*store.Row) bool {
	may := PerTask(func(r store.Row) bool { return ro.rights.WorksOn(a, r) })
	return func(r *store.Row) bool {
		if holder := ro.Holder(r); holder != nil {
			return holder.ID == a.ID
		}
		return may(r)
	}
}

// PerTask asks a question about rights only once for rows that are at the same step of one procedure.
func PerTask(ask func(store.Row) bool) func(*store.Row) bool {
	answers := map[task]bool{}
	return func(r *store.Row) bool {
		k := taskOf(r)
		k.officer = ""
		yes, known := answers[k]
		if !known {
			yes = ask(*r)
			answers[k] = yes
		}
		return yes
	}
}
