package team

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Refusal says why something was not done. Its words are those of the key "work.no_" and its value.
type Refusal string

// The refusals.
const (
	ErrHeld   Refusal = "held"   // a colleague has the dossier
	ErrLeader Refusal = "leader" // only who leads the office may
	ErrUnfit  Refusal = "unfit"  // that officer may not do the next step
	ErrMember Refusal = "member" // no such colleague
	ErrEnded  Refusal = "ended"  // the dossier is not in progress here
	ErrDays   Refusal = "days"   // of an absence
	ErrText   Refusal = "text"   // empty or too long
	ErrFull   Refusal = "full"   // the dossier has MaxNotes
)

func (r Refusal) Error() string { return "refused by the rules of the team: " + string(r) }

// Claim takes a chain from the common queue. Of two who claim it at once, one gets ErrHeld.
func (tm *Team) Claim(ctx context.Context, actor directory.Account, chain digest.Digest, token string) error {
	return tm.reassign(ctx, actor, chain, Entry{To: actor.ID}, token, false)
}

func isFreeOrOwn(actor directory.Account, holder *directory.Account) bool {
	return holder == nil || holder.ID == actor.ID
}

// Assign gives a chain to an officer, or with "" to the common queue. Anybody may give out what is in the common queue
// or pass on their own; only who leads its field may take a chain from a colleague. The note may be empty.
func (tm *Team) Assign(
	ctx context.Context, actor directory.Account, chain digest.Digest, to directory.AccountID, note, token string,
) error {
	return tm.reassign(ctx, actor, chain, Entry{To: to, Text: note}, token, true)
}

// MayAssign tells whether somebody may assign what a holder has. A nil holder is the common queue.
func (tm *Team) MayAssign(actor directory.Account, holder *directory.Account) bool {
	return isFreeOrOwn(actor, holder) || tm.Rights.Leads(actor)
}

// leads tells whether somebody leads the office, or a division, in the field of a row.
func (ro *Roster) leads(a directory.Account, row *store.Row) bool {
	p, _ := ro.rights.Catalogue.Procedure(row.Procedure, row.ProcVersion)
	return ro.rights.Leads(a.In(p.Field)) || ro.Heads(a.ID, row)
}

func (tm *Team) reassign(
	ctx context.Context, actor directory.Account, chain digest.Digest, e Entry, token string, mayTake bool,
) error {
	return tm.once("assign", token, func(token string) error {
		row, err := tm.Row(actor, chain)
		if err != nil {
			return err
		}
		ro, err := tm.Roster()
		if err != nil {
			return err
		}
		switch to := ro.Member(e.To); {
		case row.Bucket == "":
			return ErrEnded
		case to == nil && e.To != "":
			return ErrMember
		case to != nil && !ro.worksOn(*to, row):
			return ErrUnfit
		}
		if !isFreeOrOwn(actor, ro.Holder(&row)) && !(mayTake && ro.leads(actor, &row)) {
			return ErrHeld
		}
		e.Assigns = true
		return tm.enter(ctx, actor, row, e, token)
	})
}

// once does something unless its token was used before. It passes on the token that commit stores.
func (tm *Team) once(what, token string, do func(token string) error) error {
	token = ledger.ActToken("team/"+what, token)
	_, err := tm.Ledger.OnlyOnce(token, func() (string, error) { return "", do(token) })
	return err
}

func (tm *Team) commit(ctx context.Context, token string, write func(*store.Tx) error) error {
	return tm.Store.Update(ctx, ledger.Change{Token: token, Answer: "done", Extra: write}.Write)
}

// Row reads the row of a chain of this office for somebody who may see it.
func (tm *Team) Row(actor directory.Account, chain digest.Digest) (row store.Row, err error) {
	const op = "work on dossier"
	row, err = lifecycle.View(tm.Store, func(t *store.Tx) (store.Row, error) { return t.Rows().Get(chain) })
	if err == nil && !row.Own() {
		err = store.ErrNotFound
	}
	if err != nil {
		return row, env.AsNotFound(op, err)
	}
	return row, tm.Rights.RequireSight(op, actor, row.Procedure, row.ProcVersion)
}
