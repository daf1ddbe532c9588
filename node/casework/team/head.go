package team

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// heads has the fields of work of each head of division, by account. Like the records clerk, the role is the
// office's own: the directory does not know it, and it opens no dossier.
const heads store.Book[[]string] = "team/heads"

const errNoRole Refusal = "role" // a head of division needs a role in each field

func readHeads(t *store.Tx) (map[directory.AccountID][]string, error) {
	all := map[directory.AccountID][]string{}
	return all, heads.Each(t, "", "", func(id string, fields []string) (bool, error) {
		all[directory.AccountID(id)] = fields
		return true, nil
	})
}

// SetHead makes a specialist or signatory the head of division of some fields of work. No fields end the role.
func (tm *Team) SetHead(ctx context.Context, actor directory.Account, id directory.AccountID, fields []string) error {
	ro, err := tm.Roster()
	if err != nil {
		return err
	}

	before := ro.Divisions[id]
	for _, field := range slices.Concat(before, fields) {
		had, has := slices.Contains(before, field), slices.Contains(fields, field)
		switch {
		case had != has && !tm.Rights.Leads(actor.In(field)):
			return ErrLeader
		case !had && !ro.drafts(ro.Member(id), field):
			return errNoRole
		}
	}

	return tm.Store.Update(ctx, func(t *store.Tx) error {
		if len(fields) == 0 {
			return heads.Delete(t, string(id))
		}
		return heads.Put(t, string(id), fields)
	})
}

func (ro *Roster) drafts(a *directory.Account, field string) bool {
	if a == nil {
		return false
	}
	roles := ro.rights.Roles(a.In(field))
	return slices.Contains(roles, directory.Specialist) || slices.Contains(roles, directory.Signatory)
}

// findHeads notes who heads each field today: a deputy for one who is away, and nobody for one who is locked or gone.
func (ro *Roster) findHeads() {
	ro.heads = map[string][]directory.AccountID{}
	for id, fields := range ro.Divisions {
		for _, field := range fields {
			if a := ro.present(id); ro.drafts(ro.Member(id), field) && ro.drafts(a, field) {
				ro.heads[field] = append(ro.heads[field], a.ID)
			}
		}
	}
}

// Headed returns the fields of which somebody is the head of division today. It reads little in an office without any.
// For "" it returns all fields that have a head.
func (tm *Team) Headed(id directory.AccountID) (fields []string, err error) {
	named, err := lifecycle.List(tm.Store, heads, "", 1)
	if err != nil || len(named) == 0 {
		return nil, err
	}

	ro, err := tm.Roster()
	if err != nil {
		return nil, err
	}
	for field, all := range ro.heads {
		if id == "" || slices.Contains(all, id) {
			fields = append(fields, field)
		}
	}
	sorting.Sort(fields)
	return fields, nil
}

func (ro *Roster) headsOf(r *store.Row) []directory.AccountID {
	if len(ro.heads) == 0 {
		return nil
	}
	p, _ := ro.rights.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	return ro.heads[p.Field]
}

// Heads tells whether somebody is a head of division for a row today.
func (ro *Roster) Heads(id directory.AccountID, r *store.Row) bool {
	return slices.Contains(ro.headsOf(r), id)
}

// InReview tells whether the proposal of a row waits for a head of division.
func (ro *Roster) InReview(r *store.Row) bool {
	return r.Proposed() && !r.Handling.Reviewed && len(ro.headsOf(r)) > 0
}

// Reviews tells whether the proposal of a row waits for somebody as its head of division.
func (ro *Roster) Reviews(id directory.AccountID, r *store.Row) bool {
	return ro.InReview(r) && ro.Heads(id, r)
}

// worksOn tells whether somebody can hold a row. Under a head of division, a decision is a specialist's work until it
// is proposed: a route need not have a check for that.
func (ro *Roster) worksOn(a directory.Account, r store.Row) bool {
	toDraft := len(ro.headsOf(&r)) > 0 && !r.Proposed() && ro.rights.NextAct(r) == action.Decided
	if toDraft {
		p, _ := ro.rights.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		return ro.drafts(&a, p.Field)
	}
	return ro.rights.WorksOn(a, r)
}

// withHeads changes the test for an officer's work where a field has a head of division. What nobody holds is the
// head's to assign, and leaves the lists of the specialists.
func (ro *Roster) withHeads(a directory.Account, mine func(*store.Row) bool) func(*store.Row) bool {
	if len(ro.heads) == 0 {
		return mine
	}

	roles := ro.rights.Roles(a)
	onlySpecialist := !slices.Contains(roles, directory.DeskOfficer) && !slices.Contains(roles, directory.Signatory)
	isHead := PerTask(func(r store.Row) bool { return ro.Heads(a.ID, &r) })
	assignable := PerTask(func(r store.Row) bool {
		begun := r.Bucket == string(ledger.BucketArrived) || r.Bucket == string(ledger.BucketWork)
		return begun && len(ro.headsOf(&r)) > 0
	})

	return func(r *store.Row) bool {
		toAssign := assignable(r) && !r.Proposed() && ro.Holder(r) == nil
		if isHead(r) {
			return toAssign || ro.Reviews(a.ID, r) || mine(r)
		}
		return mine(r) && !(toAssign && onlySpecialist)
	}
}
