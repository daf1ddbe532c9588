package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// order is an admin's word that everything goes to an office, and what came of it and of single dossiers.
type order struct {
	To      directory.OfficeCode `cbor:"1,keyasint"`           // "" where only single dossiers were handed over
	Account directory.AccountID  `cbor:"2,keyasint,omitempty"` // none: the tools of this machine
	Name    string               `cbor:"3,keyasint,omitempty"`
	Sent    int                  `cbor:"4,keyasint,omitempty"` // chains handed over
	Taken   int                  `cbor:"5,keyasint,omitempty"` // of these, acknowledged
	// Of what had ended, the same; and how far it is in the list of what is to be handed over.
	Ended      int    `cbor:"6,keyasint,omitempty"`
	EndedTaken int    `cbor:"7,keyasint,omitempty"`
	After      string `cbor:"8,keyasint,omitempty"`
	Listed     bool   `cbor:"9,keyasint,omitempty"` // all
}

const orderName = "hand-over"

func readOrder(t *store.Tx) (v order, err error) {
	err = lifecycle.ReadSetting(t, orderName, &v)
	return v, err
}

// changeOrder changes the order, or what came of it.
func changeOrder(t *store.Tx, change func(*order)) error {
	v, err := readOrder(t)
	if err != nil {
		return err
	}
	change(&v)
	return lifecycle.PutSetting(t, orderName, v)
}

func (g *Giver) ordered() (order, error) {
	return lifecycle.View(g.Store, readOrder)
}

// Order has all that is here handed over to an office, by an admin of this one. Run does it.
func (g *Giver) Order(ctx context.Context, actor directory.Account, to directory.OfficeCode) error {
	if err := g.Rights.RequireAdmin("hand over", actor); err != nil {
		return err
	}
	return g.orderHandOver(ctx, order{To: to, Account: actor.ID, Name: actor.Name})
}

// OrderHere is Order for the tools of this machine.
func (g *Giver) OrderHere(ctx context.Context, to directory.OfficeCode) error {
	return g.orderHandOver(ctx, order{To: to})
}

func (g *Giver) orderHandOver(ctx context.Context, v order) error {
	if _, err := g.mayHandOver(v.To); err != nil {
		return err
	}
	err := g.Store.Update(ctx, func(t *store.Tx) error {
		return changeOrder(t, func(old *order) { old.To, old.Account, old.Name = v.To, v.Account, v.Name })
	})
	if err != nil {
		return err
	}
	g.Log.Info("hand-over ordered", "to", v.To, "account", v.Account)
	g.Wake()
	return nil
}

// RelistKept lists a chain that was handed over with the office that has it, and answers for a root chain.
func RelistKept(l *ledger.Ledger, t *store.Tx, chain digest.Digest, office string) error {
	return noteKeeper(t, chain, office, func(kept store.Row) error {
		return ledger.UnlessDamaged(l.Relist(t, chain, func(r *store.Row) { *r = kept }))
	})
}

func noteKeeper(t *store.Tx, chain digest.Digest, office string, list func(store.Row) error) error {
	row, err := t.Rows().Get(chain)
	if err != nil {
		return err
	}
	if row.Kind == store.RowChild || row.Holder == row.Root {
		row.Holder = office
	}
	if row.Kind == store.RowRoot {
		row.Root = office
	}
	if err := list(row); err != nil || row.Kind == store.RowChild {
		return err
	}
	return releaseTrack(t, cmp.Or(row.Code, row.Alias), directory.OfficeCode(office))
}

// releaseTrack tells the directory who has a dossier. After an undo it believes a former successor only then.
func releaseTrack(t *store.Tx, code string, to directory.OfficeCode) error {
	tracks, err := t.Tracks().From(code, 1)
	if len(tracks) == 0 || tracks[0].Code != code {
		return ledger.UnlessDamaged(err)
	}

	track := tracks[0]
	if track.Holder == track.Root {
		track.Holder = to
	}
	track.Root = to
	return t.Tracks().Queue(track)
}

func takenToken(chain digest.Digest) string { return ledger.ActToken("taken-over", chain.String()) }

// countSent counts a chain that leaves. One that has left before and has come back is counted already.
func countSent(t *store.Tx, chain digest.Digest, change func(*order)) error {
	if _, counted, err := t.Once(takenToken(chain)); err != nil || counted {
		return err
	}
	return changeOrder(t, change)
}

// CountTaken counts a chain that was taken over, once: its successor may have it sent anew.
func CountTaken(t *store.Tx, out store.Outgoing) error {
	token := takenToken(out.About)
	if _, counted, err := t.Once(token); err != nil || counted {
		return err
	}
	return errors.Join(t.SetOnce(token, ""), changeOrder(t, func(o *order) {
		if out.Kind == message.KindEnded.String() {
			o.EndedTaken++
		} else {
			o.Taken++
		}
	}))
}

// reopened tells whether an office is open on a day after a closing that was corrected.
func reopened(f directory.Office, on directory.Date) bool {
	return f.Valid.Contains(on) &&
		slices.ContainsFunc(f.Acts, func(a directory.OfficeAct) bool { return a.Kind == directory.ActReopen })
}

// closingToken makes something happen once for each closing of an office. The first closing has no number.
func closingToken(here *env.Env, office directory.OfficeCode, kind, name string) string {
	earlier := custody.Of(here, office).Term[0]
	if !here.IsClosed(office) {
		earlier-- // what is still under way is of the closing that was undone
	}
	if earlier > 0 {
		name = fmt.Sprint(name, "/", earlier)
	}
	return ledger.ActToken(kind, name)
}

// dropOrder ends the hand-over of an office that is open. Should it close later, what has ended until then is listed
// too. After an undo, that needs an order of its own. The counts stay: receipts may still come.
func dropOrder(ctx context.Context, s *store.Store, undone bool) error {
	return s.Update(ctx, func(t *store.Tx) error {
		return changeOrder(t, func(v *order) {
			v.After, v.Listed = "", false
			if undone {
				v.To = ""
			}
		})
	})
}
